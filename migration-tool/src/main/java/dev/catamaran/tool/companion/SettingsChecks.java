package dev.catamaran.tool.companion;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.schema.DatabaseSettings;
import dev.catamaran.tool.schema.SchemaException;
import dev.catamaran.tool.security.SecurityProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Finds early what would stop an upgrade later, beyond the refusals of {@link CompanionSettings}.
 */
final class SettingsChecks {

    private static final String AUTH = "nacos.core.auth.";

    /** The start of the token secret that the archives of Nacos 1.x ship. */
    private static final String STOCK_SECRET = "SecretKey0123456789";

    private SettingsChecks() {}

    /** The settings for which {@code serve} refuses to start. */
    static List<Finding> ofMember(
            NacosProperties settings, Optional<Member> address, boolean direct) {
        List<Finding> findings = new ArrayList<>();
        String port = settings.get("server.port").orElse(Integer.toString(Member.DEFAULT_PORT));
        if (address.isPresent() && !port.equals(Integer.toString(address.get().port()))) {
            findings.add(
                    new Finding(
                            "address",
                            "server.port is %s, but the node's address is %s"
                                    .formatted(port, address.get()),
                            "Name the home and the process of the server at that address."));
        }
        List<String> tls = new ArrayList<>(settings.tlsSwitches());
        // a gRPC port with TLS also accepts plain connections, unless compatibility is off
        for (String prefix :
                List.of("nacos.remote.server.rpc.tls.", "nacos.remote.peer.rpc.tls.")) {
            if (settings.get(prefix + "compatibility").orElse("").equalsIgnoreCase("false")) {
                Stream.of(prefix + "enableTls").filter(settings::isOn).forEach(tls::add);
            } else if (direct) {
                tls.remove(prefix + "enable");
            }
        }
        for (String key : tls) {
            findings.add(
                    new Finding(
                            "tls",
                            key
                                    + " asks for TLS, which neither a member nor the driver speaks"
                                    + " on these ports",
                            "End TLS in a proxy and set it to false on all servers, or move to a"
                                    + " new cluster with 'catamaran migrate'."));
        }
        if (!settings.get(CompanionSettings.IDENTITY_VALUE).orElse("").matches("[ -~]*")) {
            findings.add(
                    new Finding(
                            "server-identity",
                            CompanionSettings.IDENTITY_VALUE + " has characters beyond ASCII",
                            "Choose another value on all servers."));
        }
        String path =
                settings.get(
                                CompanionSettings.CONTEXT_PATH,
                                "server.servlet.context-path",
                                "server.contextPath")
                        .orElse("");
        if (!path.matches("(/[\\w-][\\w.-]*)*/?")) {
            findings.add(
                    new Finding(
                            "context-path",
                            CompanionSettings.CONTEXT_PATH + " is no path",
                            "Write it like /nacos, or / for the root."));
        }
        return findings;
    }

    /** What makes the reading of a process incomplete or stale. */
    static List<Finding> ofProcess(
            ProcessSettings process, boolean logins, Optional<Member> address) {
        NacosProperties settings = process.properties();
        List<Finding> findings = new ArrayList<>();

        Stream.concat(
                        settings
                                .get("spring.application.json")
                                .map(json -> "SPRING_APPLICATION_JSON")
                                .stream(),
                        process.command().flags().stream().filter(flag -> flag.startsWith("@")))
                .map(
                        source ->
                                new Finding(
                                        "unreadable-setting",
                                        "the server takes settings from %s, which is not read"
                                                .formatted(source),
                                        "Move them into conf/application.properties, and restart"
                                                + " the server without it."))
                .forEach(findings::add);
        for (ProcessSettings.SettingsFile file : process.files()) {
            if (logins
                    && file.changed()
                    && mayHoldOtherCredentials(
                            DatabaseSettings.of(process), file.name(), address)) {
                findings.add(
                        new Finding(
                                "changed-settings",
                                file.name()
                                        + " was changed after the server started, which does not"
                                        + " confirm the token secret or the identity in it",
                                "Put back the values that the server uses, or restart the"
                                        + " server."));
            }
        }
        return findings;
    }

