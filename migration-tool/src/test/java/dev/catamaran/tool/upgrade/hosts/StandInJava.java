package dev.catamaran.tool.upgrade.hosts;

import static dev.catamaran.tool.upgrade.SimulatedProcesses.RECORDS;
import static dev.catamaran.tool.upgrade.hosts.StandInPrograms.fail;
import static dev.catamaran.tool.upgrade.hosts.StandInPrograms.print;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.tool.command.upgrade.NodeVerbs;
import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.Scenario.Option;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.Setup;
import dev.catamaran.tool.upgrade.SimulatedProcesses;
import dev.catamaran.tool.upgrade.home.DataCopy;
import dev.catamaran.tool.upgrade.hosts.StandInPrograms.Call;
import dev.catamaran.tool.upgrade.hosts.StandInServer.Folder;
import dev.catamaran.tool.upgrade.traffic.Bash;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** The {@code java} of a {@link SimulatedHost}: it runs a server, or a verb of the tool. */
record StandInJava(SimulatedHost host, ScenarioRun run) {

    private static final String TOOL = "dev.catamaran.tool.command.CatamaranTool";
    private static final String MEMBER = "dev.catamaran.server.boot.CatamaranServer";

    String answer(Call call) throws Exception {
        List<String> words = call.arguments();
        if (words.contains("-version")) {
            return print("openjdk version \"17.0.1\"") + " >&2";
        }
        if (words.contains(TOOL)) {
            return tool(
                    new Call(
                            call.pid(),
                            "catamaran",
                            words.subList(words.indexOf(TOOL) + 1, words.size())));
        }
        return words.contains(MEMBER) ? member(call) : nacos(call);
    }

    private boolean isSingle() {
        return run.scenario().way() == Strategy.SINGLE;
    }

    private boolean isOffline() {
        return run.scenario().way() == Strategy.OFFLINE;
    }

    private String nacos(Call call) throws IOException {
        Path home = Path.of(call.value("-Dnacos.home"));
        String release = ServerJar.read(Path.of(call.value("-jar"))).orElseThrow().version().text();
        assertThat(call.arguments())
                .as("the start of Nacos %s", release)
                .contains("script-of-" + release, "-Dnacos.standalone=" + isSingle());
        if (run.scenario().has(Option.DERBY)) {
            assertThat(call.arguments()).as("the storage").contains("-DembeddedStorage=true");
        }
        assertThat(home.resolve("conf/schema.sql")).content().contains(release);
        Path settings = home.resolve("conf/application.properties");
        if (release.equals(run.scenario().from())) {
            assertThat(settings).hasContent(host.settings());
        }
        if (!isSingle()) {
            assertThat(home.resolve("conf/cluster.conf")).content().contains(host.address());
        }
        return host.becomeServer(
                call,
                host.ip
                        + ":"
                        + NacosProperties.parse(Files.readAllBytes(settings)).get("server.port"),
                release,
                home);
    }

    private String member(Call call) throws IOException {
        assertThat(call.values("--set"))
                .as("a member's settings")
                .allMatch(one -> one.matches("[\\w.-]+=[^\"']+"));
        assertThat(Path.of(call.environment().get("CATAMARAN_SETTINGS"))).isNotEmptyFile();
        return host.becomeServer(
                call, call.value("--address"), Setup.MEMBER, Path.of(call.value("--home")));
    }

    private String tool(Call call) throws Exception {
        List<String> words = call.arguments();
        return switch (words.get(0).matches("upgrade|schema")
                ? words.get(0) + " " + words.get(1)
                : words.get(0)) {
            case "--version", "warm-up", "upgrade prove" -> "true";
            case "companion" ->
                    host.becomeServer(
                            call,
                            call.value("--address"),
                            run.scenario().to(),
                            Path.of(call.value("--companion-home")));
            case "upgrade ports" -> print("{\"inUse\": [], \"unreachable\": []}");
            case "upgrade settings", "upgrade home" ->
                    host.faults.change(call.pid(), () -> realVerb(call));
            case "schema check" ->
                    print(
                            JsonMapper.shared()
                                    .writeValueAsString(
                                            Map.of(
                                                    "findings",
                                                    List.of(),
                                                    "digests",
                                                    run.processes().databaseDigests())));
            case "schema dump" -> "echo dump >" + Bash.quoted(call.value("--out"));
            case "schema convert" -> {
                run.processes().configsConverted(call.arguments());
                yield "true";
            }
            case "schema apply" -> {
                run.processes().schemaApplied();
                yield "true";
            }
            default -> throw new AssertionError("not simulated: " + call);
        };
    }

