package dev.catamaran.tool.upgrade.hosts;

import dev.catamaran.tool.upgrade.Ticker;
import dev.catamaran.tool.upgrade.file.Hosts;
import dev.catamaran.tool.upgrade.file.Hosts.Host;
import dev.catamaran.tool.upgrade.file.Node;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.platform.PluginJars;
import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import dev.catamaran.tool.upgrade.process.Ssh;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** One node of an upgrade file, as ssh reaches it. */
record RemoteHost(ProgramRunner programs, Ssh ssh, UpgradeFile file, Host host) {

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
    private Output ask(List<String> action, Input input) throws IOException, InterruptedException {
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

    /** Copies what the node lacks, and leaves alone what a server there uses. */
    void install(Facts facts, Path nacos2Archive, PluginJars plugins, Consumer<String> log)
            throws IOException, InterruptedException {
        if (HostFindings.copiesJava(host) && facts.number("java") < HostFindings.LEAST_JAVA) {
            Bundle java = Bundle.ofJava();
            copy("java", java.stamp(), java::writeTar, log, host.java());
        }
        boolean companionRuns = facts.is("runs-catamaran-companion");
        if (!facts.is("runs-catamaran") && !companionRuns) {
            installCatamaran(facts, log);
        }
        String stamp = stamp(nacos2Archive);
        String withPlugins = stamp + plugins.stamp();
        if (!withPlugins.equals(facts.text("stamp-nacos2"))
                && !facts.is("nacos2-data")
                && !companionRuns) {
            copy("nacos", stamp, out -> Files.copy(nacos2Archive, out), log, host.nacos2());
            if (!plugins.files().isEmpty()) {
                copy("plugins", withPlugins, plugins::writeArchive, log, host.nacos2());
            }
        }
    }

    void installCatamaran(Facts facts, Consumer<String> log)
            throws IOException, InterruptedException {
        Bundle catamaran = Bundle.ofCatamaran();
        String stamp = catamaran.stamp();
        if (!stamp.equals(facts.text("stamp-catamaran"))) {
            copy("catamaran", stamp, catamaran::writeTar, log, host.dir() + "/catamaran");
        }
    }

    /** Copies a release that a roll passes, unless the node has it. */
    void installHop(Facts facts, String release, Path archive, Consumer<String> log)
            throws IOException, InterruptedException {
        String stamp = stamp(archive);
        if (!stamp.equals(facts.text("stamp-nacos-" + release))
                && !facts.is("data-nacos-" + release)) {
            String folder = host.dir() + "/nacos-" + release;
            copy("nacos", stamp, out -> Files.copy(archive, out), log, folder);
        }
    }

    private static String stamp(Path archive) throws IOException {
        return new Bundle(new TreeMap<>(Map.of("", archive))).stamp();
    }

    private void copy(String what, String stamp, Input archive, Consumer<String> log, String folder)
            throws IOException, InterruptedException {
        log.accept("  copying %s to %s:%s".formatted(what, host.ssh(), folder));
        ask(List.of("install-" + what, stamp, folder), archive)
                .outOrFail(what + " cannot be installed there: ");
    }
}
