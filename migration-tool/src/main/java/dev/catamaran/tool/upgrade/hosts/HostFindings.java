package dev.catamaran.tool.upgrade.hosts;

import dev.catamaran.tool.upgrade.file.Hosts;
import dev.catamaran.tool.upgrade.file.Hosts.Host;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Decides from a host's facts what would stop its upgrade. Pure. */
final class HostFindings {

    static final int LEAST_JAVA = 17;

    /** Catamaran, a Java and Nacos 2.x, with room for logs. */
    private static final int INSTALL_MB = 1_000;

    /** What a freshly started Nacos 2.x occupies, as a companion or on trial. */
    private static final int NACOS2_MB = 800;

    /** A usual limit of open files for Nacos. Losing a higher one does no harm. */
    private static final int AMPLE_OPEN_FILES = 65_535;

    private static final Set<String> VOLATILE_FILESYSTEMS = Set.of("tmpfs", "ramfs");

    /** The parents of a process that nothing would start again. */
    private static final Set<String> NO_SUPERVISOR =
            Set.of(
                    "systemd",
                    "init",
                    "bash",
                    "sh",
                    "sshd",
                    "sshd-session",
                    "login",
                    "screen",
                    "tmux: server",
                    "");

    private final Host host;
    private final Facts facts;
    private final List<Finding> findings = new ArrayList<>();

    private HostFindings(Host host, Facts facts) {
        this.host = host;
        this.facts = facts;
    }

    /**
     * What rules out even copying files to the host.
     *
     * @param runsNacos1 whether the Nacos of its home answers at its address
     */
    static List<Finding> ofAccess(Host host, Facts facts, boolean runsNacos1) {
        return new HostFindings(host, facts).access(runsNacos1);
    }

    /**
     * What the host lacks for the later steps.
     *
     * @param memberHeapMb the heap that a member needs
     */
    static List<Finding> ofCapacity(
            Host host, Facts facts, boolean hasCompanion, int memberHeapMb) {
        HostFindings all = new HostFindings(host, facts);
        if (VOLATILE_FILESYSTEMS.contains(facts.text("data-filesystem"))) {
            all.add(
                    "data-volatile",
                    host.home() + "/data is in memory, so a reboot would lose the records",
                    "move it to a disk");
        }
        int neededMb = NACOS2_MB * (hasCompanion && !facts.is("runs-catamaran-companion") ? 2 : 1);
        if (facts.number("memory-mb") < neededMb && !facts.is("runs-nacos2")) {
            String also = hasCompanion ? " and as the companion" : "";
            all.add(
                    "memory",
                    "%d MB of memory are available; the target on trial%s needs %d"
                            .formatted(facts.number("memory-mb"), also, neededMb),
                    "add memory" + (hasCompanion ? ", or put the companion on another node" : ""));
        }
        if (host.heapMb() < memberHeapMb) {
            all.add(
                    "heap",
                    "a member needs %d MB for the cluster's connections and instances, and has %d"
                            .formatted(memberHeapMb, host.heapMb()),
                    "write heap: %dm or more for this node".formatted(memberHeapMb));
        }
        return all.findings;
    }

    /**
     * The heap of a member. Each connection is counted as one of gRPC, which needs three times the
     * heap of a long poll; every member holds every instance.
     *
     * @param connections those of the whole cluster, which the other nodes take while one is down
     */
    static int memberHeapMb(int connections, int nodes, int instances) {
        long connectionsKb = 90L * connections / (nodes - 1);
        return (int) Math.max(connectionsKb / 1024, 256 + 4L * instances / 1024);
    }

