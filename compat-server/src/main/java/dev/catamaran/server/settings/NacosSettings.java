package dev.catamaran.server.settings;

import dev.catamaran.registry.settings.LoginHints;
import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.server.auth.AuthSettings;
import dev.catamaran.server.auth.TokenVerifier;
import dev.catamaran.server.member.MemberListText;
import dev.catamaran.server.relay.RelaySettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The settings of a Nacos home as a member takes them: obeyed, refused, or named as ignored. */
final class NacosSettings {

    private static final Logger LOG = LoggerFactory.getLogger(NacosSettings.class);

    private static final String AUTH = "nacos.core.auth.";
    private static final String AUTH_ENABLED = AUTH + "enabled";
    private static final String AGENT_TRUSTED = AUTH + "enable.userAgentAuthWhite";
    private static final String PROMETHEUS_TARGETS = "nacos.prometheus.metrics.enabled";
    private static final List<String> SECRETS =
            List.of(AUTH + "plugin.nacos.token.secret.key", AUTH + "default.token.secret.key");
    private static final List<String> CONTEXT_PATHS =
            List.of(
                    "server.servlet.contextPath",
                    "server.servlet.context-path",
                    "server.contextPath");

    /** A member obeys the keys with these beginnings, or the upstream does. */
    private static final List<String> OBEYED =
            List.of(
                    "catamaran.",
                    "server.port",
                    "server.servlet.context",
                    "server.contextPath",
                    "nacos.naming.expireInstance",
                    PROMETHEUS_TARGETS,
                    "nacos.member.list",
                    "nacos.core.member.lookup.type",
                    "address.server.",
                    "nacos.server.ip",
                    "nacos.inetutils.ip-address",
                    "nacos.inetutils.prefer-hostname-over-ip",
                    AUTH,
                    "db.",
                    "spring.datasource.",
                    "spring.sql.",
                    "nacos.config.");

    private final NacosProperties properties;
    private final Map<String, String> environment;
    private final List<String> problems;
    private final boolean ofNacos1;

    /**
     * The settings of a home.
     *
     * @param ofNacos1 whether they were read from a running Nacos 1.x
     * @param problems takes whatever must stop the start
     */
    NacosSettings(
            NacosProperties properties,
            Map<String, String> environment,
            boolean ofNacos1,
            List<String> problems) {
        this.ofNacos1 = ofNacos1;
        this.properties = properties;
        this.environment = environment;
        this.problems = problems;
    }

    private Optional<String> get(String... keys) {
        try {
            return properties.get(keys);
        } catch (NacosProperties.UnresolvedException unresolved) {
            problems.add(unresolved.getMessage());
            return Optional.empty();
        }
    }

    private boolean isOn(String key) {
        return get(key).isPresent() && properties.isOn(key);
    }

