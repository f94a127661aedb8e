package dev.catamaran.tool.companion;

import dev.catamaran.registry.settings.LoginHints;
import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.model.ClusterConf;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.schema.DatabaseSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The home of a Nacos server or Catamaran member, from which a companion takes its settings.
 *
 * @param members the addresses that its files list; not those of an address server
 */
record MemberHome(Path folder, DatabaseSettings database, Set<Member> members) {

    static MemberHome read(Path folder, Map<String, String> environment) throws IOException {
        DatabaseSettings database = DatabaseSettings.read(folder, environment);
        NacosProperties settings = database.properties();
        Set<Member> members = new TreeSet<>();
        Path list = folder.resolve("conf/cluster.conf");
        if (Files.isRegularFile(list)) {
            members.addAll(ClusterConf.members(SavedText.decode(Files.readAllBytes(list))));
        }
        for (String key : List.of("nacos.member.list", "catamaran.members", "catamaran.address")) {
            settings.get(key).map(ClusterConf::members).ifPresent(members::addAll);
        }
        return new MemberHome(folder.toRealPath(), database, members);
    }

    /** The settings of the servers that follow this one. */
    CompanionSettings derive() {
        return new CompanionSettings(database, folder.toString());
    }

    /** Whether logins are on, and each setting that is left behind with an effect. */
    List<String> notes(CompanionSettings derived, Map<String, String> environment)
            throws IOException, Refusal {
        List<String> notes = new ArrayList<>();
        notes.add("logins: " + LoginHints.word(database.properties().logins()));
        notes.addAll(loginNotes(environment));
        List<Setting> settings = new ArrayList<>(derived.carried().fates());
        database.process().ifPresent(read -> settings.addAll(JvmSettings.fates(read.command())));
        settings.addAll(HomeExtras.fates(folder, database.properties()));
        Optional<InheritedEnvironment> inPlace = InheritedEnvironment.read(folder, environment);
        if (inPlace.isPresent()) {
            settings.replaceAll(setting -> inPlace.get().correct(setting, true));
        } else {
            Plugins.inFolders(folder)
                    .forEach(
                            plugin ->
                                    settings.add(
                                            Setting.lost(
                                                    plugin,
                                                    Plugins.SOURCE,
                                                    "only the distribution's plugins are loaded")));
        }
        settings.stream()
                .filter(Setting::needsAccept)
                .forEach(lost -> notes.add("Dropped %s: %s.".formatted(lost.key(), lost.effect())));
        return notes;
    }

    /**
     * A warning if Nacos's start script disagrees with the login switch.
     *
     * @throws Refusal if the script turns logins on and the settings do not
     */
    List<String> loginNotes(Map<String, String> environment) throws IOException, Refusal {
        if (database.process().isPresent()) {
            return List.of();
        }
        Map<String, byte[]> heads = new HashMap<>();
        for (String name : LoginHints.FILES) {
            Path file = folder.resolve(name);
            if (Files.isRegularFile(file) && Files.isReadable(file)) {
                try (InputStream in = Files.newInputStream(file)) {
                    heads.put(name, in.readNBytes(LoginHints.HEAD_BYTES));
                }
            }
        }
        Optional<LoginHints.Conflict> conflict =
                LoginHints.conflict(database.properties(), heads, environment);
        if (conflict.isPresent() && conflict.get().refuses()) {
            throw new Refusal("in %s, %s.".formatted(folder, conflict.get().message()));
        }
        return conflict.map(found -> "Warning: " + found.message() + ".").stream().toList();
    }

    /** The member's own address, if the home or this machine's interfaces tell it. */
    Optional<Member> address() {
        NacosProperties settings = database.properties();
        String port = settings.get("server.port").orElse(Integer.toString(Member.DEFAULT_PORT));
        return settings.get("catamaran.address")
                .or(
                        () ->
                                settings.get("nacos.server.ip", "nacos.inetutils.ip-address")
                                        .map(ip -> ip + ":" + port))
                .or(() -> members.isEmpty() ? Optional.of("127.0.0.1:" + port) : Optional.empty())
                .flatMap(Member::parse)
                .or(() -> onlyLocal(port));
    }

    private Optional<Member> onlyLocal(String port) {
        List<Member> local =
                members.stream()
                        .filter(
                                member ->
                                        Integer.toString(member.port()).equals(port)
                                                && isLocal(member.host()))
                        .toList();
        return local.size() == 1 ? Optional.of(local.get(0)) : Optional.empty();
    }

    /** Whether the host is this machine. */
    static boolean isLocal(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            return address.isLoopbackAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException unknown) {
            return false;
        }
    }

    /** The same with any edit of {@code application.properties} since the process was read. */
    MemberHome withCurrentFile() throws IOException {
        Path file = folder.toAbsolutePath().normalize().resolve("conf/application.properties");
        ProcessSettings.SettingsFile current =
                new ProcessSettings.SettingsFile(
                        file.toString(), DatabaseSettings.entries(file), false);
        return database.process()
                .map(
                        read ->
                                new ProcessSettings(
                                        read.version(),
                                        read.files().stream()
                                                .map(
                                                        one ->
                                                                one.name().equals(current.name())
                                                                        ? current
                                                                        : one)
                                                .toList(),
                                        read.command(),
                                        read.environment()))
                .map(edited -> new MemberHome(folder, DatabaseSettings.of(edited), members))
                .orElse(this);
    }
}
