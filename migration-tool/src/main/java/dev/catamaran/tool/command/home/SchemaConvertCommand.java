package dev.catamaran.tool.command.home;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.command.common.Replies;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.schema.ConfigConversion;
import dev.catamaran.tool.schema.DatabaseSettings;
import dev.catamaran.tool.schema.NacosDatabase;
import dev.catamaran.tool.schema.SchemaException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Converts the configs in MySQL for the next release. */
@Command(
        name = "convert",
        description = {
            "Converts the default namespace and the betas in MySQL for Nacos 3, or back.",
            "",
            "The upgrade runs this. Unless both releases are 3.x, all servers must be stopped, and"
                    + " --from must be the one that ran last. Other databases are not changed."
        },
        footer = {
            "",
            "Example:",
            "  catamaran schema convert --home /home/nacos --from 2.2.3 --to 3.3.2"
        })
final class SchemaConvertCommand implements Callable<Integer> {

    @Spec private CommandSpec spec;

    @Option(
            names = "--home",
            required = true,
            paramLabel = "HOME",
            description = "The server's home, whose settings name the database.")
    private Path home = Path.of("");

    @Option(
            names = "--from",
            required = true,
            paramLabel = "VERSION",
            description = "The release that has run last.")
    private String from = "";

    @Option(
            names = "--to",
            required = true,
            paramLabel = "VERSION",
            description = "The release that runs next.")
    private String to = "";

    @Option(names = "--json", description = "Print one JSON object on standard output.")
    private boolean json;

    @Override
    public Integer call() throws IOException {
        ConfigConversion conversion =
                release(from).compareTo(release(to)) > 0
                        ? ConfigConversion.back(to, from)
                        : ConfigConversion.upgrade(from, to);
        if (!conversion.involvesNacos3() && !conversion.movesBetas()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--from or --to must be a release of Nacos 3, or they must lead to the gray"
                            + " table of 2.5");
        }
        Replies replies = new Replies(spec, json);
        try {
            DatabaseSettings settings = DatabaseSettings.read(home, System.getenv());
            if (settings.embedded() || !settings.platform().equals("mysql")) {
                return replies.done(
                        List.of("The server does not use MySQL, so nothing was changed."),
                        List.of(),
                        Map.of("rows", 0));
            }
            NacosDatabase database = NacosDatabase.ofHome(home, System.getenv());
            int rows = conversion.applyTo(database);
            return replies.done(
                    List.of(
                            "%s is ready for Nacos %s. Rows changed: %d."
                                    .formatted(database.place(), to, rows)),
                    List.of(),
                    Map.of("rows", rows));
        } catch (SchemaException e) {
            return replies.refused(e.findings());
        }
    }

    private MemberVersion release(String text) {
        return NacosReleases.reported(text)
                .orElseThrow(
                        () ->
                                new ParameterException(
                                        spec.commandLine(),
                                        "'%s' is no Nacos release. Name one such as 3.3.2"
                                                .formatted(text)));
    }
}
