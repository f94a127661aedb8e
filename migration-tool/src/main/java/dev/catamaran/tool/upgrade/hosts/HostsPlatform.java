package dev.catamaran.tool.upgrade.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.TrafficControl;
import dev.catamaran.tool.upgrade.file.Hosts;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.live.SchemaAnswer;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.platform.Cleanup;
import dev.catamaran.tool.upgrade.platform.DataChange;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.platform.Request;
import dev.catamaran.tool.upgrade.platform.ServerControl;
import dev.catamaran.tool.upgrade.platform.ServerRole;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import dev.catamaran.tool.upgrade.process.Ssh;
import dev.catamaran.tool.upgrade.traffic.PacketFilter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The platform {@code hosts}: each command is an action of {@code node.sh}, run over ssh. */
public final class HostsPlatform implements ServerControl {

    private static final Duration QUESTION_LIMIT = Duration.ofSeconds(5);

    private final UpgradeFile file;
    private final Hosts hosts;
    private final PlatformContext context;

    public HostsPlatform(PlatformContext context) {
        this.context = context;
        this.file = context.file();
        this.hosts = file.hosts().orElseThrow();
    }

    private Ssh ssh() {
        return new Ssh(hosts.sshConfig().map(context.directory()::resolve));
    }

    private RemoteHost at(String address) {
        return new RemoteHost(context.programs(), ssh(), file, hosts.at(address).orElseThrow());
    }

    @Override
    public TrafficControl traffic() {
        return new PacketFilter(file, new HostNetworks(context.programs(), ssh(), hosts));
    }

    /** Runs the action of {@code node.sh} that has the command's name. */
    private void act(Request request, List<String> options, Input input)
            throws StepFailedException, InterruptedException {
        List<String> action =
                new ArrayList<>(List.of(request.command().key(), request.from(), request.to()));
        action.addAll(options);
        HostAction call = at(request.address()).call(action);
        Ssh.retry(
                context.ticker(),
                context.log(),
                () ->
                        context.programs()
                                .run(
                                        request.command(),
                                        request.address(),
                                        List.of(call.command()),
                                        call.followedBy(input)));
    }

    private void act(Request request, String option)
            throws StepFailedException, InterruptedException {
        act(request, List.of(option), Input.NONE);
    }

    private Path archive() {
        return context.directory().resolve(hosts.nacos2Archive());
    }

    @Override
    public String target() throws IOException {
        return releaseIn(hosts.nacos2Archive());
    }

    @Override
    public String releaseIn(String artifact) throws IOException {
        Path archive = context.directory().resolve(artifact);
        return Nacos2Archive.release(archive, false, new ArrayList<>())
                .orElseThrow(
                        () ->
                                new IOException(
                                        archive + " is missing, or is no whole archive of Nacos"));
    }

    @Override
    public String targetSchema() throws IOException {
        return Nacos2Archive.schema(archive());
    }

    @Override
    public Optional<ProcessSettings> savedSettings(String address) {
        return Optional.empty();
    }

    @Override
    public void checkNode(Request request) throws StepFailedException, InterruptedException {
        act(request, "");
    }

    @Override
    public void dumpDatabase(Request request) throws StepFailedException, InterruptedException {
        act(request, "");
    }

    @Override
    public void applySchema(Request request, List<String> options)
            throws StepFailedException, InterruptedException {
        act(request, options, Input.NONE);
    }

    @Override
    public void prove(Request request) throws StepFailedException, InterruptedException {
        Credentials admin = context.trial().admin();
        // on standard input, because arguments and files would show the password
        String login = admin.isNone() ? "" : admin.user() + "\n" + admin.password() + "\n";
        act(
                request,
                List.of(context.trial().comparesContent() ? "" : "--no-compare"),
                out -> out.write(login.getBytes(UTF_8)));
    }

    @Override
    public void backUp(Request request, ServerRole server)
            throws StepFailedException, InterruptedException {
        act(request, "");
    }

    @Override
    public void stop(Request request, ServerRole server)
            throws StepFailedException, InterruptedException {
        act(request, "");
    }

    @Override
    public void changeData(
            Request request, DataChange change, List<String> options, Optional<Path> input)
            throws StepFailedException, InterruptedException {
        // the start of the old release puts its files back
        if (change != DataChange.PUT_BACK) {
            act(request, List.of(""), Input.of(input));
        }
    }

    @Override
    public void start(Request request, ServerRole server, String variable)
            throws StepFailedException, InterruptedException {
        act(request, variable);
    }

    @Override
    public CheckResult check(ClusterState cluster, int instances, Set<String> accepted)
            throws IOException, InterruptedException {

        return new HostsCheck(
                        file.addresses().stream().map(this::at).toList(),
                        archive(),
                        file.via().stream().map(context.directory()::resolve).toList(),
                        !context.trial().admin().isNone(),
                        accepted,
                        context.log())
                .run(cluster, instances);
    }

    @Override
    public Optional<String> logIfEnded(Request request, ServerRole server)
            throws IOException, InterruptedException {
        String name =
                switch (server) {
                    case MEMBER -> "catamaran";
                    case COMPANION -> "catamaran-companion";
                    case NACOS2 -> "nacos2";
                    case SAME -> "restarted";
                    case NEW -> "nacos-" + request.to();
                    case NACOS1, OLD -> "";
                };
        if (name.isEmpty()) {
            return Optional.empty();
        }
        HostAction call = at(request.address()).call(List.of("log-if-ended", name));
        String[] parts =
                call.run(context.programs(), Input.NONE, QUESTION_LIMIT)
                        .out()
                        .split("(?m)^ended$", 2);
        return Stream.of(parts).skip(1).findFirst().map(CommandProcess::quoted);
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
                ? Nacos2Archive.release(archive(), false, new ArrayList<>())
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
        if (!file.hasMembers()) {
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

    @Override
    public Cleanup cleanup() {
        return new HostsCleanup(file.addresses().stream().map(this::at).toList());
    }

    @Override
    public void requireWayBack(String release) throws IOException, InterruptedException {
        Output output = at(file.addresses().get(0)).ask("way-back", release);
        if (output.exitCode() != 0) {
            throw new IOException(output.error());
        }
    }

    @Override
    public boolean hasSeparateMachines() {
        return hosts.machines().stream().map(Hosts.Host::ip).distinct().count()
                == file.nodes().size();
    }
}
