package dev.catamaran.tool.command.home;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.plan.VersionRange;
import dev.catamaran.tool.schema.NacosDatabase;
import dev.catamaran.tool.schema.NacosTables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The options that name the config database of a Nacos cluster. */
final class DatabaseOptions {

    static final String URL_HELP =
            "The database. User and password are taken from "
                    + NacosDatabase.USER_VARIABLE
                    + " and "
                    + NacosDatabase.PASSWORD_VARIABLE
                    + ".";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--url", paramLabel = "JDBC_URL", description = URL_HELP)
    private @Nullable String url;

    @Option(
            names = "--home",
            paramLabel = "HOME",
            description = "Take the database, user and password from this server's home instead.")
    private @Nullable Path home;

    /** A database as a job remembers it: by one of the two, and without a password. */
    record Target(Optional<String> url, Optional<Path> home) {

        NacosDatabase database() throws IOException {
            return url.isPresent()
                    ? NacosDatabase.of(url.get(), System.getenv())
                    : NacosDatabase.ofHome(home.orElseThrow(), System.getenv());
        }

        /** The option that names it, for a command to copy. */
        String option() {
            return url.map(text -> "--url '" + text + "'")
                    .orElseGet(() -> "--home " + home.orElseThrow());
        }
    }

    Target target() {
        if ((url == null) == (home == null)) {
            throw new ParameterException(spec.commandLine(), "name either --url or --home");
        }
        return new Target(
                Optional.ofNullable(url).map(text -> withoutSecret(text, spec)),
                Optional.ofNullable(home));
    }

    /** A URL goes into the journal and into messages. */
    static String withoutSecret(String url, CommandSpec spec) {
        if (url.toLowerCase(Locale.ROOT).matches("(?s).*(password\\d?=|[?&;(,]user=|@).*")) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--url must hold no user or password: set %s and %s"
                            .formatted(
                                    NacosDatabase.USER_VARIABLE, NacosDatabase.PASSWORD_VARIABLE));
        }
        return url.strip();
    }

    /** Reads {@code --to}. Of a line such as 2.5, the first release needs the most tables. */
    static final class KnownVersion implements ITypeConverter<MemberVersion> {

        @Override
        public MemberVersion convert(String text) {
            return VersionRange.parse(text)
                    .map(VersionRange::oldest)
                    .filter(NacosTables::knows)
                    .orElseThrow(
                            () ->
                                    new TypeConversionException(
                                            "name a Nacos release from 1.1 to 3.0, such as 2.5.5"));
        }
    }
}
