package dev.catamaran.it.raft;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.IntUnaryOperator;

/**
 * The HTTP calls of a 1.x client for numbered ephemeral instances, which are dealt out to the
 * services in turn. Each call tells whether it got the answer that a client needs.
 */
final class EphemeralRequests {

    private static final String INSTANCE = "/nacos/v1/ns/instance";
    private static final String LABEL = "\"preserved.register.source\":\"SPRING_CLOUD\"";
    private static final String HEALTHY = "\"healthy\":true";

    private final int services;
    private final String metadata;
    private final IntUnaryOperator host;

    private EphemeralRequests(int services, String metadata) {
        this(services, metadata, IntUnaryOperator.identity());
    }

    private EphemeralRequests(int services, String metadata, IntUnaryOperator host) {
        this.host = host;
        this.services = services;
        this.metadata = URLEncoder.encode("{" + metadata + "}", StandardCharsets.UTF_8);
    }

    /** Instances that turn unhealthy after 15 s without a heartbeat. */
    static EphemeralRequests withDefaultTimeouts(int services) {
        return new EphemeralRequests(services, LABEL);
    }

    /**
     * Instances that need no heartbeats, on as many addresses as there are services. Nacos 2.x
     * verifies each address with its peers every 5 s, and two cores bear only some thousands.
     */
    static EphemeralRequests lastingOnSharedAddresses(int services) {
        return new EphemeralRequests(
                services,
                LABEL
                        + ",\"preserved.heart.beat.timeout\":\"900000\""
                        + ",\"preserved.ip.delete.timeout\":\"900000\"",
                instance -> (instance + instance / services) % services);
    }

    String service(int number) {
        return "ephemeral-" + number % services;
    }

    /** The instance's {@code ip:port}. */
    static String address(int instance) {
        return ip(instance) + ":80";
    }

    boolean register(LoadConnection connection, int instance, int weight) {
        return connection.post(
                INSTANCE + identity(instance) + "&weight=" + weight + "&metadata=" + metadata);
    }

    /** Sends a light beat; false also if the server does not know the instance. */
    boolean beat(LoadConnection connection, int instance) {
        return connection
                .send("PUT", INSTANCE + "/beat" + identity(instance))
                .filter(answer -> answer.contains("\"code\":10200"))
                .isPresent();
    }

    /** How many healthy instances the server lists for a service; empty if it gave no list. */
    Optional<Integer> countHealthy(LoadConnection connection, int service) {
        return connection
                .send("GET", INSTANCE + "/list" + serviceParameter(service))
                .map(EphemeralRequests::countHealthy);
    }

    /** Parsing the JSON would take processor time from the servers that are measured. */
    private static int countHealthy(String list) {
        int count = 0;
        for (int at = list.indexOf(HEALTHY); at >= 0; at = list.indexOf(HEALTHY, at + 1)) {
            count++;
        }
        return count;
    }

    private String identity(int instance) {
        return serviceParameter(instance)
                + "&ephemeral=true&clusterName=DEFAULT&port=80&ip="
                + ip(host.applyAsInt(instance));
    }

    private String serviceParameter(int number) {
        return "?serviceName=DEFAULT_GROUP%40%40" + service(number);
    }

    private static String ip(int n) {
        return "127." + (100 + n / 62_500) + "." + n / 250 % 250 + "." + (1 + n % 250);
    }
}
