package dev.catamaran.tool.upgrade.hosts;

import static dev.catamaran.tool.upgrade.hosts.StandInPrograms.fail;
import static dev.catamaran.tool.upgrade.hosts.StandInPrograms.print;

import dev.catamaran.tool.upgrade.hosts.StandInPrograms.Call;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The units of a {@link SimulatedHost}. Like systemd, it sees an edit only after a reload. */
final class SimulatedSystemd {

    /** The variable that tells which unit has started a process. */
    static final String UNIT = "SIMULATED_UNIT";

    private final SimulatedHost host;
    private final Path units;
    private final Path enabled;
    private final Map<String, List<String>> loaded = new HashMap<>();

    SimulatedSystemd(SimulatedHost host) throws IOException {
        this.host = host;
        units = host.root.resolve("etc/systemd/system");
        enabled = Files.createDirectories(units.resolve("multi-user.target.wants"));
    }

    void install(String unit, String text) throws IOException {
        Files.createSymbolicLink(
                enabled.resolve(unit), Files.writeString(units.resolve(unit), text));
    }

    void boot() throws IOException, InterruptedException {
        loaded.clear();
        for (Path unit : children(enabled)) {
            start(unit.getFileName().toString());
        }
    }

    /** Answers a call of {@code systemctl}. */
    String answer(Call call) throws IOException, InterruptedException {
        String verb = call.arguments().get(0);
        String unit =
                call.arguments()
                        .get(call.arguments().size() - 1)
                        .replaceFirst("(\\.service)?$", ".service");
        if (!Files.exists(file(unit)) && !verb.matches("show|daemon-reload|is-active")) {
            return fail("Unit " + unit + " not found.");
        }
        switch (verb) {
            case "show" -> {
                List<String> lines = new ArrayList<>();
                for (String property : call.values("-p")) {
                    lines.add(property + "=" + show(unit, property));
                }
                return print(String.join("\n", lines));
            }
            case "is-enabled" -> {
                return Files.exists(enabled.resolve(unit))
                        ? "echo enabled"
                        : "echo disabled; false";
            }
            case "is-active" -> {
                return processes(unit).isEmpty() ? "echo inactive; exit 3" : "echo active";
            }
            case "start" -> {
                return start(unit) ? "true" : fail("Job for " + unit + " failed.");
            }
            case "stop" -> processes(unit).forEach(StandInServer::kill);
            case "enable" -> {
                Files.deleteIfExists(enabled.resolve(unit));
                Files.createSymbolicLink(enabled.resolve(unit), units.resolve(unit));
            }
            case "disable" -> Files.deleteIfExists(enabled.resolve(unit));
            case "daemon-reload" -> loaded.clear();
            case "reset-failed" -> {}
            default -> throw new AssertionError("not simulated: " + call);
        }
        return "true";
    }

    private Path file(String unit) {
        return Files.exists(units.resolve(unit))
                ? units.resolve(unit)
                : host.root.resolve("run/systemd/system/" + unit);
    }

    private String show(String unit, String property) throws IOException {
        return switch (property) {
            case "LoadState" -> Files.exists(file(unit)) ? "loaded" : "not-found";
            case "MainPID" ->
                    Long.toString(
                            processes(unit).stream()
                                    .mapToLong(StandInServer::pid)
                                    .findFirst()
                                    .orElse(0));
            default -> setting(unit, property);
        };
    }

    private List<StandInServer> processes(String unit) {
        return host.processes().stream().filter(one -> one.unit().equals(unit)).toList();
    }

    private boolean start(String unit) throws IOException, InterruptedException {
        String command = setting(unit, "ExecStart");
        return !processes(unit).isEmpty()
                || (!command.isEmpty()
                        && host.execute(
                                "cd /.%s && export %s=%s %s && exec %s %s"
                                        .formatted(
                                                setting(unit, "WorkingDirectory"),
                                                UNIT,
                                                unit,
                                                setting(unit, "Environment"),
                                                command,
                                                setting(unit, "Type").matches("forking|oneshot")
                                                        ? ""
                                                        : "&")));
    }

    /** The values of all lines with this key, those of drop-ins included. */
    private String setting(String unit, String key) throws IOException {
        if (!loaded.containsKey(unit) && Files.exists(file(unit))) {
            List<String> lines = new ArrayList<>(Files.readAllLines(file(unit)));
            for (Path dropIn : children(host.root.resolve("run/systemd/system/" + unit + ".d"))) {
                lines.addAll(Files.readAllLines(dropIn));
            }
            loaded.put(unit, lines);
        }
        return String.join(
                " ",
                loaded.getOrDefault(unit, List.of()).stream()
                        .filter(line -> line.startsWith(key + "="))
                        .map(line -> line.substring(key.length() + 1))
                        .toList());
    }

    private static List<Path> children(Path folder) throws IOException {
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.of()) {
            return files.sorted().toList();
        }
    }
}
