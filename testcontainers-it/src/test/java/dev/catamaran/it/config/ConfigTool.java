package dev.catamaran.it.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the tool in a 256 MB heap, with the logins of a source and a target in its environment. */
final class ConfigTool {

    private static final long LIMIT_MINUTES = 30;

    /** A verb that runs or has run. */
    record Run(Process process, Path out, Path err) {

        /** Waits for the exit code and returns what the verb printed to standard output. */
        String expect(int exit) throws Exception {
            try {
                assertThat(process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)).isTrue();
            } finally {
                process.destroyForcibly();
            }
            String text = Files.readString(out);
            // the verdict comes last, after up to some hundred lines
            String end = text.substring(Math.max(0, text.length() - 2_000));
            System.out.println(end.lines().reduce("", (first, last) -> last));
            assertThat(process.exitValue()).as(end + Files.readString(err)).isEqualTo(exit);
            return text;
        }

        JsonNode json(int exit) throws Exception {
            return JsonMapper.shared().readTree(expect(exit));
        }
    }

    private final Path folder;
    private final ConfigNacos source;
    private final ConfigNacos target;
    private final List<String> jvmOptions = new ArrayList<>(List.of("-Xmx256m"));

    ConfigTool(Path folder, ConfigNacos source, ConfigNacos target, String... jvmOptions) {
        this.folder = folder;
        this.source = source;
        this.target = target;
        this.jvmOptions.addAll(List.of(jvmOptions));
    }

    /** Starts {@code migrate} from the source to the target. */
    Run migrate(String options) throws IOException {
        return start("migrate --from SOURCE --to TARGET " + options);
    }

    /**
     * Starts a command line. The words SOURCE and TARGET stand for the servers' addresses, and
     * FROM_DB and TO_DB for the options that name their databases.
     */
    Run start(String line) throws IOException {
        String[] words =
                line.replace("SOURCE", source.url())
                        .replace("TARGET", target.url())
                        .replace("FROM_DB", "--from-db " + source.database("db.url.0"))
                        .replace("TO_DB", "--to-db " + target.database("db.url.0"))
                        .split(" ", -1);
        List<String> command = Distribution.here().tool(words);
        command.addAll(1, jvmOptions);
        Path out = Files.createTempFile(folder, "tool", ".out");
        Path err = Files.createTempFile(folder, "tool", ".err");
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectOutput(out.toFile())
                        .redirectError(err.toFile());
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> name.startsWith("CATAMARAN_"));
        environment.put("XDG_DATA_HOME", folder.toString());
        environment.put("LC_ALL", "C.UTF-8");
        environment.put("CATAMARAN_FROM_USER", source.admin());
        environment.put("CATAMARAN_FROM_PASSWORD", source.password());
        environment.put("CATAMARAN_TO_USER", target.admin());
        environment.put("CATAMARAN_TO_PASSWORD", target.password());
        environment.put("CATAMARAN_DB_USER", target.database("db.user"));
        environment.put("CATAMARAN_DB_PASSWORD", target.database("db.password"));
        return new Run(builder.start(), out, err);
    }
}
