package dev.catamaran.server.naming;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamConstraintsException;

/**
 * Parameters of a call by their names in 1.x, from query, form or message alike (spec: legacy-raft
 * 8). Throws {@link BadRequest} with the real servers' texts.
 */
public final class Params {

    /** Twice what Nacos 2.x allows for a name. Subscriptions keep these texts in memory. */
    private static final int MAX_NAME = 1_024;

    private static final Set<String> TRUE = Set.of("true", "on", "yes", "t", "y");

    /** The value under a name; null if there is none. */
    @FunctionalInterface
    public interface Values {
        @Nullable String get(String name);
    }

    private final Values values;
    private final Optional<String> agent;

    public Params(HttpServletRequest request) {
        this(
                request::getParameter,
                Optional.ofNullable(request.getHeader("User-Agent"))
                        .filter(text -> !text.isEmpty())
                        .or(() -> Optional.ofNullable(request.getHeader("Client-Version"))));
    }

    /**
     * Parameters from elsewhere.
     *
     * @param agent what the caller says it is
     */
    public Params(Values values, Optional<String> agent) {
        this.values = requireNonNull(values, "values is null");
        this.agent = requireNonNull(agent, "agent is null");
    }

    /** The value of the first of these names that has one. */
    public Optional<String> find(String... names) {
        for (String name : names) {
            String value = values.get(name);
            if (value != null && !value.isBlank()) {
                return Optional.of(value.trim());
            }
        }
        return Optional.empty();
    }

    public String text(String name, String fallback) {
        return find(name).orElse(fallback);
    }

    public String required(String name) {
        return find(name)
                .orElseThrow(
                        () ->
                                BadRequest.illegal(
                                        ErrorCode.PARAMETER_MISSING,
                                        "Param '" + name + "' is required."));
    }

    public int requiredInt(String name) {
        String text = required(name);
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw notANumber(name, text);
        }
    }

    public int whole(String name, int fallback) {
        return find(name).isPresent() ? requiredInt(name) : fallback;
    }

    /** A flag that has no default. */
    public Optional<Boolean> findFlag(String... names) {
        return find(names).map(text -> flag(false, names));
    }

    /** The same parameters, where {@code name} is read from {@code alias} instead. */
    public Params renamed(String alias, String name) {
        return new Params(asked -> values.get(asked.equals(name) ? alias : asked), agent);
    }

    public int port(String name) {
        int port = requiredInt(name);
        if (port < 0 || port > 65_535) {
            throw BadRequest.illegal("port out of range 0-65535: " + port + " (" + name + ")");
        }
        return port;
    }

    public double number(String name, double fallback) {
        Optional<String> text = find(name);
        if (text.isEmpty()) {
            return fallback;
        }
        try {
            double number = Double.parseDouble(text.get());
            if (Double.isFinite(number)) {
                return number;
            }
        } catch (NumberFormatException e) {
            // told below
        }
        throw notANumber(name, text.get());
    }

    private static BadRequest notANumber(String name, String text) {
        return BadRequest.illegal("For input string: \"" + text + "\" in Param '" + name + "'");
    }

    public boolean flag(boolean fallback, String... names) {
        return find(names)
                .map(text -> TRUE.contains(text.toLowerCase(Locale.ROOT)))
                .orElse(fallback);
    }

    /** The service a call is about, wherever its group is named. Writes check the name further. */
    public ServiceKey service() {
        return service(namespace(), text("groupName", ""), required("serviceName"));
    }

    /** The service that a client names in any protocol. */
    public static ServiceKey service(String namespace, String group, String name) {
        ServiceKey key =
                ServiceKey.of(
                        bounded("namespaceId", namespace),
                        bounded("groupName", group),
                        bounded("serviceName", name));
        if (key.name().isBlank()) {
            throw BadRequest.illegal("Param 'serviceName' is illegal, serviceName is blank");
        }
        return key;
    }

    /** A name or a list of names, unless it is longer than any real one. */
    public static String bounded(String field, String text) {
        if (text.length() > MAX_NAME) {
            throw BadRequest.illegal(
                    "Param '" + field + "' has more than " + MAX_NAME + " characters");
        }
        return text;
    }

    public String namespace() {
        return text("namespaceId", ServiceKey.DEFAULT_NAMESPACE);
    }

    /** The instance a call is about. */
    public InstanceKey instanceKey() {
        return InstanceRules.key(
                service(),
                required("ip"),
                requiredInt("port"),
                find("clusterName", "cluster").orElse(""));
    }

    /** The instance that a registration describes. */
    public InstanceRecord instance(boolean ephemeral) {
        return InstanceRules.checked(
                new InstanceRecord(
                        instanceKey(),
                        number("weight", 1),
                        flag(true, "enabled", "enable"),
                        flag(true, "healthy"),
                        ephemeral,
                        metadata(),
                        "",
                        LegacyExtras.NONE));
    }

    /** What the caller says it is; empty text if it says nothing. */
    public String agent() {
        return agent.orElse("");
    }

    /** Labels, as a JSON object or as {@code k=v,k=v}. */
    public SortedMap<String, String> metadata() {
        // the Go SDK 1.x sends "null" for none
        Optional<String> text = find("metadata").filter(value -> !value.equals("null"));
        return text.isEmpty() ? new TreeMap<>() : labels(text.get());
    }

    /** The keys of {@link #metadata}, and those whose value is null. */
    public Set<String> metadataKeys() {
        Set<String> keys = new TreeSet<>(metadata().keySet());
        find("metadata")
                .filter(text -> text.startsWith("{"))
                .ifPresent(text -> keys.addAll(Forms.object(text, "metadata").propertyNames()));
        return keys;
    }

    private static SortedMap<String, String> labels(String text) {
        SortedMap<String, String> labels = new TreeMap<>();
        if (text.startsWith("{")) {
            try {
                return Forms.readLabels(Forms.JSON.readTree(text));
            } catch (StreamConstraintsException e) {
                throw Forms.tooLarge("metadata");
            } catch (JacksonException e) {
                throw BadRequest.illegal(
                        ErrorCode.INSTANCE_METADATA_ERROR, "metadata format incorrect: " + text);
            }
        }
        for (String pair : text.split(",", -1)) {
            int at = pair.indexOf('=');
            if (at <= 0) {
                throw BadRequest.illegal(
                        ErrorCode.INSTANCE_METADATA_ERROR, "metadata format incorrect: " + text);
            }
            labels.put(pair.substring(0, at), pair.substring(at + 1));
        }
        return labels;
    }

    public UserAgent userAgent() {
        return new UserAgent(agent());
    }
}