    /**
     * Whether the running server relies on a secret or an identity from this file, and does not
     * take the value that the file has now.
     */
    private static boolean mayHoldOtherCredentials(
            DatabaseSettings server, String file, Optional<Member> address) {
        NacosProperties settings = server.properties();
        String agent = AUTH + "enable.userAgentAuthWhite";
        boolean trustsAgent = settings.get(agent).isEmpty() || settings.isOn(agent);
        boolean stock =
                settings.get(CompanionSettings.OLD_SECRET).orElse("").startsWith(STOCK_SECRET);
        Optional<String> source = Optional.of(file);
        CompanionSettings written = new CompanionSettings(server, file);
        String path = written.value(CompanionSettings.CONTEXT_PATH).replaceFirst("/$", "");
        BiPredicate<String, String> takes =
                (header, value) ->
                        !header.isEmpty()
                                && address.filter(
                                                node ->
                                                        SecurityProbe.takes(
                                                                new ServerAddress(
                                                                        "http://" + node, path),
                                                                server.release(),
                                                                header,
                                                                value))
                                        .isPresent();
        boolean holdsSecret =
                !stock
                        && server.reads(CompanionSettings.OLD_SECRET)
                        && settings.source(CompanionSettings.OLD_SECRET).equals(source);
        boolean holdsIdentity =
                !trustsAgent && settings.source(CompanionSettings.IDENTITY_VALUE).equals(source);
        return (holdsSecret
                        && (written.tokenKey().length == 0
                                || !takes.test(
                                        "Authorization", SecurityProbe.bearer(written.tokenKey()))))
                || (holdsIdentity
                        && !takes.test(
                                written.value(CompanionSettings.IDENTITY_KEY),
                                written.value(CompanionSettings.IDENTITY_VALUE)));
    }

    /**
     * Without an auth system, 1.x asks for a login outside the ignored URLs even with logins off.
     */
    static Optional<Setting> legacyConsoleLogin(NacosProperties settings, boolean logins) {
        String key = AUTH + "system.type";
        return logins || settings.get(key).isPresent()
                ? Optional.empty()
                : Optional.of(
                        Setting.lost(
                                key,
                                settings.source(key).orElse("not set"),
                                "it becomes nacos, so routes outside nacos.security.ignore.urls no"
                                        + " longer ask for a login"));
    }

    /** What the node itself lacks. */
    static List<Finding> ofNode(Path home, DatabaseSettings read, Optional<Path> nacos)
            throws IOException {
        List<Finding> findings = new ArrayList<>();
        Path members = home.resolve("conf/cluster.conf");
        if (!read.standalone() && !Files.isRegularFile(members)) {
            findings.add(
                    new Finding(
                            "member-list",
                            members + " is missing, and Nacos 2.x is given a copy of it",
                            "Write the member list into it."));
        }
        if (JvmSettings.utf8Locale(Map.of(), JvmSettings.installedLocales()).isEmpty()) {
            findings.add(
                    new Finding(
                            "locale",
                            "no UTF-8 locale is installed, so data ids beyond ASCII would fail",
                            "Install one: localedef -i en_US -f UTF-8 en_US.UTF-8"));
        }
        try {
            if (nacos.isPresent()) {
                Distribution.read(nacos.get(), read.direct());
            }
        } catch (Refusal | SchemaException refusal) {
            String[] sentences = String.valueOf(refusal.getMessage()).split("\\. (?=[A-Z])", 2);
            findings.add(
                    new Finding(
                            "distribution",
                            sentences[0],
                            sentences.length == 2 ? sentences[1] : "Unpack it again."));
        }
        return findings;
    }
}
