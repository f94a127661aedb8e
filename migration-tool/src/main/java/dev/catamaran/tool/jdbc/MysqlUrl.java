package dev.catamaran.tool.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.catamaran.registry.settings.SavedText;
import java.net.URLDecoder;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/**
 * A JDBC URL of MySQL or MariaDB. People write these for Connector/J, and the tool ships the
 * MariaDB driver, which names some options differently and has other defaults. This class opens
 * connections as Connector/J would: with TLS where the server offers it, and without local infile.
 */
public final class MysqlUrl {

    private static final Pattern URL =
            Pattern.compile(
                    "jdbc:(mysql|mariadb):([\\w-]+:)?//([^/?@;\\s]+/[^/?;]+)(?:\\?(.*))?",
                    Pattern.CASE_INSENSITIVE);

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(30);

    /** Connector/J's name of an option, and the MariaDB driver's. */
    private static final Map<String, String> RENAMED =
            Map.of(
                    "trustCertificateKeyStoreUrl", "trustStore",
                    "trustCertificateKeyStorePassword", "trustStorePassword",
                    "trustCertificateKeyStoreType", "trustStoreType",
                    "clientCertificateKeyStoreUrl", "keyStore",
                    "clientCertificateKeyStorePassword", "keyStorePassword",
                    "clientCertificateKeyStoreType", "keyStoreType",
                    "enabledTLSProtocols", "enabledSslProtocols",
                    "tlsVersions", "enabledSslProtocols");

    /** Options that {@link #sslModes} replaces, or that would change what statements mean. */
    private static final List<String> DROPPED =
            List.of(
                    "sslMode",
                    "useSSL",
                    "trustServerCertificate",
                    "disableSslHostnameVerification",
                    "useAffectedRows",
                    "autocommit",
                    "connectionTimeZone",
                    "forceConnectionTimeZoneToSession",
                    "allowLoadLocalInfile");

    private final String prefix;
    private final String place;
    private final List<String> sslModes;
    private final Map<String, String> options;

    private MysqlUrl(
            String prefix, String place, List<String> sslModes, Map<String, String> options) {
        this.prefix = prefix;
        this.place = place;
        this.sslModes = sslModes;
        this.options = options;
    }

