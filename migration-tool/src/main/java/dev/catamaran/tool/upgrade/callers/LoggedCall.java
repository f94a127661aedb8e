package dev.catamaran.tool.upgrade.callers;

import dev.catamaran.tool.live.nacos.replay.PublicRoutes;
import dev.catamaran.tool.live.nacos.replay.ReadRequest;
import dev.catamaran.tool.upgrade.plan.Client;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A distinct request of one caller in an access log. It holds no secret.
 *
 * @param path the route below the context path
 * @param parameters the decoded URL parameters that name what is read or written, without contents
 * @param userAgent the product and its version; empty if unknown
 * @param lastSeen when any caller with this user agent last sent the request
 * @param count how often those callers sent it, in the part of the log that was read
 */
public record LoggedCall(
        String method,
        String path,
        Map<String, String> parameters,
        int status,
        String address,
        String userAgent,
        Optional<Instant> lastSeen,
        long count) {
    /** The parameter that stands for the token or password in the URL of a script's read. */
    static final String WITH_LOGIN = "withLogin";

    private static final int CALLERS_NAMED = 5;

    /** The namespace as the caller spelled it; empty if the URL names none. */
    public String namespace() {
        return Stream.of("tenant", "namespaceId", "namespace")
                .filter(parameters::containsKey)
                .findFirst()
                .map(parameters::get)
                .orElse("");
    }

    /** The service that the URL names, as {@code namespace##group@@name}. */
    public String service() {
        String name = parameters.getOrDefault("serviceName", "");
        String group = parameters.getOrDefault("groupName", "");
        return (namespace().isEmpty() ? "public" : namespace())
                + "##"
                + (name.contains("@@")
                        ? name
                        : (group.isEmpty() ? "DEFAULT_GROUP" : group) + "@@" + name);
    }

    /** Whether the server did what was asked. An absent config is an ordinary answer. */
    public boolean wasServed() {
        return status < 400 || (status == 404 && path.matches(".*/cs/configs?"));
    }

    /** Such as {@code PUT /path {enabled=false, serviceName=shop} 200 curl/8.1}. */
    public String text() {
        return "%s %s %s %d %s"
                .formatted(method, path, new TreeMap<>(parameters), status, userAgent);
    }

    /** Such as {@code 10.0.0.5 (curl/8.1), last seen 2025-01-02T15:00:00Z}. */
    public static String describeCallers(Collection<LoggedCall> calls) {
        List<String> callers = calls.stream().map(LoggedCall::caller).distinct().sorted().toList();
        int named = Math.min(callers.size(), CALLERS_NAMED);
        return String.join(", ", callers.subList(0, named))
                + (named < callers.size() ? " and " + (callers.size() - named) + " more" : "")
                + calls.stream()
                        .flatMap(call -> call.lastSeen.stream())
                        .max(Comparator.naturalOrder())
                        .map(time -> ", last seen " + time)
                        .orElse("");
    }

    /**
     * Whether the caller may read any field of the answer. The Java SDK reads only those that every
     * release has. In a log without user agents, only a subscription tells an SDK from a script.
     */
    public boolean mayReadAnyField() {
        return userAgent.isEmpty()
                ? !parameters.containsKey(ReadRequest.SUBSCRIBER)
                : !userAgent.startsWith("Nacos-Java-Client");
    }

    /** Whether only an SDK of 1.x sends this. */
    boolean isOfOldSdk() {
        return userAgent.matches("Nacos-\\S+-Client:v?1\\..*") || PublicRoutes.isLongPoll(path);
    }

    /** The config client of the Java SDK 1.x sends the user agent of Java itself. */
    boolean mayBeOfOldConfigClient() {
        return userAgent.startsWith("Java/") && PublicRoutes.isOfOldConfigClient(path);
    }

    public Client client() {
        return Client.of(address, userAgent, false);
    }

    /** This call with a further fact, which patterns can match like a parameter. */
    public LoggedCall with(String name, String value) {
        Map<String, String> more = new TreeMap<>(parameters);
        more.put(name, value);
        return new LoggedCall(method, path, more, status, address, userAgent, lastSeen, count);
    }

    private String caller() {
        return userAgent.isEmpty() ? address : address + " (" + userAgent + ")";
    }
}
