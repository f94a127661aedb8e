package dev.catamaran.tool.upgrade.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.upgrade.Platform;
import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.Ticker;
import dev.catamaran.tool.upgrade.TrafficControl;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.Hosts;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.Way;
import dev.catamaran.tool.upgrade.live.CommandProcess;
import dev.catamaran.tool.upgrade.live.CommandProcess.Output;
import dev.catamaran.tool.upgrade.live.SchemaAnswer;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.traffic.PacketFilter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The platform {@code hosts}: each command is an action of {@code node.sh}, run over ssh. */
public final class HostsPlatform implements Platform {

    /** The name by which {@code node.sh} knows the server that a command starts. */
    private static final Map<CommandName, String> SERVERS =
            Map.of(
                    CommandName.START_CATAMARAN,
                    "catamaran",
                    CommandName.START_COMPANION,
                    "catamaran-companion",
                    CommandName.START_NACOS2,
                    "nacos2",
                    CommandName.START_SAME,
                    "restarted");

    private static final Duration QUESTION_LIMIT = Duration.ofSeconds(5);

    private final UpgradeFile file;
    private final Hosts hosts;
    private final CommandProcess processes;
    private final Credentials admin;
    private final boolean trialComparesContent;
    private final Consumer<String> log;

    /** The process id that a node has saved means nothing unless this run started the server. */
    private final Map<String, String> started = new ConcurrentHashMap<>();

    /**
     * Connects to nobody yet.
     *
     * @param admin the login with which each Nacos 2.x is tried
     */
    public HostsPlatform(
            UpgradeFile file,
            CommandProcess processes,
            Credentials admin,
            boolean trialComparesContent,
            Consumer<String> log) {
        this.file = file;
        this.hosts = file.hosts().orElseThrow();
        this.processes = processes;
        this.admin = admin;
        this.trialComparesContent = trialComparesContent;
        this.log = log;
    }

    private Ssh ssh() {
        return new Ssh(hosts.sshConfig().map(processes.directory()::resolve));
    }

    private RemoteHost at(String address) {
        return new RemoteHost(ssh(), file, hosts.at(address).orElseThrow());
    }

    @Override
    public TrafficControl traffic() {
        return new PacketFilter(file, new HostNetworks(ssh(), hosts));
    }

    @Override
    public void run(CommandName name, String address)
            throws StepFailedException, InterruptedException {
        run(name, address, Step.of(Step.Kind.PREFLIGHT));
    }

    @Override
    public void run(CommandName name, String address, Step step)
            throws StepFailedException, InterruptedException {
        // such a server would expire live instances while it starts, although the checks are paused
        boolean ignoresPause =
                file.way() != Way.SINGLE
                        && MemberVersion.parse(step.from())
                                .filter(NacosReleases::ignoresStoredSwitches)
                                .isPresent();
        String option;
        if (name == CommandName.PROVE_NACOS2) {
            option = trialComparesContent ? "" : "--no-compare";
        } else {
            option = ignoresPause ? "NACOS_NAMING_USE_NEW_RAFT_FIRST=true" : "";
        }
        Ssh.Call call = at(address).call(List.of(name.key(), step.from(), step.to(), option));
        // on standard input, because arguments and files would show the password
        CommandProcess.Input login =
                name == CommandName.PROVE_NACOS2 && !admin.isNone()
                        ? out ->
                                out.write(
                                        (admin.user() + "\n" + admin.password() + "\n")
                                                .getBytes(UTF_8))
                        : CommandProcess.Input.NONE;
        boolean takesRecords = name == CommandName.PREPARE_NEW && file.way() == Way.SINGLE;
        Ssh.retry(
                Ticker.SYSTEM,
                log,
                () ->
                        processes.run(
                                name,
                                address,
                                List.of(call.command()),
                                call.followedBy(
                                        takesRecords ? processes.carriedRecords() : login)));
        String server = name == CommandName.START_NEW ? "nacos-" + step.to() : SERVERS.get(name);
        if (server != null) {
            started.put(name.key() + " " + address, server);
        }
    }

    @Override
    public CheckResult check(ClusterState cluster, int instances, Set<String> accepted)
            throws InterruptedException {
        Path archive = processes.directory().resolve(hosts.nacos2Archive());
        return new HostsCheck(
                        file.addresses().stream().map(this::at).toList(),
                        archive,
                        file.via().stream().map(processes.directory()::resolve).toList(),
                        !admin.isNone(),
                        accepted,
                        log)
                .run(cluster, instances);
    }