    /**
     * Whether the running server has another kind of database open than its settings seem to name.
     */
    static Optional<Finding> ofStore(Host host, Facts facts, boolean settingsNameDerby) {
        if (facts.text("derby-open").isEmpty() || facts.is("derby-open") == settingsNameDerby) {
            return Optional.empty();
        }
        String evidence =
                settingsNameDerby
                        ? "the server does not use its embedded Derby, but its settings would put"
                                + " the next one there"
                        : "the server uses its embedded Derby, but its settings would put the next"
                                + " one on MySQL";
        String remedy =
                settingsNameDerby
                        ? "write the server's database into conf/application.properties again"
                        : "remove spring.datasource.platform and spring.sql.init.platform from its"
                                + " settings. They were added after its start, or have a trailing"
                                + " blank";
        return Optional.of(new Finding(host.address(), "store-differs", evidence, remedy));
    }

    /**
     * What would start the old Nacos again behind the driver's back, unless the operator accepts
     * it.
     */
    static List<Finding> ofOtherStarters(Host host, Facts facts, Set<String> accepted) {
        HostFindings all = new HostFindings(host, facts);
        if (!facts.text("starters").isEmpty()) {
            all.add(
                    "other-starter",
                    facts.text("starters")
                            + " can start the old Nacos, during the upgrade or at a reboot",
                    "turn that off, and point it at the new home afterwards. If it starts nothing,"
                            + " add --accept other-starter");
        }
        if (!facts.text("dependents").isEmpty()) {
            all.add(
                    "dependent-unit",
                    "%s depends on the unit %s, so it may stop with the old Nacos, or start it again"
                            .formatted(facts.text("dependents"), host.unit()),
                    "remove that dependency and run systemctl daemon-reload, or add --accept"
                            + " dependent-unit");
        }
        all.findings.removeIf(finding -> accepted.contains(finding.check()));
        return all.findings;
    }

    /** What the running server has and the next one would lose, unless the operator accepts it. */
    static List<Finding> ofSuccessor(Host host, Facts facts, Set<String> accepted) {
        HostFindings all = new HostFindings(host, facts);
        if (facts.number("login-open-files")
                < Math.min(facts.number("open-files"), AMPLE_OPEN_FILES)) {
            all.add(
                    "open-files",
                    "Nacos may open %d files, and a server that this ssh user starts only %d"
                            .formatted(
                                    facts.number("open-files"), facts.number("login-open-files")),
                    "raise nofile for %s in /etc/security/limits.conf, allow sudo, or add --accept open-files"
                            .formatted(host.user()));
        }
        if (!facts.text("foreign-files").isEmpty()) {
            all.add(
                    "file-owner",
                    "%s would belong to %s afterwards, who can replace but not write them"
                            .formatted(facts.text("foreign-files"), host.user()),
                    "let that user write them, as through their group, or add --accept file-owner");
        }
        all.findings.removeIf(finding -> accepted.contains(finding.check()));
        return all.findings;
    }

    /**
     * The folders that an attempt has left after a return by hand, and that this one would take for
     * its own.
     *
     * @param releases those that the node has yet to reach
     * @param getsMember whether a member will replace its server first
     */
    static List<Finding> ofEarlierAttempt(
            Host host, Facts facts, List<String> releases, boolean getsMember) {
        List<String> folders = new ArrayList<>();
        releases.forEach(release -> folders.add(facts.text("kept-nacos-" + release)));
        if (getsMember) {
            folders.add(facts.text("kept-nacos2"));
            folders.add(facts.is("nacos2-data") ? host.nacos2() + "/data" : "");
        }
        folders.removeIf(String::isEmpty);
        String evidence =
                "an earlier attempt has left %s, with the data and settings of that day"
                        .formatted(String.join(" ", folders));
        String remedy = "move that away on the node; the running server does not use it";
        Finding finding = new Finding(host.address(), "earlier-attempt", evidence, remedy);
        return folders.isEmpty() ? List.of() : List.of(finding);
    }

