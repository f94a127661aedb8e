package dev.catamaran.tool.command.data;

import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.command.common.Refusals;
import dev.catamaran.tool.command.common.SourceLogin;
import dev.catamaran.tool.command.common.TargetLogin;
import dev.catamaran.tool.command.common.TerminalProgress;
import dev.catamaran.tool.config.ConfigComparison;
import dev.catamaran.tool.config.ConfigSource;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.migrate.Access;
import dev.catamaran.tool.migrate.Loaded;
import dev.catamaran.tool.migrate.Scope;
import dev.catamaran.tool.migrate.Source;
import dev.catamaran.tool.migrate.SourceReader;
import dev.catamaran.tool.migrate.Verification;
import dev.catamaran.tool.model.config.Part;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Compares any two sources of records. */
@Command(
        name = "verify",
        description = {
            "Compares two sources, each a home of a stopped server, an export file or the address"
                    + " of a live server, field by field. Both are only read. With --include also"
                    + " configs, namespaces and users, of export files and live servers.",
            "",
            "Compared is what operators configured and clients registered for ever. Left out are"
                + " ephemeral instances, health that a checker probes, ids of instances, fields"
                + " that only 1.x has, and clusters that hold only defaults; with a live 2.x or 3.x"
                + " server also clusters without instances, which it does not show."
        },
        footer = {
            "",
            "Examples:",
            "  catamaran verify /backup/nacos-1 http://10.0.0.1:8848",
            "  catamaran verify before.jsonl after.jsonl --json",
            "  catamaran verify http://old:8848 http://new:8848 --include configs",
            "",
            "Lines: '-' only in A, '+' only in B, '~' different (A -> B).",
            "Exit codes: 0 equal, 1 different or not readable, 2 wrong usage, 3 refused."
        })
public final class VerifyCommand implements Callable<Integer> {

    private static final int PARALLEL = 8;