    /** This server's own address; empty if the settings name neither host nor port. */
    Optional<SettingSources.Raw> address() {
        Optional<String> host =
                get("nacos.server.ip", "nacos.inetutils.ip-address").or(this::preferredHostName);
        Optional<String> port = get("server.port");
        return host.isEmpty() && port.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new SettingSources.Raw(
                                host.map(ip -> ip.matches("[^\\[]*:.*:.*") ? "[" + ip + "]" : ip)
                                                .orElse("127.0.0.1")
                                        + ":"
                                        + port.orElse("8848"),
                                host.isEmpty()
                                        ? "server.port of the Nacos home"
                                        : "own address and server.port of the Nacos home"));
    }

    private Optional<String> preferredHostName() {
        if (!isOn("nacos.inetutils.prefer-hostname-over-ip")
                && !isOn("nacos.preferHostnameOverIp")
                && !"hostname".equals(environment.get("PREFER_HOST_MODE"))) {
            return Optional.empty();
        }
        try {
            return Optional.of(InetAddress.getLocalHost().getCanonicalHostName());
        } catch (UnknownHostException unknown) {
            problems.add(
                    "the Nacos home prefers this machine's host name, which has no address; give"
                            + " --address");
            return Optional.empty();
        }
    }

    /**
     * The member list as Nacos is told it: by an address server, or written out (spec: jraft-groups
     * 6.1). Without a named address server there is none; Nacos would ask its makers'.
     *
     * @param hasFile whether there is a {@code cluster.conf}, which is stronger than a written list
     */
    Optional<SettingSources.Raw> members(boolean hasFile, String ownPort) {
        if (get("nacos.core.member.lookup.type").equals(Optional.of("address-server"))) {
            Optional<String> host = get("address.server.domain");
            if (host.isPresent()) {
                String url =
                        "http://"
                                + host.get()
                                + ":"
                                + get("address.server.port").orElse("8080")
                                + get("address.server.url").orElse("/nacos/serverlist");
                return Optional.of(new SettingSources.Raw(url, "address.server.domain"));
            }
        }
        if (hasFile || "standalone".equals(environment.get("MODE"))) {
            return Optional.empty();
        }
        return get("NACOS_SERVERS", "nacos.member.list")
                .map(
                        list ->
                                Arrays.stream(list.split("[,\\s]+", -1))
                                        .filter(member -> !member.isEmpty())
                                        .map(member -> MemberListText.withPort(member, ownPort))
                                        .collect(Collectors.joining(",")))
                .map(
                        list ->
                                new SettingSources.Raw(
                                        list,
                                        environment.containsKey("NACOS_SERVERS")
                                                ? "NACOS_SERVERS"
                                                : "nacos.member.list"));
    }

    Optional<ServerSettings.Identity> identity() {
        Optional<String> value = get(AUTH + "server.identity.value");
        return get(AUTH + "server.identity.key")
                .flatMap(key -> value.map(secret -> new ServerSettings.Identity(key, secret)));
    }

    /** Whether an instance without heartbeats is removed, or only marked unhealthy. */
    boolean expiresInstances() {
        String key = "nacos.naming.expireInstance";
        return get(key).isEmpty() || isOn(key);
    }

    boolean listsPrometheusTargets() {
        return get(PROMETHEUS_TARGETS).filter("true"::equalsIgnoreCase).isPresent();
    }

    /** Empty for the root. */
    String contextPath() {
        List<String> paths =
                CONTEXT_PATHS.stream()
                        .filter(key -> !ofNacos1 || key.contains(".servlet."))
                        .sorted(Comparator.comparing(key -> !properties.isOverridden(key)))
                        .toList();
        boolean named = paths.stream().anyMatch(properties.keys()::contains);
        String path =
                get(paths.toArray(String[]::new))
                        .orElse(named ? "" : RelaySettings.DEFAULT_CONTEXT_PATH)
                        .replaceFirst("/$", "");
        if (!path.matches("(/[\\w-][\\w.-]*)*")) {
            problems.add(
                    "server.servlet.contextPath = '"
                            + path
                            + "' is no path; write it like /nacos, or / for the root");
            return RelaySettings.DEFAULT_CONTEXT_PATH;
        }
        return path;
    }

    /**
     * Says whether logins are on, and refuses a switch that is unreadable or that Nacos's start
     * script overrides.
     *
     * @param home where that script is; empty if the settings are those of the running process
     */
    void checkLogins(Optional<Path> home) {
        try {
            LOG.info("logins: {}", LoginHints.word(properties.logins()));
            if (home.isEmpty()) {
                return;
            }
            Map<String, byte[]> heads = new HashMap<>();
            for (String name : LoginHints.FILES) {
                Path file = home.get().resolve(name);
                if (Files.isRegularFile(file) && Files.isReadable(file)) {
                    try (InputStream in = Files.newInputStream(file)) {
                        heads.put(name, in.readNBytes(LoginHints.HEAD_BYTES));
                    }
                }
            }
            LoginHints.conflict(properties, heads, environment)
                    .ifPresent(
                            conflict -> {
                                if (conflict.refuses()) {
                                    problems.add(conflict.message());
                                } else {
                                    LOG.warn("{}", conflict.message());
                                }
                            });
        } catch (NacosProperties.UnresolvedException | IOException unreadable) {
            problems.add(unreadable.getMessage());
        }
    }

    /**
     * The login that the home asks for.
     *
     * @param hasUpstream whether any Nacos server can be asked for the roles
     */
    AuthSettings auth(boolean hasIdentity, boolean hasUpstream, Optional<String> adminToken) {
        if (!isOn(AUTH_ENABLED)) {
            return new AuthSettings(false, List.of(), false, adminToken);
        }
        String on = "logins are on (" + AUTH_ENABLED + "), but ";
        String type = get(AUTH + "system.type").orElse("nacos");
        if (!type.matches("(?i)nacos|ldap")) {
            problems.add(
                    on
                            + "a member cannot check the credentials of the plugin '"
                            + type
                            + "' ("
                            + AUTH
                            + "system.type); use nacos or ldap, or move to a new cluster with"
                            + " 'catamaran migrate'");
        }
        List<String> secrets =
                SECRETS.stream()
                        // Nacos 1.x ignores the later key, so tokens signed with it must stay
                        // invalid
                        .filter(key -> !ofNacos1 || key.contains(".default."))
                        .map(this::get)
                        .flatMap(Optional::stream)
                        .filter(TokenVerifier::isUsable)
                        .distinct()
                        .toList();
        if (secrets.isEmpty()) {
            problems.add(
                    on
                            + "no token secret of at least 32 bytes is set; set "
                            + SECRETS.get(0)
                            + " in conf/application.properties to the secret of the Nacos servers");
        }
        // Nacos up to 1.4.0 has neither the switch nor an identity, and always trusts the agent.
        boolean trustsAgent = get(AGENT_TRUSTED).isPresent() ? isOn(AGENT_TRUSTED) : !hasIdentity;
        if (!hasIdentity && !trustsAgent) {
            problems.add(
                    on
                            + "servers have no way to know each other; set "
                            + AUTH
                            + "server.identity.key and .value as on the Nacos servers");
        }
        if (!hasUpstream) {
            problems.add(
                    on
                            + "this member is alone and has no Nacos server to ask for users and"
                            + " roles; start one with 'catamaran companion' and set "
                            + SettingKey.CONFIG_UPSTREAM.key());
        }
        boolean uncached =
                get(AUTH + "caching.enabled").filter("false"::equalsIgnoreCase).isPresent();
        return new AuthSettings(true, secrets, trustsAgent, adminToken, uncached, false);
    }

    /** Serving plain text where TLS was asked for would send passwords in the open. */
    void refuseTls() {
        try {
            for (String key : properties.tlsSwitches()) {
                problems.add(
                        ("the Nacos home asks for TLS (%s), which a member does not speak on its"
                             + " HTTP and gRPC ports; end TLS in a proxy and set %s=false on all"
                             + " servers, or move to a new cluster with 'catamaran migrate'")
                                .formatted(key, key));
            }
        } catch (NacosProperties.UnresolvedException unresolved) {
            problems.add(unresolved.getMessage());
        }
    }

    /** The keys of the home's files that have no effect on a member. */
    List<String> ignoredKeys() {
        return properties.fileKeys().stream()
                .filter(key -> OBEYED.stream().noneMatch(key::startsWith))
                .toList();
    }
}