    @Override
    public Optional<String> logIfEnded(CommandName start, String address)
            throws InterruptedException {
        String server = started.get(start.key() + " " + address);
        if (server == null) {
            return Optional.empty();
        }
        try {
            Output output =
                    at(address)
                            .call(List.of("log-if-ended", server))
                            .run(CommandProcess.Input.NONE, QUESTION_LIMIT);
            List<String> lines =
                    output.out().lines().dropWhile(line -> !line.equals("ended")).toList();
            return lines.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            CommandProcess.quoted(
                                    String.join("\n", lines.subList(1, lines.size()))));
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    @Override
    public boolean refusesWhileStopped() {
        return true;
    }

    @Override
    public List<String> bootProblems() throws IOException, InterruptedException {
        List<String> problems = new ArrayList<>();
        for (Hosts.Host host : hosts.machines()) {
            if (hosts.inPlace() || !host.unit().equals(Hosts.NONE)) {
                Output output = at(host.address()).ask("boot");
                problems.addAll(
                        output.exitCode() == 0
                                ? HostFindings.ofBoot(
                                        host, Facts.parse(output.out()), hosts.inPlace())
                                : List.of(
                                        "The units of %s cannot be read: %s"
                                                .formatted(host.address(), output.error())));
            }
        }
        return problems;
    }

    @Override
    public Optional<String> targetRelease() {
        return hosts.inPlace()
                ? Nacos2Archive.release(
                        processes.directory().resolve(hosts.nacos2Archive()),
                        false,
                        new ArrayList<>())
                : Optional.empty();
    }

    @Override
    public List<String> leftBehind(boolean upgraded) {
        List<String> left = new ArrayList<>();
        left.add(
                "On the nodes, %s holds Catamaran, the saved settings with their secrets, and in backup/ a copy of the home; the first node also has the database's dump there."
                        .formatted(each(Hosts.Host::dir)));
        left.add(
                "Once the job has ended, catamaran upgrade cleanup FILE lists and removes what it"
                        + " has left on the nodes.");
        if (hosts.inPlace()) {
            left.add(
                    "The home stays %s. Where a release was replaced, its files are in %s/before-RELEASE, and the changes to application.properties are marked with 'catamaran:'."
                            .formatted(each(Hosts.Host::home), each(Hosts.Host::dir)));
            return left;
        }
        if (file.way() != Way.STAGED) {
            left.add(
                    "The target is unpacked in %s, for the Java in %s. The old release stays in %s, with its data as of its stop."
                            .formatted(
                                    each(Hosts.Host::nacos2),
                                    each(Hosts.Host::java),
                                    each(Hosts.Host::home)));
            left.add(
                    hosts.machines().stream().noneMatch(host -> host.unit().equals(Hosts.NONE))
                            ? "Each later release has a unit nacos-VERSION."
                            : "Without a unit, the new server does not start at boot. Replace any"
                                    + " boot script with one that exports that JAVA_HOME and the"
                                    + " variables of conf/catamaran.env, and runs the new"
                                    + " bin/startup.sh with the same -m.");
            return left;
        }
        left.add(
                "Nacos 2.x is unpacked in %s, for the Java in %s. Nacos 1.x stays in %s."
                        .formatted(
                                each(Hosts.Host::nacos2),
                                each(Hosts.Host::java),
                                each(Hosts.Host::home)));
        if (hosts.machines().stream().noneMatch(host -> host.unit().equals(Hosts.NONE))) {
            left.add(
                    "The servers have the units catamaran, catamaran-companion and nacos2, and Nacos 1.x has %s."
                            .formatted(each(Hosts.Host::unit)));
        } else if (upgraded) {
            left.add(
                    "Without a unit, Nacos 2.x does not start at boot. Replace any boot script of"
                            + " Nacos 1.x with one that exports that JAVA_HOME and the variables of"
                            + " conf/catamaran.env, and runs the new bin/startup.sh.");
        } else {
            left.add(
                    "Without a unit, no member starts at boot. A boot script of Nacos 1.x must not"
                            + " run on a node that has a member.");
        }
        return left;
    }

    private String each(Function<Hosts.Host, String> value) {
        return hosts.machines().stream().map(value).distinct().collect(Collectors.joining(" or "));
    }

    @Override
    public Set<String> databaseDigests() throws IOException, InterruptedException {
        return SchemaAnswer.digests(at(file.addresses().get(0)).ask("schema-check", "--digests"));
    }
}
