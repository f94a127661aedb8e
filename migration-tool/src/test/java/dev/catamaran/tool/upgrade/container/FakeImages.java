package dev.catamaran.tool.upgrade.container;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.release.ToolRelease;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.Setup;
import dev.catamaran.tool.upgrade.SimulatedLog;
import dev.catamaran.tool.upgrade.file.CommonKeys;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * The programs in the images of Nacos and Catamaran. An image of Nacos has its release as its tag.
 *
 * @param port the servers' HTTP port
 */
public record FakeImages(ScenarioRun run, int port) {

    public static final String CATAMARAN = "catamaran:1";

    public static String release(String image) {
        return image.equals(CATAMARAN) ? Setup.MEMBER : image.replaceFirst(".*:", "");
    }

    /** The first group of the first word that matches, or an empty text. */
    public static String option(List<String> words, String pattern) {
        return words.stream()
                .map(Pattern.compile(pattern)::matcher)
                .filter(Matcher::matches)
                .map(match -> match.group(1))
                .findFirst()
                .orElse("");
    }

    /** An upgrade file whose platform has these keys. In the node, # stands for its number. */
    public String upgradeFile(String platform, String keys, String node) {
        return """
        platform: %s
        %1$s: {%sdir: saved, image: "%s", nacos2-image: "nacos:%s"}
        nodes:
        """
                        .formatted(platform, keys, CATAMARAN, run.scenario().to())
                + IntStream.range(0, run.scenario().nodes())
                        .mapToObj(n -> "- " + node.replace("#", "" + n) + "\n")
                        .collect(Collectors.joining())
                + CommonKeys.text(run.scenario().way(), "nacos-companion:" + port, "/nacos")
                        .replace("soak: 10m", "soak: 1m")
                        .replace("start: 5m", "start: 1m");
    }

    /** To be called by a program that writes to a disk. */
    public void requireSpace() throws IOException {
        if (run.faults().writeFails()) {
            throw new IOException("No space left on device");
        }
    }

    /** Runs a script that changes nothing in its container. */
    public byte[] read(String image, FakeVolume data, String script) throws IOException {
        if (script.contains("access-log.awk")) {
            return new byte[0];
        }
        if (script.contains("tar -c")) {
            requireSpace();
            return data.pack().getBytes(UTF_8);
        }
        if (script.contains("catamaran-releases")) {
            return data.listKept().getBytes(UTF_8);
        }
        if (script.contains("catamaran --version")) {
            return ToolRelease.title().getBytes(UTF_8);
        }
        if (Stream.of(
                        "locale -a",
                        "java -version",
                        "raft_meta",
                        "find -L plugins",
                        "schema.sql",
                        "/etc/timezone",
                        "/proc/net/tcp")
                .anyMatch(script::contains)) {
            return new byte[0];
        }
        assertThat(script).as("a known script").containsAnyOf("cat ", "no Nacos process runs");
        FakeContainer container = new FakeContainer();
        container.version = release(image);
        container.options.add("-Dserver.port=" + port);
        container.options.add("-Dnacos.standalone=" + (run.scenario().way() == Strategy.SINGLE));
        if (run.scenario().usesMysql()) {
            container.variables.put("SPRING_DATASOURCE_PLATFORM", "mysql");
        } else if (run.scenario().nodes() > 1) {
            container.options.add("-DembeddedStorage=true");
        }
        if (!container.version.startsWith("1.")) {
            container.options.add(
                    "-Dnacos.core.auth.plugin.nacos.token.secret.key=" + FakeContainer.TOKEN);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        container.run(script, out);
        return out.toByteArray();
    }

    /** Runs the {@code catamaran schema} in a command. */
    public String schema(List<String> command) throws IOException {
        switch (command.get(command.indexOf("schema") + 1)) {
            case "check" -> {
                return JsonMapper.shared()
                        .writeValueAsString(
                                Map.of(
                                        "findings",
                                        List.of(),
                                        "digests",
                                        run.processes().databaseDigests()));
            }
            case "apply" -> run.processes().schemaApplied();
            case "convert" -> run.processes().configsConverted(command);
            case "dump" -> requireSpace();
            default -> throw new AssertionError(command);
        }
        return "";
    }

    /** Runs the {@code catamaran upgrade home} in a command. */
    public String home(List<String> command, FakeVolume data, String input) throws IOException {
        String action = command.get(command.indexOf("home") + 1);
        String release = option(command, "--release=(.*)");
        // put-back only renames
        if (!action.equals("put-back")) {
            requireSpace();
        }
        run.processes().requireStopped(action, data);
        SimulatedLog log = run.processes().log();
        switch (action) {
            case "pack-old" -> {
                return log.pack(data.before(release));
            }
            case "pack-new" -> {
                return log.pack(data);
            }
            case "return-packed" -> log.unpack(input, data.before(release));
            case "set-aside" -> {
                data.setAside(release);
                if (!option(command, "--members=(.*)").isEmpty()) {
                    data.clearFiles();
                    log.unpack(input, data);
                }
            }
            case "put-back" -> data.putBack(release);
            case "return-derby" -> data.returnDerby(release);
            case "return-records" -> data.returnRecords(release);
            default -> {}
        }
        return run.processes().changeData(action, data, input);
    }
}