    @Spec private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "A", description = "The first; its login is --from-….")
    private String first = "";

    @Parameters(index = "1", paramLabel = "B", description = "The second; its login is --to-….")
    private String second = "";

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "100",
            description = "Most differences shown (default ${DEFAULT-VALUE}).")
    private int limit;

    @Option(
            names = "--namespace",
            paramLabel = "ID",
            description = "Also read this namespace of live servers. May be repeated.")
    private List<String> namespaces = new ArrayList<>();

    @Option(names = "--json", description = "Print the answer as JSON.")
    private boolean json;

    @Mixin private IncludeOptions.WithTarget include;
    @Mixin private SourceLogin fromLogin;
    @Mixin private TargetLogin toLogin;

    @Override
    public Integer call() throws IOException {
        if (limit < 1) {
            throw new ParameterException(
                    spec.commandLine(), "--limit is " + limit + ", at least 1");
        }
        Map<String, String> environment = System.getenv();
        Source a = source("A", first);
        Source b = source("B", second);
        Access from = access(fromLogin.credentials(environment));
        Access to = access(toLogin.credentials(environment));
        Scope scope = include.scope(a, b, environment);
        try {
            Optional<ConfigComparison> configuration =
                    scope.include().hasConfiguration()
                            ? Optional.of(compareConfiguration(a, from, b, to, scope))
                            : Optional.empty();
            return print(
                    scope.include().has(Part.NAMING)
                            ? Optional.of(compareNaming(a, from, b, to))
                            : Optional.empty(),
                    configuration);
        } catch (RefusedException e) {
            return refused(String.valueOf(e.getMessage()));
        }
    }

    private ConfigComparison compareConfiguration(
            Source a, Access from, Source b, Access to, Scope scope) throws IOException {
        try (ConfigSource left = Scope.open(a, from, scope.from());
                ConfigSource right = Scope.open(b, to, scope.to())) {
            return ConfigComparison.of(
                    left, right, scope.include(), limit, TerminalProgress.ofThisProcess());
        }
    }

    private Verification compareNaming(Source a, Access from, Source b, Access to)
            throws IOException {
        Loaded left = read(a, from);
        Loaded right = left instanceof Loaded.Refused ? left : read(b, to.alsoReading(in(left)));
        if (a instanceof Source.Live && !in(left).containsAll(in(right))) {
            // a server need not list the namespaces in which it holds records
            left = read(a, from.alsoReading(in(right)));
        }
        if (left instanceof Loaded.Refused refused) {
            throw new RefusedException(refused.text());
        }
        if (right instanceof Loaded.Refused refused) {
            throw new RefusedException(refused.text());
        }
        return Verification.of((Loaded.Records) left, (Loaded.Records) right, limit);
    }

    private int print(Optional<Verification> naming, Optional<ConfigComparison> configuration) {
        boolean configurationEqual = configuration.map(ConfigComparison::areEqual).orElse(true);
        boolean equal = configurationEqual && naming.map(Verification::areEqual).orElse(true);
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            ObjectNode node = JsonMapper.shared().createObjectNode().put("equal", equal);
            naming.ifPresent(verification -> addTo(node, verification));
            configuration.ifPresent(
                    it -> node.set("configuration", JsonMapper.shared().valueToTree(it)));
            out.println(node);
        } else {
            configuration.map(ConfigText::of).ifPresent(out::print);
            naming.map(this::text).ifPresent(out::print);
            boolean onlyIncomplete =
                    configurationEqual
                            && naming.filter(
                                            it ->
                                                    !it.missing().isEmpty()
                                                            && it.differences().isEmpty())
                                    .isPresent();
            out.println(
                    onlyIncomplete
                            ? "incomplete: what could be read does not differ"
                            : equal ? "equal" : "different");
        }
        out.flush();
        return equal ? ExitCodes.DONE : ExitCodes.FAILED;
    }

    private int refused(String why) {
        if (json) {
            ObjectNode node = JsonMapper.builder().build().createObjectNode();
            node.put("refused", why);
            spec.commandLine().getOut().println(node);
            spec.commandLine().getOut().flush();
        }
        return Refusals.print(why, spec);
    }

    private Source source(String which, String text) throws IOException {
        Source.Parsed parsed = Source.parse(List.of(text));
        if (parsed instanceof Source.Parsed.Good good) {
            return good.source();
        }
        throw new ParameterException(
                spec.commandLine(), which + ": " + ((Source.Parsed.Wrong) parsed).why());
    }

    private Access access(Credentials credentials) {
        return new Access(credentials, Set.copyOf(namespaces), PARALLEL);
    }

    private static Set<String> in(Loaded loaded) {
        return loaded instanceof Loaded.Records found ? found.records().namespaces() : Set.of();
    }

    private static Loaded read(Source source, Access access) throws IOException {
        return SourceReader.read(source, access, TerminalProgress.ofThisProcess());
    }

    private String text(Verification verification) {
        StringBuilder text = new StringBuilder();
        verification
                .differences()
                .forEach(difference -> text.append(MigrationPrinter.line(difference)).append('\n'));
        if (verification.differences().size() == limit) {
            text.append("… perhaps more, raise --limit\n");
        }
        text.append(side("A", verification.left())).append('\n');
        text.append(side("B", verification.right())).append('\n');
        if (verification.emptyClustersUnseen()) {
            text.append("clusters without instances are not compared: a server hides them\n");
        }
        verification
                .missing()
                .forEach(record -> text.append("missing in ").append(record).append('\n'));
        return text.toString();
    }

    private static String side(String name, Verification.Side side) {
        return "%s  services %d  instances %d  digest %s"
                .formatted(name, side.services(), side.instances(), side.digest());
    }

    private static void addTo(ObjectNode node, Verification verification) {
        node.set("a", json(verification.left()));
        node.set("b", json(verification.right()));
        node.put("emptyClustersCompared", !verification.emptyClustersUnseen());
        node.set("differences", MigrationPrinter.json(verification.differences()));
        verification.missing().forEach(node.putArray("missing")::add);
    }

    private static ObjectNode json(Verification.Side side) {
        ObjectNode node = JsonMapper.builder().build().createObjectNode();
        node.put("services", side.services());
        node.put("instances", side.instances());
        node.put("digest", side.digest());
        return node;
    }
}
