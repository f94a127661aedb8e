package dev.catamaran.tool.upgrade.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.companion.SuccessorSettings;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.upgrade.callers.TrialNotes;
import dev.catamaran.tool.upgrade.file.Hosts;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.live.SchemaAnswer;
import dev.catamaran.tool.upgrade.node.Replay;
import dev.catamaran.tool.upgrade.node.StartupProgress;
import dev.catamaran.tool.upgrade.node.TrialStart;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.CheckText;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.platform.Cleanup;
import dev.catamaran.tool.upgrade.platform.DataChange;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.platform.PluginJars;
import dev.catamaran.tool.upgrade.platform.Request;
import dev.catamaran.tool.upgrade.platform.ServerControl;
import dev.catamaran.tool.upgrade.platform.ServerRole;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import dev.catamaran.tool.upgrade.process.LoginException;
import dev.catamaran.tool.upgrade.process.Ssh;
import dev.catamaran.tool.upgrade.settings.SettingsControl;
import dev.catamaran.tool.upgrade.traffic.AccessLogScript;
import dev.catamaran.tool.upgrade.traffic.HealthCheckLogScript;
import dev.catamaran.tool.upgrade.traffic.PacketFilter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** The platform {@code hosts}: each call runs actions of the host scripts on a node. */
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

    private List<RemoteHost> nodes() {
        return file.addresses().stream().map(this::at).toList();
    }

    @Override
    public void logIn(String address) throws IOException, InterruptedException {
        Hosts.Host host = at(address).host();
        // a file that was written on a server may have been copied to another machine
        if (host.ssh().isEmpty() && !HostNames.isThisMachine(host.ip())) {
            throw new LoginException(
                    "ssh",
                    "the node has no key ssh, and %s is not this machine".formatted(host.ip()),
                    "run the driver on that host, or write ssh: USER@HOST for the node");
        }
        RemoteHost.requireRights(ssh(), host.ssh(), host.user(), host.unit());
    }

    /** One place, so that no copy can be older than another. */
    @Override
    public void saveProgress(Optional<String> json) throws IOException, InterruptedException {
        at(file.addresses().get(0))
                .call(List.of("save-progress"))
                .run(
                        context.programs(),
                        out -> out.write(json.orElse("").getBytes(UTF_8)),
                        QUESTION_LIMIT)
                .outOrFail("");
    }

    @Override
    public Optional<String> readProgress() throws IOException, InterruptedException {
        Output output = at(file.addresses().get(0)).ask("read-progress");
        return Optional.of(Facts.parse(output.outOrFail("")).text("progress"))
                .filter(json -> !json.isEmpty());
    }

    @Override
    public void saveJobToken(String token) throws IOException, InterruptedException {
        for (RemoteHost node : nodes()) {
            Output saved =
                    node.ask(
                            List.of("save-token"),
                            out -> out.write((token + "\n").getBytes(UTF_8)));
            if (!Facts.parse(saved.outOrFail(node.host().address() + ": "))
                    .text("token")
                    .equals(token)) {
                throw new IOException(node.host().address() + " has not saved the admin token");
            }
        }
    }

    /** Any node will do, since a member may have to take an order while another host is down. */
    @Override
    public Optional<String> readJobToken() throws IOException, InterruptedException {
        String problem = "";
        for (String address : file.addresses()) {
            try {
                String facts = askBriefly(address, "read-token").outOrFail(address + ": ");
                return Optional.of(Facts.parse(facts).text("token"))
                        .filter(token -> !token.isEmpty());
            } catch (IOException e) {
                problem = String.valueOf(e.getMessage());
            }
        }
        throw new IOException("the members' admin token cannot be read: " + problem);
    }

    @Override
    public SettingsControl settingsControl() {
        return new HostSettings(this::at);
    }

    @Override
    public TrafficControl traffic() {
        return new PacketFilter(file, new HostNetworks(context.programs(), ssh(), hosts));
    }

    private void act(Request request, Input input, List<String> action)
            throws StepFailedException, InterruptedException {
        HostAction call = at(request.address()).call(action);
        List<List<String>> lists = List.of(call.command());
        Input all = call.followedBy(input);
        Ssh.retry(
                context.ticker(),
                context.log(),
                () -> context.programs().run(request.command(), request.address(), lists, all));
    }

    private void act(Request request, String... action)
            throws StepFailedException, InterruptedException {
        act(request, Input.NONE, List.of(action));
    }

    private static List<String> join(List<String> first, List<String> rest) {
        return Stream.concat(first.stream(), rest.stream()).toList();
    }

    /** Names a server's unit and files on the node. */
    private static String name(Request request, ServerRole server) {
        return switch (server) {
            case NACOS1 -> "nacos1";
            case MEMBER -> "catamaran";
            case COMPANION -> "catamaran-companion";
            case NACOS2 -> "nacos2";
            case OLD, SAME -> "nacos-" + request.from();
            case NEW -> "nacos-" + request.to();
        };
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
        String problem = archive + " is missing, or is not a complete archive of Nacos";
        return Nacos2Archive.release(archive, false, new ArrayList<>())
                .orElseThrow(() -> new IOException(problem));
    }

    @Override
    public String schemaIn(String artifact, String database) throws IOException {
        return Nacos2Archive.schema(context.directory().resolve(artifact), database);
    }

    @Override
    public List<String> pluginsIn(String artifact) throws IOException {
        return Nacos2Archive.plugins(context.directory().resolve(artifact));
    }

    @Override
    public Map<String, Set<String>> databaseColumns() throws IOException, InterruptedException {
        return SchemaAnswer.columns(at(file.addresses().get(0)).ask("schema", "columns", "--json"));
    }

    @Override
    public Optional<ProcessSettings> savedSettings(String address) {
        return Optional.empty();
    }

    @Override
    public Optional<String> savedRelease(String address, String later)
            throws IOException, InterruptedException {
        return Optional.of(
                Facts.parse(at(address).ask("saved-release", later).out()).text("release"));
    }

    @Override
    public void checkNode(Request request)
            throws IOException, StepFailedException, InterruptedException {
        if (file.replacement().hasOutage()) {
            // a rollback has no check, and an earlier Catamaran may have made the upgrade
            RemoteHost node = at(request.address());
            node.installCatamaran(Facts.parse(node.ask("programs").out()), context.log());
        }
        act(request, "catamaran", "--version");
    }

    /** A host that cannot be reached is left to the step that needs it. */
    @Override
    public void supplyPrograms(ClusterState cluster) throws IOException, InterruptedException {
        for (RemoteHost node : nodes()) {
            Output programs = node.ask("programs");
            Facts facts = Facts.parse(programs.out());
            if (programs.exitCode() != 0) {
                continue;
            }
            if (facts.is("has-settings")) {
                node.installCatamaran(facts, context.log());
                continue;
            }
            // only the check also copies a Java, and saves the settings that a cleanup has removed
            List<Finding> findings = check(cluster, 0, Set.of()).findings();
            if (!Facts.parse(node.ask("programs").out()).is("has-settings")) {
                throw new IOException(
                        "the programs cannot be copied to %s again:\n%s"
                                .formatted(
                                        node.host().address(),
                                        String.join("\n", CheckText.findings(findings))));
            }
        }
    }

    @Override
    public void dumpDatabase(Request request) throws StepFailedException, InterruptedException {
        act(request, "dump-database");
    }

    @Override
    public void applySchema(Request request, List<String> options)
            throws StepFailedException, InterruptedException {
        String journal = at(request.address()).host().dir() + "/journal";
        act(request, Input.NONE, join(List.of("schema", "apply", "--journal", journal), options));
    }

    @Override
    public void convertConfigs(Request request, List<String> options)
            throws StepFailedException, InterruptedException {
        act(request, Input.NONE, join(List.of("schema", "convert"), options));
    }

    @Override
    public void prove(Request request)
            throws IOException, StepFailedException, InterruptedException {
        Credentials admin = context.trial().admin();
        // on standard input, because arguments and files would show the password
        String login = admin.isNone() ? "" : admin.user() + "\n" + admin.password() + "\n";
        String option = context.trial().comparesContent() ? "" : "--no-compare";
        String reads =
                context.trial()
                        .sample()
                        .map(sample -> JsonMapper.shared().writeValueAsString(sample) + "\n")
                        .orElse("");
        String java = Integer.toString(request.leastJava());
        List<String> action = List.of("prove", java, option, reads.isEmpty() ? "" : "--replay");
        act(request, out -> out.write((reads + login).getBytes(UTF_8)), action);
        Path output = CommandProcess.logFile(context.job(), request.command(), request.address());
        // the file also has the output of earlier attempts
        String printed = new String(Files.readAllBytes(output), UTF_8);
        context.reportTrial(
                request.address(),
                printed.substring(Math.max(0, printed.lastIndexOf(TrialStart.STARTED)))
                        .lines()
                        .map(String::strip)
                        .filter(line -> line.startsWith(Replay.SUMMARY) || TrialNotes.isNote(line))
                        .toList());
    }

    @Override
    public void proveMember(Request request) throws StepFailedException, InterruptedException {
        act(request, "prove-member");
    }

    @Override
    public void backUp(Request request, ServerRole server)
            throws StepFailedException, InterruptedException {
        act(request, "back-up", name(request, server));
    }

    @Override
    public void requireReplaceable(Request request, ServerRole later)
            throws StepFailedException, InterruptedException {
        act(request, "require-replaceable", name(request, later));
    }

    @Override
    public void stageRelease(Request request) throws StepFailedException, InterruptedException {
        if (hosts.inPlace()) {
            act(request, "stage-release", name(request, ServerRole.NEW));
        }
    }

    @Override
    public void stop(Request request, ServerRole server)
            throws StepFailedException, InterruptedException {
        act(request, request.command().key(), name(request, server));
    }

    @Override
    public void start(Request request, ServerRole server, String variable)
            throws StepFailedException, InterruptedException {
        act(request, request.command().key(), name(request, server), variable);
    }

    @Override
    public void changeData(
            Request request, DataChange change, List<String> options, Optional<Path> input)
            throws StepFailedException, InterruptedException {
        Hosts.Host host = at(request.address()).host();
        boolean returns = change == DataChange.RETURN_DERBY || change == DataChange.RETURN_RECORDS;
        boolean hasTwoHomes =
                change == DataChange.BACK_FROM_NACOS2 || (returns && !hosts.inPlace());
        String home =
                change == DataChange.PACK_NEW && !hosts.inPlace() ? host.nacos2() : host.home();
        List<String> verb =
                change.verb(
                        home,
                        hasTwoHomes ? join(List.of("--nacos", host.nacos2()), options) : options);
        if (hosts.inPlace()) {
            changeInPlace(request, change, verb, Input.of(input));
            return;
        }
        switch (change) {
            case REBUILD_LOGS -> {
                List<String> command =
                        List.of("catamaran", "upgrade", "home", "for-nacos2", host.home());
                List<String> target =
                        List.of("--nacos", host.nacos2(), "--address", host.address());
                act(request, Input.NONE, join(command, target));
            }
            case SET_ASIDE -> {
                String old = name(request, ServerRole.OLD);
                String later = name(request, ServerRole.NEW);
                List<String> health =
                        options.stream().filter(DataChange.TAKE_HEALTH::equals).toList();
                act(request, Input.of(input), join(List.of("copy-home", old, later), health));
            }
            case PUT_BACK -> {} // the old home was only read
            default -> act(request, Input.of(input), join(List.of("catamaran"), verb));
        }
    }

    /** In place, a release's programs and settings come and go with its data. */
    private void changeInPlace(Request request, DataChange change, List<String> verb, Input input)
            throws StepFailedException, InterruptedException {
        List<String> runner =
                switch (change) {
                    case PUT_BACK -> List.of("put-back", name(request, ServerRole.NEW));
                    case BACK_FROM_NACOS2 -> List.of("put-back", name(request, ServerRole.NACOS2));
                    default -> List.of("catamaran");
                };
        act(request, input, join(runner, verb));
        if (change == DataChange.SET_ASIDE || change == DataChange.REBUILD_LOGS) {
            ServerRole later = change == DataChange.SET_ASIDE ? ServerRole.NEW : ServerRole.NACOS2;
            String java = Integer.toString(request.leastJava());
            String ip = "-Dnacos.server.ip=" + SuccessorSettings.STANDALONE_IP;
            String option = at(request.address()).isStandalone() ? ip : "";
            act(request, "install-release", name(request, later), java, option);
        }
    }

    @Override
    public CheckResult check(ClusterState cluster, int instances, Set<String> accepted)
            throws IOException, InterruptedException {

        List<Finding> badJars = PluginJars.check(context.directory(), file);
        if (!badJars.isEmpty()) {
            return CheckResult.of(badJars);
        }
        PluginJars plugins = new PluginJars(context.directory(), file.plugins());
        List<String> later =
                file.then().stream()
                        .flatMap(
                                one ->
                                        Nacos2Archive.release(
                                                context.directory().resolve(one.release()),
                                                false,
                                                new ArrayList<>())
                                                .stream())
                        .toList();
        return new HostsCheck(
                        nodes(),
                        archive(),
                        plugins,
                        later,
                        hosts.javaArchives().stream().map(context.directory()::resolve).toList(),
                        context.hasLogin(),
                        accepted,
                        context.log())
                .run(cluster, instances);
    }

    @Override
    public Optional<String> logIfEnded(Request request, ServerRole server)
            throws IOException, InterruptedException {
        if (server == ServerRole.NACOS1 || server == ServerRole.OLD) {
            return Optional.empty();
        }
        String name = server == ServerRole.SAME ? "restarted" : name(request, server);
        String halfStarted = request.mayStartHalf() ? StartupProgress.HALF_STARTED : "";
        Output output = askBriefly(request.address(), "log-if-ended", name, halfStarted);
        String[] parts = output.out().split("(?m)^ended$", 2);
        return Stream.of(parts).skip(1).findFirst().map(CommandProcess::quoted);
    }

    @Override
    public boolean mayBeStarting(String address) throws InterruptedException {
        if (!file.addresses().contains(address)) {
            return true;
        }
        try {
            return !Facts.parse(at(address).ask("count-servers").out()).text("servers").equals("0");
        } catch (IOException unknown) {
            return true;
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
                // what the repair could not do shows in the reading
                at(host.address()).ask("repair-boot");
                Output output = at(host.address()).ask("boot");
                if (output.exitCode() == 0) {
                    problems.addAll(
                            HostFindings.ofBoot(host, Facts.parse(output.out()), hosts.inPlace()));
                } else {
                    problems.add(
                            "The units of %s cannot be read: %s"
                                    .formatted(host.address(), output.error()));
                }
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
            file.addresses().forEach(address -> secretFileNote(address).ifPresent(left::add));
            return left;
        }
        left.add(
                "The target is unpacked in %s, for the Java in %s. The old release stays in %s."
                        .formatted(
                                each(Hosts.Host::nacos2),
                                each(Hosts.Host::java),
                                each(Hosts.Host::home)));
        left.add(
                hosts.machines().stream().noneMatch(host -> host.unit().equals(Hosts.NONE))
                        ? "Each new server has a unit of its own, which systemctl list-units 'nacos*' 'catamaran*' shows. The old Nacos has %s."
                                .formatted(each(Hosts.Host::unit))
                        : "Without a unit, no new server starts at boot, and the old boot script"
                              + " must not run on a node that has one. For the target, export that"
                              + " JAVA_HOME and the variables of conf/catamaran.env, and run the"
                              + " new bin/startup.sh with the same -m.");
        return left;
    }

    @Override
    public List<String> summaryLines() {
        Set<String> notes = new LinkedHashSet<>();
        for (String address : file.addresses()) {
            try {
                Facts facts = Facts.parse(askBriefly(address, "copied-java").outOrFail(""));
                HostFindings.ofCopiedJava(facts).ifPresent(notes::add);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (IOException unknown) {
                notes.add("the Java of %s could not be read.".formatted(address));
            }
        }
        return notes.stream().map("Java:      "::concat).toList();
    }

    private Optional<String> secretFileNote(String address) {
        try {
            return HostFindings.ofSecretFile(
                    address, Facts.parse(askBriefly(address, "secret-file").outOrFail("")));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException unknown) {
            // the note says so
        }
        return Optional.of(
                "At %s, the permissions of application.properties could not be read. It may have gained a secret."
                        .formatted(address));
    }

    private Output askBriefly(String address, String... action)
            throws IOException, InterruptedException {
        return at(address)
                .call(List.of(action))
                .run(context.programs(), Input.NONE, QUESTION_LIMIT);
    }

    private String each(Function<Hosts.Host, String> value) {
        return hosts.machines().stream().map(value).distinct().collect(Collectors.joining(" or "));
    }

    @Override
    public Set<String> databaseDigests() throws IOException, InterruptedException {
        return SchemaAnswer.digests(
                at(file.addresses().get(0)).ask("schema", "check", "--json", "--digests"));
    }

    @Override
    public String accessLog(String address) throws IOException, InterruptedException {
        return at(address).ask("read-log", AccessLogScript.of(file.contextPath())).outOrFail("");
    }

    @Override
    public String healthCheckLog(String address) throws IOException, InterruptedException {
        return at(address).ask("read-log", HealthCheckLogScript.TEXT).outOrFail("");
    }

    @Override
    public Cleanup cleanup() {
        return new HostsCleanup(nodes());
    }

    @Override
    public void requireWayBack(String release) throws IOException, InterruptedException {
        at(file.addresses().get(0)).ask("way-back", "nacos-" + release).outOrFail("");
    }

    @Override
    public boolean hasSeparateMachines() {
        return hosts.machines().stream().map(Hosts.Host::ip).distinct().count()
                == file.nodes().size();
    }
}