    private String realVerb(Call call) throws IOException {
        if (host.faults.diskIsFull()) {
            return fail("No space left on device");
        }
        List<String> arguments = call.arguments().subList(2, call.arguments().size());
        Path output = host.root.resolve("verb.out");
        try (InputStream in =
                        readsInput(arguments.get(0))
                                ? call.input()
                                : InputStream.nullInputStream();
                OutputStream out = Files.newOutputStream(output)) {
            NodeVerbs verbs = new NodeVerbs(call.environment(), in, out);
            if (call.arguments().get(1).equals("settings")) {
                verbs.settings(arguments);
            } else {
                changeHome(call, verbs, arguments);
            }
        } catch (IOException | Refusal e) {
            return fail(e.toString());
        }
        return "cat " + Bash.quoted(output.toString());
    }

    private boolean readsInput(String action) {
        return action.matches(isOffline() ? "set-aside|for-release|return-packed" : "unpack");
    }

    private void changeHome(Call call, NodeVerbs verbs, List<String> arguments)
            throws IOException, Refusal {
        String action = arguments.get(0);
        Path home = Path.of(arguments.get(1));
        Path target = Path.of(call.value("--nacos"));
        // real servers hold locks, which the verb looks for
        if (!action.equals("edit-settings")
                && host.processes().stream()
                        .anyMatch(one -> one.home().equals(home) || one.home().equals(target))) {
            throw new Refusal("a server still uses " + home + " or " + target);
        }
        if (action.equals("set-aside")) {
            assertThat(call.value("--address"))
                    .as("the address for a conversion")
                    .isEqualTo(isSingle() ? host.address() : "");
        }
        Folder data = new Folder(home.resolve("data"));
        if (isOffline() && action.matches("pack-.*|return-packed")) {
            Path kept = DataCopy.kept(data.path(), call.value("--release"));
            Folder old = Files.isDirectory(kept) ? new Folder(kept) : data;
            if (action.equals("return-packed")) {
                run.processes().log().unpack(new String(verbs.in().readAllBytes(), UTF_8), old);
            } else {
                verbs.out()
                        .write(
                                run.processes()
                                        .log()
                                        .pack(action.equals("pack-old") ? old : data)
                                        .getBytes(UTF_8));
            }
            return;
        }
        String ownRecords = data.read(RECORDS);
        verbs.home(arguments);
        if (isOffline() && readsInput(action)) {
            Folder later = action.equals("set-aside") ? data : new Folder(target.resolve("data"));
            later.write(RECORDS, "");
            run.processes().log().unpack(new String(verbs.in().readAllBytes(), UTF_8), later);
        }
        switch (action) {
            // in a real cluster, the leader's records include the writes of this node
            case "unpack" -> data.write(RECORDS, ownRecords + data.read(RECORDS));
            case "set-aside", "rebuild-logs", "for-nacos1" -> note(action, home);
            case "return-records" -> {
                boolean inPlace = call.value("--nacos").isEmpty();
                Folder later = inPlace ? data : new Folder(target.resolve("data"));
                Folder old =
                        inPlace
                                ? new Folder(
                                        DataCopy.kept(
                                                home.resolve("data"), call.value("--release")))
                                : data;
                if (!old.read(RECORDS).isEmpty()) {
                    old.write(
                            RECORDS,
                            SimulatedProcesses.returnRecords(
                                    later.read(RECORDS), old.read(RECORDS)));
                }
            }
            case "for-release" -> note("set-aside", target);
            case "for-nacos2" -> note("rebuild-logs", target);
            default -> {}
        }
    }

    private void note(String action, Path home) throws IOException {
        run.processes().changeData(action, new Folder(home.resolve("data")), "");
    }
}