    /** Why a reboot would start other servers than those that run. */
    static List<String> ofBoot(Host host, Facts facts, boolean inPlace) {
        List<String> problems = new ArrayList<>();
        for (String key : new TreeSet<>(facts.values().keySet())) {
            String states = facts.text(key);
            String unit = key.replaceFirst("^unit\\.", "");
            boolean enabled = states.startsWith("enabled ");
            // an operator may start Nacos by hand on purpose, and in place their unit is always
            // right
            boolean isOperators = unit.equals(host.unit().replaceFirst("\\.service$", ""));
            if (!unit.equals(key)
                    && enabled != states.endsWith(" active")
                    && (!isOperators || (enabled && !inPlace))) {
                String problem =
                        enabled
                                ? "At %s, the unit %s does not run, and would start at"
                                        + " boot. Run there: systemctl disable %2$s"
                                : "At %s, the unit %s runs, and would not start at boot."
                                        + " Run there: systemctl enable %2$s";
                problems.add(problem.formatted(host.address(), unit));
            }
        }
        if (facts.is("script-refuses")) {
            problems.add(
                    "At %s, Nacos runs, but a stop that failed has left its start script replaced. Run there: mv %2$s/bin/startup-nacos.sh %2$s/bin/startup.sh"
                            .formatted(host.address(), host.home()));
        }
        return problems;
    }

    /**
     * Who can read a settings file that has gained a secret. The plus of {@code ls -l} marks an
     * ACL.
     */
    static Optional<String> ofSecretFile(String address, Facts facts) {
        String mode = facts.text("permissions").split(" ", 2)[0];
        String added =
                "At %s, a secret was added to application.properties (%s). "
                        .formatted(address, mode);
        String readers =
                mode.matches(".{7}-..\\.?")
                        ? "Nobody but its owner and group can read it."
                        : "Other users may read it: run chmod o= on it, and check its ACL.";
        return mode.isEmpty() ? Optional.empty() : Optional.of(added + readers);
    }

    /** A line for the summary, if Nacos runs on a Java that the driver has copied. */
    static Optional<String> ofCopiedJava(Facts facts) {
        return Optional.of(facts.text("copied-java"))
                .filter(folder -> !folder.isEmpty())
                .map(
                        folder ->
                                "Nacos runs on the Java %s that the driver copied to %s, which no package manager updates. See \"Update a copied Java\" in docs/runbooks/hosts.md."
                                        .formatted(facts.text("copied-version"), folder));
    }

    /** Whether the console of Nacos 3.x could not listen. */
    static Optional<Finding> ofConsole(Host host, Facts facts) {
        String evidence =
                "a program listens at the port for the console of Nacos 3.x, by default 8080";
        String remedy =
                "stop that program, or set nacos.console.port in conf/application.properties of the"
                        + " old home";
        return new Finding(host.address(), "port-in-use", evidence, remedy)
                .when(facts.is("console-port-taken") && !facts.is("runs-nacos2"));
    }

    /** Why the driver cannot replace this process, whatever the file says. */
    static Optional<Finding> unmanaged(String address, Facts facts) {

        if (facts.is("container")) {
            String remedy =
                    "use catamaran upgrade init with --image and --to-image in place of"
                            + " --to. For a pod, also give --statefulset or --deployment in"
                            + " place of --member and --ssh";
            return Optional.of(
                    new Finding(address, "container", "Nacos runs in a container", remedy));
        }
        String parent = facts.text("parent");
        String evidence = "Nacos is a child of %s, which may start it again".formatted(parent);
        String remedy =
                "take Nacos out of that supervisor, and start it by bin/startup.sh or a"
                        + " systemd unit, one server at a time. Or "
                        + Finding.OTHER_WAYS;
        return new Finding(address, "supervisor", evidence, remedy)
                .when(facts.text("unit").equals(Hosts.NONE) && !NO_SUPERVISOR.contains(parent));
    }