    /**
     * Reads {@code jdbc:mysql://…} or {@code jdbc:mariadb://…}.
     *
     * @throws IllegalArgumentException if it is neither; the message never shows the URL, which may
     *     hold a password
     */
    public static MysqlUrl parse(String url) {
        Matcher parts = URL.matcher(SavedText.strip(url));
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "the URL is not understood. Write it as"
                            + " jdbc:mysql://HOST:PORT/DATABASE?OPTIONS");
        }
        boolean connectorJ = parts.group(1).equalsIgnoreCase("mysql");
        Map<String, String> options = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String option : requireNonNullElse(parts.group(4), "").split("&(amp;)?", -1)) {
            String[] pair = option.split("=", 2);
            if (pair.length == 2) {
                options.put(pair[0].strip(), connectorJ ? unescaped(pair[1]) : pair[1]);
            }
        }
        List<String> sslModes = sslModes(options, connectorJ);
        DROPPED.forEach(options::remove);
        RENAMED.forEach(
                (from, to) -> {
                    String value = options.remove(from);
                    if (value != null) {
                        options.put(to, value);
                    }
                });
        options.put("allowLocalInfile", "false");
        options.putIfAbsent("connectTimeout", Long.toString(CONNECT_TIMEOUT.toMillis()));
        // without a failover mode the driver takes the first host that answers
        String mode = connectorJ ? "" : requireNonNullElse(parts.group(2), "");
        return new MysqlUrl("jdbc:mariadb:" + mode + "//", parts.group(3), sslModes, options);
    }

    private static String unescaped(String value) {
        try {
            return URLDecoder.decode(value.strip().replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException barePercentSign) {
            return value.strip();
        }
    }

    private static List<String> sslModes(Map<String, String> options, boolean connectorJ) {
        String mode = options.getOrDefault("sslMode", legacySslMode(options, connectorJ));
        return switch (mode.toUpperCase(Locale.ROOT).replace('-', '_')) {
            case "DISABLED", "DISABLE", "FALSE", "0" -> List.of("disable");
            case "PREFERRED" -> List.of("trust", "disable");
            case "REQUIRED", "TRUST" -> List.of("trust");
            case "VERIFY_CA" -> List.of("verify-ca");
            case "VERIFY_IDENTITY", "VERIFY_FULL", "TRUE", "1" -> List.of("verify-full");
            default ->
                    throw new IllegalArgumentException(
                            "the URL's sslMode is not understood. Write DISABLED, PREFERRED,"
                                    + " REQUIRED, VERIFY_CA or VERIFY_IDENTITY");
        };
    }

    /** What the options from before {@code sslMode} mean to the driver that the URL is for. */
    private static String legacySslMode(Map<String, String> options, boolean connectorJ) {
        if (options.containsKey("useSSL") && !isOn(options, "useSSL")) {
            return "DISABLED";
        }
        if (isOn(options, "useSSL") && (!connectorJ || options.containsKey("serverSslCert"))) {
            if (isOn(options, "trustServerCertificate")) {
                return "REQUIRED";
            }
            return isOn(options, "disableSslHostnameVerification") ? "VERIFY_CA" : "VERIFY_FULL";
        }
        if (isOn(options, "verifyServerCertificate")) {
            return "VERIFY_CA";
        }
        return isOn(options, "requireSSL") ? "REQUIRED" : "PREFERRED";
    }

    private static boolean isOn(Map<String, String> options, String option) {
        return options.getOrDefault(option, "").matches("(?i)true|yes|1");
    }

    /** Hosts and database, without any option: safe to show. */
    public String place() {
        return place;
    }

    /** The MariaDB driver's TLS modes, in the order in which they are tried. */
    public List<String> sslModes() {
        return sslModes;
    }

    /** The same with one option of the MariaDB driver set, whatever the URL says. */
    public MysqlUrl with(String option, String value) {
        Map<String, String> changed = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        changed.putAll(options);
        changed.put(option, value);
        return new MysqlUrl(prefix, place, sslModes, changed);
    }

    /**
     * The same with the tool's own timeouts. Use it for a URL from a Nacos server's settings, whose
     * timeouts of a few seconds suit that server's short statements only.
     *
     * @param socketTimeout the longest wait for an answer; zero waits without end
     */
    public MysqlUrl withTimeout(Duration socketTimeout) {
        return with("connectTimeout", Long.toString(CONNECT_TIMEOUT.toMillis()))
                .with("socketTimeout", Long.toString(socketTimeout.toMillis()));
    }

    /** Whether the URL sets a socket timeout. If not, it is 30 seconds. */
    public boolean hasTimeout() {
        return options.containsKey("socketTimeout");
    }

    /**
     * Connects. An empty user or password is taken from the URL's options, if they have one.
     *
     * @throws SQLException if that fails; {@link #advice} says what to check
     */
    public Connection open(String user, String password) throws SQLException {
        try {
            return open(user, password, sslModes.get(0));
        } catch (SQLException e) {
            if (sslModes.size() > 1 && isTlsFailure(e)) {
                return open(user, password, sslModes.get(1));
            }
            throw e;
        }
    }

    private Connection open(String user, String password, String sslMode) throws SQLException {
        MysqlUrl url = (hasTimeout() ? this : withDefaultTimeout()).with("sslMode", sslMode);
        url = user.isEmpty() ? url : url.with("user", user);
        url = password.isEmpty() ? url : url.with("password", password);
        Properties properties = new Properties();
        properties.putAll(url.options);
        return DriverManager.getConnection(prefix + place, properties);
    }

    private MysqlUrl withDefaultTimeout() {
        return with("socketTimeout", Long.toString(SOCKET_TIMEOUT.toMillis()));
    }

    private static boolean isTlsFailure(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SSLException
                    || String.valueOf(cause.getMessage()).contains("ssl not enabled")) {
                return true;
            }
        }
        return false;
    }

    /**
     * What to do about a failure of {@link #open}, as a sentence without its full stop.
     *
     * @param login where user and password come from, as in "--db-user and its password"
     */
    public static String advice(SQLException failure, String login) {
        String message = String.valueOf(failure.getMessage());
        if (message.contains("RSA public key")) {
            return "MySQL 8's default login needs TLS or the server's key: remove useSSL=false or"
                    + " sslMode=DISABLED from the URL, or add allowPublicKeyRetrieval=true";
        }
        if (message.contains("insecure transport")) {
            return "The server demands TLS: remove useSSL=false or sslMode=DISABLED from the URL";
        }
        if (isTlsFailure(failure) || message.matches("(?is).*(certificate|SSL hostname).*")) {
            return "Check that the server offers TLS as the URL demands, and that"
                    + " trustCertificateKeyStoreUrl or serverSslCert names its CA";
        }
        return switch (requireNonNullElse(failure.getSQLState(), "")) {
            case "28000" -> "Check " + login;
            case "42000" -> "Check that the database exists and that the user has rights on it";
            default -> "Check that the database runs and admits this machine, and " + login;
        };
    }

    @Override
    public String toString() {
        return place;
    }
}
