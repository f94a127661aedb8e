package dev.catamaran.tool.upgrade.hosts;

import dev.catamaran.tool.upgrade.file.Hosts;
import dev.catamaran.tool.upgrade.file.Hosts.Host;
import dev.catamaran.tool.upgrade.file.Node;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.platform.PluginJars;
import dev.catamaran.tool.upgrade.port.Ticker;
import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import dev.catamaran.tool.upgrade.process.Ssh;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** One node of an upgrade file, as the driver reaches it. */
record RemoteHost(ProgramRunner programs, Ssh ssh, UpgradeFile file, Host host) {

    /** A unit needs root, and a bare start script only the server's user. */
    static void requireRights(Ssh ssh, String destination, String user, String unit)
            throws IOException, InterruptedException {
        ssh.requireRights(destination, unit.equals(Hosts.NONE) ? user : "root", "false");
    }

    HostAction call(List<String> action) {
        Hosts hosts = file.hosts().orElseThrow();
        String port = host.address().substring(host.ip().length() + 1);
        boolean sharesHost =
                hosts.machines().stream().filter(other -> other.ip().equals(host.ip())).count() > 1;
        Map<String, String> variables = new TreeMap<>();
        variables.put("address", host.address());
        variables.put("port", port);
        variables.put("companion", file.companion().map(Node::address).orElse(""));
        variables.put("home", host.home());
        variables.put("user", host.user());
        variables.put("unit", host.unit());
        variables.put("java", host.java());
        variables.put("dir", host.dir());
        variables.put("nacos2", host.nacos2());
        variables.put("heap", Integer.toString(host.heapMb()));
        variables.put("mode", isStandalone() ? "standalone" : "cluster");
        variables.put("offline", file.replacement().stopsCluster() ? "yes" : "");
        variables.put("layout", hosts.inPlace() ? Hosts.IN_PLACE : Hosts.SEPARATE);
        variables.put("suffix", sharesHost ? "-" + port : "");
        return HostAction.of(ssh, host.ssh(), variables, action);
    }

    Output ask(String... action) throws IOException, InterruptedException {
        return ask(List.of(action), Input.NONE);
    }

    /**
     * Tries once more after a failed connection. More attempts with a wrong login could lock it.
     */
    Output ask(List<String> action, Input input) throws IOException, InterruptedException {
        HostAction call = call(action);
        Output output = call.run(programs, input, file.times().command());
        if (output.exitCode() != Ssh.NOT_CONNECTED) {
            return output;
        }
        Ticker.SYSTEM.pause(Duration.ofSeconds(1));
        return call.run(programs, input, file.times().command());
    }

    /**
     * Returns the seed that the node then has. It travels on standard input, which no log shows.
     */
    String saveSecretSeed(String seed, boolean replace) throws IOException, InterruptedException {
        Input input = out -> out.write((seed + "\n").getBytes(StandardCharsets.UTF_8));
        Output output = ask(List.of("secret-seed", replace ? "replace" : "keep"), input);
        String saved = Facts.parse(output.out()).text("seed");
        if (output.exitCode() != 0 || saved.isEmpty()) {
            throw new IOException(
                    "the secrets of Nacos 3.x cannot be saved: " + output.err().strip());
        }
        return saved;
    }

    boolean isStandalone() {
        return file.nodes().size() == 1;
    }

    /** The companion's address, if it runs on this node. */
    Optional<String> companion() {
        return file.companion()
                .map(Node::address)
                .filter(at -> file.hosts().orElseThrow().at(at).equals(Optional.of(host)));
    }

    boolean hasCompanion() {
        return companion().isPresent();
    }

    /** Copies a Java to a node that needs one, and tells if it does not run there. */
    Optional<Finding> installJava(Facts facts, List<JavaRuntime> available, Consumer<String> log)
            throws IOException, InterruptedException {
        boolean works = facts.number("java") >= HostFindings.LEAST_JAVA;
        boolean inUse =
                facts.is("runs-catamaran")
                        || facts.is("runs-catamaran-companion")
                        || facts.is("java-in-use");
        Optional<JavaRuntime> java = JavaRuntime.choose(available, facts);
        boolean named = java.flatMap(JavaRuntime::archive).isPresent();
        if (!HostFindings.copiesJava(host) || (works && (inUse || !named))) {
            return Optional.empty();
        }
        if (java.isEmpty()) {
            return Optional.of(JavaRuntime.noneFits(host.address(), available, facts));
        }
        String stamp = java.get().stamp();
        if (works && stamp.equals(facts.text("stamp-java"))) {
            return Optional.empty();
        }
        Facts copied = Facts.parse(copy("java", stamp, java.get().tar(), log, host.java()));
        String evidence =
                "%s does not run on the host: %s"
                        .formatted(
                                java.get().name(),
                                JavaRuntime.obstacle(copied).orElse("it prints no version"));
        return new Finding(host.address(), "java", evidence, JavaRuntime.REMEDY)
                .when(copied.number("java") < HostFindings.LEAST_JAVA);
    }

    /** Copies what the node lacks, and leaves alone what a server there uses. */
    void install(Facts facts, SoftwareArchive nacos, PluginJars plugins, Consumer<String> log)
            throws IOException, InterruptedException {
        boolean companionRuns = facts.is("runs-catamaran-companion");
        installCatamaran(facts, log);
        String stamp = nacos.stamp();
        String withPlugins = stamp + plugins.stamp();
        if (!withPlugins.equals(facts.text("stamp-nacos2"))
                && !facts.is("nacos2-data")
                && !companionRuns) {
            copy("nacos", stamp, nacos::writeTar, log, host.nacos2());
            if (!plugins.files().isEmpty()) {
                copy("plugins", withPlugins, plugins::writeArchive, log, host.nacos2());
            }
        }
    }

    void installCatamaran(Facts facts, Consumer<String> log)
            throws IOException, InterruptedException {
        if (facts.is("runs-catamaran") || facts.is("runs-catamaran-companion")) {
            return;
        }
        Bundle catamaran = Bundle.ofCatamaran();
        String stamp = catamaran.stamp();
        if (!stamp.equals(facts.text("stamp-catamaran"))) {
            copy("catamaran", stamp, catamaran::writeTar, log, host.dir() + "/catamaran");
        }
    }

    private String copy(
            String what, String stamp, Input archive, Consumer<String> log, String folder)
            throws IOException, InterruptedException {
        log.accept("  copying %s to %s:%s".formatted(what, host.ip(), folder));
        return ask(List.of("install-" + what, stamp, folder), archive)
                .outOrFail(what + " cannot be installed there: ");
    }
}