    private List<Finding> access(boolean runsNacos1) {
        if (!facts.text("missing").isEmpty()) {
            add("program-missing", "the host lacks " + facts.text("missing"), "install it there");
        }
        if (facts.text("as-user").equals("0")) {
            add(
                    "rights",
                    "%s cannot act as the user %s: %s"
                            .formatted(host.login(), host.user(), facts.text("sudo")),
                    "correct user, log in as that user, or allow sudo, without requiretty");
            return findings;
        }
        if (!host.unit().equals(Hosts.NONE) && !facts.is("root")) {
            add(
                    "rights",
                    host.login() + " cannot control systemd units: " + facts.text("sudo"),
                    "log in as root, or allow sudo, without requiretty");
        }
        if (!facts.is("home-found")) {
            add("home", host.home() + " has no folder conf", "correct home in the file");
        } else if (runsNacos1 && facts.text("pid").isEmpty()) {
            add(
                    "home",
                    "no Nacos process has the home " + host.home(),
                    "correct ssh and home, or run catamaran upgrade init again");
        } else if (!facts.text("pid").isEmpty()) {
            unmanaged(host.address(), facts).ifPresent(findings::add);
            requireAsInFile("user", host.user());
            requireAsInFile("unit", host.unit().replaceFirst("\\.service$", ""));
            if (!facts.is("home-writable")) {
                String evidence = "%s cannot write %s/data".formatted(host.user(), host.home());
                add("rights", evidence, "give that user the folder");
            }
        }
        if (!facts.text("removed-program").isEmpty()) {
            add(
                    "java",
                    "Nacos runs on %s, which has been removed, so no server could be started on it"
                            .formatted(facts.text("removed-program")),
                    "link that path to the updated Java, or restart Nacos on it first");
        }
        String obstacle = facts.text("in-place-obstacle");
        if (!obstacle.isEmpty()) {
            add("layout", obstacle, "repair that, or write layout: separate");
        }
        String unit = facts.text("foreign-unit");
        if (!unit.isEmpty()) {
            String evidence = "the unit %s exists, and the driver did not write it".formatted(unit);
            add("unit-exists", evidence, "remove or rename it");
        }
        if (facts.text("stamp-nacos2").isEmpty()
                && facts.number("nacos2-files") > 0
                && !facts.is("nacos2-unfinished")) {
            addForeignFolder(host.nacos2(), "nacos2");
        }
        if (facts.number("dir-files") > 0 && !facts.is("dir-own")) {
            addForeignFolder(host.dir(), "dir");
        }
        if (facts.number("java") < LEAST_JAVA && !copiesJava(host)) {
            add(
                    "java",
                    "%s is no Java %d or later that %s can run%s"
                            .formatted(
                                    host.java(),
                                    LEAST_JAVA,
                                    host.user(),
                                    JavaRuntime.obstacle(facts).map(": "::concat).orElse("")),
                    "correct java, or write %s/java to have the driver copy one"
                            .formatted(host.dir()));
        }
        ofDisk(host, facts, 0).ifPresent(findings::add);
        return findings;
    }

    /**
     * Whether the disk lacks room. Data counts three times: for the backup, for the copy that the
     * target gets, and for the trial, which writes a file for every config.
     *
     * @param dumpMb the size of the database's dump, if this host gets it
     */
    static Optional<Finding> ofDisk(Host host, Facts facts, int dumpMb) {
        int programsMb = facts.text("stamp-catamaran").isEmpty() ? INSTALL_MB : 0;
        int neededMb = programsMb + 3 * facts.number("data-mb") + dumpMb;
        String evidence =
                "%d MB are free for %s; the programs, the backups, the trial and any dump of the database need %d"
                        .formatted(facts.number("free-mb"), host.dir(), neededMb);
        return new Finding(host.address(), "disk", evidence, "free some space, or name another dir")
                .when(facts.number("free-mb") < neededMb);
    }

    static boolean copiesJava(Host host) {
        return host.java().startsWith(host.dir() + "/");
    }

    private void addForeignFolder(String folder, String key) {
        String evidence = folder + " holds files that the driver did not put there";
        add("folder-exists", evidence, "name a new or empty folder as " + key);
    }

    private void requireAsInFile(String key, String written) {
        if (!facts.text(key).equals(written)) {
            add(
                    key,
                    "the %s of Nacos is %s, but the file has %s"
                            .formatted(key, facts.text(key), written),
                    "correct the file");
        }
    }

    private void add(String check, String evidence, String remedy) {
        findings.add(new Finding(host.address(), check, evidence, remedy));
    }
}
