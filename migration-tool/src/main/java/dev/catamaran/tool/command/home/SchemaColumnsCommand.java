package dev.catamaran.tool.command.home;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.tool.command.common.Failures;
import dev.catamaran.tool.command.common.Replies;
import dev.catamaran.tool.schema.DatabaseColumns;
import dev.catamaran.tool.schema.DatabaseSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Lists the columns of any database, for the upgrade's check. */
@Command(
        name = "columns",
        description =
                "Lists the tables and columns of a server's database, with that server's own JDBC"
                        + " driver. Changes nothing.",
        footer = {"", "Example:", "  catamaran schema columns --home /home/nacos"})
final class SchemaColumnsCommand implements Callable<Integer> {

    @Spec private CommandSpec spec;

    @Option(
            names = "--home",
            required = true,
            paramLabel = "HOME",
            description = "The server's home, which has its settings and its JDBC driver.")
    private Path home = Path.of("");

    @Option(
            names = "--driver",
            paramLabel = "JAR",
            description = "Take the JDBC driver from this jar instead; - for standard input.")
    private String driver = "";

    @Option(names = "--json", description = "Print one JSON object on standard output.")
    private boolean json;

    @Override
    public Integer call() throws IOException {
        Replies replies = new Replies(spec, json);
        Path received = Files.createTempFile("catamaran-driver", ".jar");
        try {
            Map<String, Set<String>> tables =
                    DatabaseColumns.read(
                            DatabaseSettings.read(home, System.getenv()), jars(received));
            List<String> lines = new ArrayList<>();
            tables.forEach(
                    (table, columns) -> lines.add(table + ": " + String.join(", ", columns)));
            return replies.done(lines, List.of(), Map.of("tables", tables));
        } catch (IOException e) {
            return replies.failed(Failures.text(e), List.of());
        } catch (NacosProperties.UnresolvedException e) {
            return replies.failed(
                    e.getMessage() + ". Run the command with the server's environment variables",
                    List.of());
        } finally {
            Files.delete(received);
        }
    }

    private List<Path> jars(Path received) throws IOException {
        if (driver.equals("-")) {
            try (OutputStream out = Files.newOutputStream(received)) {
                System.in.transferTo(out);
            }
            return List.of(received);
        }
        return driver.isEmpty() ? DatabaseColumns.jarsOf(home) : List.of(Path.of(driver));
    }
}
