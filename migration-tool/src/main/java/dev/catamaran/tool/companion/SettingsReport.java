package dev.catamaran.tool.companion;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.settings.DerivedIdentity;
import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.schema.DatabaseSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an upgrade does with the settings of one server, and what would stop it. This is the JSON of
 * {@code upgrade settings}; it holds no secrets.
 *
 * @param logins whether callers must log in; true also if the switch is unreadable
 * @param digests keyed hashes of what must be equal on all nodes; none without a salt
 * @param heapMb the process's {@code -Xmx}; 0 if it is unknown
 * @param derby whether the target takes its Derby along; absent from what earlier versions saved
 * @param database the platform, such as {@code mysql}; also absent there
 * @param authentication the type, such as {@code ldap}; also absent there
 */
public record SettingsReport(
        boolean logins,
        List<Setting> settings,
        List<Finding> findings,
        Map<String, String> digests,
        int heapMb,
        List<String> notes,
        @Nullable Boolean derby,
        @Nullable String database,
        @Nullable String authentication) {
    /** The effect of dropping {@code nacos.naming.empty-service.auto-clean=false}. */
    public static final String REMOVES_EMPTY_SERVICES =
            "Nacos 2.x always removes services without instances";

    public SettingsReport(
            boolean logins,
            List<Setting> settings,
            List<Finding> findings,
            Map<String, String> digests,
            int heapMb,
            List<String> notes) {
        this(logins, settings, findings, digests, heapMb, notes, false, null, null);
    }

    /**
     * Reports on a home.
     *
     * @param nacos the unpacked Nacos 2.x, if it is to be checked too
     * @param salt the key of the digests; may be empty
     */
    public static SettingsReport of(
            Path home,
            DatabaseSettings read,
            Optional<Path> nacos,
            Optional<Member> address,
            String salt,
            Map<String, String> environment)
            throws IOException {
        NacosProperties properties = read.properties();
        CompanionSettings derived = new CompanionSettings(read, home.toString());
        List<Setting> settings = new ArrayList<>(derived.carried().fates());
        read.process().ifPresent(process -> settings.addAll(JvmSettings.fates(process.command())));
        Optional<InheritedEnvironment> inPlace = InheritedEnvironment.read(home, environment);
        inPlace.ifPresent(
                inherited -> settings.replaceAll(one -> inherited.correct(one, read.direct())));
        List<String> plugins = Plugins.ofServer(home, read.process());
        List<List<String>> later = new ArrayList<>();
        if (!plugins.isEmpty() && nacos.isPresent()) {
            List<String> staying = new ArrayList<>();
            if (inPlace.isPresent()) {
                staying.addAll(Plugins.inFolders(home));
                staying.removeAll(Plugins.replacedIn(home, nacos.get()));
            }
            later.add(
                    Stream.concat(staying.stream(), Plugins.ofDistribution(nacos.get()).stream())
                            .toList());
        }
        plugins.forEach(plugin -> settings.add(Plugins.fate(plugin, later, read.direct())));
        settings.addAll(HomeExtras.fates(home, properties));

        List<Finding> findings = new ArrayList<>(derived.findings());
        List<String> notes = new ArrayList<>();
        boolean logins = true;
        try {
            logins = properties.logins();
        } catch (NacosProperties.UnresolvedException unreadable) {
            findings.add(CompanionSettings.unreadable(home.toString(), unreadable));
        }
        try {
            findings.addAll(SettingsChecks.ofMember(properties, address, read.direct()));
            if (read.process().isPresent()) {
                ProcessSettings process = read.process().get();
                findings.addAll(SettingsChecks.ofProcess(process, logins, address));
                LdapCompatibility.ldap(process)
                        .ifPresent(
                                lost -> {
                                    settings.removeIf(one -> one.key().equals(lost.key()));
                                    settings.add(lost);
                                });
                RunningServer.overriddenByJar(process).ifPresent(notes::add);
                notes.addAll(SecurityNotes.of(read, derived, logins));
                SettingsChecks.legacyConsoleLogin(properties, logins)
                        .filter(lost -> !read.direct() || read.nacos1())
                        .ifPresent(settings::add);
                process.files().stream()
                        .filter(ProcessSettings.SettingsFile::changed)
                        .map(file -> file.name() + " was changed after the server started.")
                        .forEach(notes::add);
            } else {
                notes.add("No process was read, so its options and variables are unknown.");
                notes.addAll(new MemberHome(home, read, new TreeSet<>()).loginNotes(environment));
            }
        } catch (NacosProperties.UnresolvedException unreadable) {
            findings.add(CompanionSettings.unreadable(home.toString(), unreadable));
        } catch (Refusal conflict) {
            logins = true;
            findings.add(
                    new Finding(
                            "logins-unknown",
                            String.valueOf(conflict.getMessage()).replaceFirst("\\.$", ""),
                            "Name the running server with --pid."));
        }
        findings.addAll(SettingsChecks.ofNode(home, read, nacos));
        return new SettingsReport(
                logins,
                settings.stream().distinct().toList(),
                findings.stream().distinct().toList(),
                salt.isEmpty() ? Map.of() : digests(derived, logins, salt.getBytes(UTF_8)),
                read.process().map(process -> process.command().heapMb()).orElse(0),
                notes,
                findings.isEmpty() && (read.standalone() || read.offline()) && read.embedded(),
                derived.value("spring.sql.init.platform"),
                derived.value("nacos.core.auth.system.type"));
    }

    /** Whether a plugin authenticates the callers. */
    public boolean usesAuthenticationPlugin() {
        return authentication != null && CompanionSettings.isPlugin(authentication);
    }

    /** The plugins that would be lost, as far as this report knows the later releases. */
    public List<String> lostPlugins() {
        return settings.stream()
                .filter(one -> one.source().equals(Plugins.SOURCE) && one.needsAccept())
                .map(Setting::key)
                .toList();
    }

    /** This report, given the plugins of each later release. */
    public SettingsReport withPlugins(List<List<String>> later, boolean direct) {
        return new SettingsReport(
                logins,
                settings.stream()
                        .map(
                                one ->
                                        one.source().equals(Plugins.SOURCE)
                                                ? Plugins.fate(one.key(), later, direct)
                                                : one)
                        .toList(),
                findings,
                digests,
                heapMb,
                notes,
                derby,
                database,
                authentication);
    }

    private static Map<String, String> digests(
            CompanionSettings derived, boolean logins, byte[] salt) {
        TreeSet<String> databases = new TreeSet<>();
        for (int i = 0; !derived.value("db.url." + i).isEmpty(); i++) {
            databases.add(derived.value("db.url." + i).split("\\?", 2)[0]);
        }
        Map<String, String> digests = new TreeMap<>();
        digests.put("token secret", logins ? HexFormat.of().formatHex(derived.tokenKey()) : "");
        digests.put(
                "server identity",
                derived.value(CompanionSettings.IDENTITY_KEY)
                        + "\n"
                        + derived.value(CompanionSettings.IDENTITY_VALUE));
        digests.put("database", String.join("\n", databases));
        digests.replaceAll((name, value) -> DerivedIdentity.hmac(salt, name + "\n" + value));
        return digests;
    }
}
