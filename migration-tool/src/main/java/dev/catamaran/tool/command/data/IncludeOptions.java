package dev.catamaran.tool.command.data;

import dev.catamaran.tool.config.ConfigDatabase;
import dev.catamaran.tool.config.Include;
import dev.catamaran.tool.migrate.Scope;
import dev.catamaran.tool.migrate.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options by which export, migrate and verify cover more than naming. */
class IncludeOptions {

    /** The same options for a verb that has a second side. */
    static final class WithTarget extends IncludeOptions {

        @Option(
                names = "--to-db",
                paramLabel = "JDBC_URL",
                description =
                        "The MySQL or MariaDB database of the second live server, as in its"
                                + " db.url.0; needed to write users. Login: CATAMARAN_TO_DB_USER"
                                + " and CATAMARAN_TO_DB_PASSWORD.")
        private @Nullable String toDatabase;

        Scope scope(Source from, Source to, Map<String, String> environment) {
            Scope first = scope(from, environment);
            return new Scope(
                    first.include(), first.from(), database(toDatabase, "to", to, environment));
        }
    }

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--include",
            paramLabel = "PARTS",
            description =
                    "What to cover, separated by commas: naming (the default), configs, namespaces,"
                            + " users (with roles and permissions), or all.")
    private List<String> parts = new ArrayList<>();

    @Option(
            names = "--from-db",
            paramLabel = "JDBC_URL",
            description =
                    "The MySQL or MariaDB database of the live source, as in its db.url.0; needed"
                            + " for its users, and reads configs faster. Login:"
                            + " CATAMARAN_FROM_DB_USER and CATAMARAN_FROM_DB_PASSWORD.")
    private @Nullable String fromDatabase;

    final Scope scope(Source from, Map<String, String> environment) {
        return new Scope(
                include(), database(fromDatabase, "from", from, environment), Optional.empty());
    }

    /** Whether {@code --include} was left out. */
    final boolean isDefault() {
        return parts.isEmpty();
    }

    private Include include() {
        try {
            return isDefault() ? Include.NAMING : Include.parse(String.join(",", parts));
        } catch (IllegalArgumentException e) {
            throw wrong("--include: " + e.getMessage());
        }
    }

    final Optional<ConfigDatabase> database(
            @Nullable String url, String side, Source server, Map<String, String> environment) {
        if (url == null) {
            return Optional.empty();
        }
        String option = "--" + side + "-db";
        if (!include().hasConfiguration()) {
            throw wrong(option + " needs --include with configs, namespaces, users or all");
        }
        if (!(server instanceof Source.Live)) {
            throw wrong(
                    option + " names the database of a live server, and " + server + " is none");
        }
        try {
            return Optional.of(ConfigDatabase.of(url, side, environment));
        } catch (IllegalArgumentException e) {
            throw wrong(option + ": " + e.getMessage());
        }
    }

    private ParameterException wrong(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
