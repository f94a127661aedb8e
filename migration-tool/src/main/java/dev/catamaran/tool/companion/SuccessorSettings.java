package dev.catamaran.tool.companion;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.home.DurableFiles;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.release.SettingNames;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.schema.DatabaseSettings;
import dev.catamaran.tool.schema.SchemaException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import tools.jackson.databind.json.JsonMapper;

/** Configures the Nacos that takes the place of a member, or of an earlier release. */
public final class SuccessorSettings {

    /** A standalone server's name for itself. Its raft would stop at any change of address. */
    public static final String STANDALONE_IP = "127.0.0.1";

    /**
     * Lets the driver's pause of the expiry checks reach a server of 2.2.0 to 2.4.0 while it
     * starts.
     */
    static final String APPLY_STORED_SWITCHES = "nacos.naming.use-new-raft.first";

    /**
     * The client for calls to peers logs each failed call as an error, with the header that holds
     * the server identity. Every restart of a peer causes such calls.
     */
    public static final String PEER_LOG_LEVEL =
            "logging.level.com.alibaba.nacos.common.remote.client";

    private SuccessorSettings() {}

    /**
     * Rewrites the distribution's settings; its own stay beside them, ending in {@code .dist}. The
     * variables for its start script go to {@code conf/catamaran.env}.
     *
     * @return lines for the operator: whether logins are on, and what was left behind
     */
    public static List<String> write(
            Path distribution, Path memberHome, Member address, Map<String, String> environment)
            throws IOException, Refusal {
        return write(distribution, memberHome, address, environment, false);
    }

    /**
     * The same, for either layout.
     *
     * @param inPlace whether the files will be copied into the home. The settings are then an edit
     *     of the home's own
     */
    public static List<String> write(
            Path distribution,
            Path memberHome,
            Member address,
            Map<String, String> environment,
            boolean inPlace)
            throws IOException, Refusal {
        try {
            MemberHome old = MemberHome.read(memberHome, environment);
            if (inPlace) {
                old = old.withCurrentFile();
            }
            return write(
                    Distribution.read(distribution, old.database().direct()),
                    old,
                    address,
                    environment,
                    Optional.of(memberHome).filter(home -> inPlace));
        } catch (SchemaException e) {
            throw new Refusal(String.valueOf(e.getMessage()));
        } catch (NacosProperties.UnresolvedException e) {
            throw new Refusal("in %s, %s.".formatted(memberHome, e.getMessage()));
        }
    }

    private static List<String> write(
            Distribution nacos,
            MemberHome member,
            Member address,
            Map<String, String> environment,
            Optional<Path> inHome)
            throws IOException, Refusal {
        Path folder = nacos.folder();
        Path file = folder.resolve("conf/application.properties");
        Path original = file.resolveSibling("application.properties.dist");
        CompanionSettings derived = member.derive();
        Map<String, String> settings =
                derived.forSuccessor(
                        DatabaseSettings.entries(Files.exists(original) ? original : file));
        List<String> notes = member.notes(derived, environment);
        if (inHome.isPresent()) {
            // the distribution's defaults would rename the files that a log shipper follows
            settings.keySet()
                    .removeIf(
                            key ->
                                    key.matches(
                                                    "server\\.tomcat\\.accesslog\\.(rotate|file-date-format)")
                                            && !derived.carried().properties().containsKey(key));
        }
        settings.put("server.port", Integer.toString(address.port()));
        settings.put(
                "server.tomcat.basedir",
                inHome.map(
                                home ->
                                        member.database()
                                                .properties()
                                                .get("server.tomcat.basedir")
                                                .orElse(home.toAbsolutePath().toString()))
                        .orElse(folder.toString()));
        settings.put(
                "nacos.inetutils.ip-address",
                member.database().standalone() ? STANDALONE_IP : address.host());
        if (member.database().standalone()) {
            moveRules(settings);
        } else {
            settings.put(PEER_LOG_LEVEL, "OFF");
        }
        // it then answers no HTTP list before it has loaded the instances
        settings.put("nacos.naming.data.warmup", "true");
        if (Trait.IGNORES_STORED_SWITCHES.test(nacos.version())) {
            settings.put(APPLY_STORED_SWITCHES, "true");
        }
        Map<String, String> overrides = Map.of();
        if (Trait.NACOS_3.test(nacos.version())) {
            HomeExtras.hideSecrets(folder);
            Nacos3Settings.keepAgents(
                    settings, member.database().release(), nacos.version().text());
            String saved = environment.getOrDefault(ProcessSettings.VARIABLE, "");
            Nacos3Settings.convert(
                    settings,
                    derived.carried().properties(),
                    saved.isEmpty() ? Optional.empty() : AuthSecretSeed.read(Path.of(saved)));
            if (inHome.isPresent()) {
                overrides =
                        Nacos3Settings.overrideInherited(settings, member.database().properties());
            }
        }
        SettingNames.of(nacos.version()).addReferences(settings);
        Properties properties = new Properties();
        properties.putAll(settings);
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        properties.store(text, "Written by catamaran upgrade home");
        if (!Files.exists(original)) {
            DurableFiles.replace(original, Files.readAllBytes(file));
        }
        PrivateFile.replace(
                file,
                inHome.isPresent()
                        ? edited(inHome.get(), member.database().properties(), derived, settings)
                        : text.toByteArray());

        if (inHome.isPresent()) {
            // release-files.sh moves these out of the home
            Files.write(
                    folder.resolve("replaced-plugins"), Plugins.replacedIn(inHome.get(), folder));
        }
        Path script = folder.resolve("bin/startup.sh");
        boolean takesMemory =
                Files.isRegularFile(script)
                        && Files.readString(script, ISO_8859_1).contains("CUSTOM_NACOS_MEMORY");
        Optional<ProcessSettings> process = member.database().process();
        JvmSettings jvm =
                JvmSettings.of(process, derived.carried(), JvmSettings.installedLocales());
        if (process.filter(JvmSettings::losesFunctionMode).isPresent()) {
            // a unit passes -f to the next start script too, and only this variable beats that
            jvm.variables().put("_JAVA_OPTIONS", "-D" + DatabaseSettings.FUNCTION_MODE + "=");
        }
        if (!overrides.isEmpty()) {
            jvm.variables()
                    .put(RunningServer.INLINE, JsonMapper.shared().writeValueAsString(overrides));
        }
        String variables =
                jvm.forStartScript(
                        takesMemory,
                        process.map(old -> old.command().heapMb()).orElse(0),
                        InheritedEnvironment.read(member.folder(), environment)
                                .map(inherited -> inherited.command().flags())
                                .orElse(List.of()));
        DurableFiles.replace(folder.resolve("conf/catamaran.env"), variables.getBytes(UTF_8));
        return notes;
    }

    /**
     * Has a single server read its rate limits from another folder, so that block-old-releases.sh
     * can make a start without these settings fail.
     */
    static void moveRules(Map<String, String> settings) {
        settings.putIfAbsent(
                "nacos.plugin.control.rule.local.basedir", "${nacos.home}/data/upgraded-rules");
    }

    private static byte[] edited(
            Path home, NacosProperties old, CompanionSettings derived, Map<String, String> wanted)
            throws IOException {
        return new InPlaceSettingsEditor(old, InheritedEnvironment.startScripts(home))
                .edit(
                        Files.readAllBytes(home.resolve("conf/application.properties")),
                        wanted,
                        new ChangeReasons(derived.carried().fates())::of);
    }
}
