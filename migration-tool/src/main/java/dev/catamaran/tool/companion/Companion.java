package dev.catamaran.tool.companion;

import static java.util.stream.Collectors.joining;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.schema.Change;
import dev.catamaran.tool.schema.Gap;
import dev.catamaran.tool.schema.NacosDatabase;
import dev.catamaran.tool.schema.SchemaException;
import dev.catamaran.tool.schema.SchemaPlan;
import java.io.IOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A prepared companion, or the reasons why its database does not fit. This is the verb's JSON.
 *
 * @param ready whether its home was written; if not, {@code problems} says why
 * @param upstream the value for {@code catamaran.config.upstream}
 * @param command the arguments that start it; empty unless it is ready
 * @param environment the variables to start it with
 * @param ddl the statements that repair those of the problems that an addition can repair
 */
public record Companion(
        boolean ready,
        String version,
        String home,
        String address,
        String upstream,
        List<String> command,
        Map<String, String> environment,
        List<String> ddl,
        List<String> problems,
        List<String> notes) {

    /**
     * What the operator asked for.
     *
     * @param companions all companions of the cluster; empty for this one alone
     * @param startsNow whether its ports must be free
     */
    public record Request(
            Path distribution,
            Path memberHome,
            Optional<Path> home,
            Optional<Member> address,
            List<Member> companions,
            String java,
            boolean startsNow) {}

    /**
     * Checks everything and then writes the companion's home, unless the schema does not fit.
     *
     * @throws Refusal before anything is written
     */
    public static Companion prepare(Request request, Map<String, String> environment)
            throws IOException, Refusal {
        try {
            return prepare(
                    request,
                    Distribution.read(request.distribution()),
                    MemberHome.read(request.memberHome(), environment),
                    environment);
        } catch (SchemaException e) {
            throw new Refusal(String.valueOf(e.getMessage()));
        } catch (NacosProperties.UnresolvedException e) {
            throw new Refusal(
                    "in %s, %s.".formatted(request.memberHome(), String.valueOf(e.getMessage())));
        }
    }

    private static Companion prepare(
            Request request, Distribution nacos, MemberHome member, Map<String, String> environment)
            throws IOException, Refusal {
        CompanionSettings derived = member.derive();
        Map<String, String> settings = derived.forCompanion(nacos.settings());
        List<String> notes = member.notes(derived, environment);
        JvmSettings jvm =
                JvmSettings.of(
                        member.database().process(),
                        derived.carried(),
                        JvmSettings.installedLocales());
        Set<Member> members = new TreeSet<>(member.members());
        member.address().ifPresent(members::add);
        Member address = address(request, member, members);
        Set<Member> companions = new TreeSet<>(request.companions());
        companions.add(address);
        CompanionAddresses.check(companions, members);
        CompanionHome home =
                CompanionHome.at(
                        request.home().orElse(Path.of(member.folder() + "-companion")),
                        List.of(nacos.folder(), member.folder()));
        if (request.startsNow()) {
            requireFreePorts(address);
        }
        NacosDatabase database = NacosDatabase.ofHome(member.folder(), environment);
        database.requireMySql();
        List<Gap> gaps = SchemaPlan.of(database.schema(), nacos.version()).defects();

        List<String> command = List.of();
        if (gaps.isEmpty()) {
            settings.put("server.port", Integer.toString(address.port()));
            settings.put("nacos.inetutils.ip-address", address.host());
            // a server that is bound to one interface must not get a companion on all
            if (member.database()
                    .properties()
                    .get("server.address")
                    .filter(bound -> !bound.matches("[0.:]+"))
                    .isPresent()) {
                settings.put("server.address", address.host());
            }
            // A companion holds the long polls of the whole cluster. The default is 8,192, and
            // Spring Boot ignores Tomcat's value for no limit, -1.
            settings.merge(
                    "server.tomcat.max-connections",
                    "100000",
                    (own, least) -> own.matches("[1-9]\\d{5,}") ? own : least);
            // the distribution's value is the working directory
            settings.put("server.tomcat.basedir", home.folder().toString());
            home.write(settings, companions);
            String memory = environment.getOrDefault("CUSTOM_NACOS_MEMORY", "").strip();
            List<String> options =
                    new ArrayList<>(
                            List.of((memory.isEmpty() ? "-Xms512m -Xmx1g" : memory).split("\\s+")));
            // an option would override the companion's own value in its file
            jvm.options().stream()
                    .filter(option -> !settings.containsKey(option.replaceAll("^-D|=.*", "")))
                    .forEach(options::add);
            command =
                    nacos.command(
                            request.java(), options, home.folder(), address.host(), address.port());
        }
        String context = settings.getOrDefault(CompanionSettings.CONTEXT_PATH, "");
        return new Companion(
                gaps.isEmpty(),
                nacos.version().toString(),
                home.folder().toString(),
                address.toString(),
                companions.stream().map(one -> "http://" + one + context).collect(joining(",")),
                command,
                jvm.variables(),
                gaps.stream().flatMap(gap -> gap.change().stream()).map(Change::ddl).toList(),
                gaps.stream().map(gap -> database.place() + ": " + gap.text()).toList(),
                notes);
    }

    private static Member address(Request request, MemberHome member, Set<Member> members)
            throws Refusal {
        List<Member> listed = request.companions();
        if (request.address().isPresent()) {
            Member address = request.address().get();
            if (!listed.isEmpty() && !listed.contains(address)) {
                throw new Refusal(
                        ("--companions does not list %s. Give every companion the same list,"
                                        + " with all of them in it.")
                                .formatted(address));
            }
            return address;
        }
        if (!listed.isEmpty()) {
            List<Member> local =
                    listed.stream().filter(one -> MemberHome.isLocal(one.host())).toList();
            if (local.size() != 1) {
                throw new Refusal(
                        ("%d of --companions are on this machine. Name this one with --address"
                                        + " IP:PORT.")
                                .formatted(local.size()));
            }
            return local.get(0);
        }
        Member own =
                member.address()
                        .orElseThrow(
                                () ->
                                        new Refusal(
                                                ("%s does not tell the member's own address. Name"
                                                     + " the companion's with --address IP:PORT.")
                                                        .formatted(member.folder())));
        return CompanionAddresses.beside(own, members);
    }

    /** Nacos listens on all interfaces, so a port in use at any address stops it. */
    private static void requireFreePorts(Member address) throws IOException, Refusal {
        for (int port : CompanionAddresses.ports(address)) {
            try {
                new ServerSocket(port).close();
            } catch (BindException taken) {
                throw new Refusal(
                        ("port %d, which a companion at %s needs, is in use. Stop the companion if"
                             + " it runs already, or choose another port with --address.")
                                .formatted(port, address));
            }
        }
    }
}
