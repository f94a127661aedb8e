package dev.catamaran.tool.bridge.cluster;

import static java.util.stream.Collectors.joining;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.model.config.ConfigKey;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Selects services and configs by patterns of the form {@code NAMESPACE/GROUP/NAME}. */
public final class ServiceFilter {

    private record Rule(String text, Pattern namespace, Pattern group, Pattern name) {

        static Rule parse(String text) {
            List<String> parts = new ArrayList<>(List.of(text.strip().split("/", 3)));
            if (parts.contains("")) {
                throw new IllegalArgumentException(
                        "'%s' has an empty part. Write NAMESPACE/GROUP/NAME, such as 'public/*/order-*'"
                                .formatted(text));
            }
            while (parts.size() < 3) {
                parts.add("*");
            }
            return new Rule(
                    String.join("/", parts),
                    glob(parts.get(0)),
                    glob(parts.get(1)),
                    glob(parts.get(2)));
        }

        private static Pattern glob(String text) {
            return Pattern.compile(
                    Stream.of(text.split("\\*+", -1)).map(Pattern::quote).collect(joining(".*")),
                    Pattern.DOTALL);
        }

        boolean matches(ServiceKey key) {
            return namespace.matcher(key.namespace()).matches()
                    && group.matcher(key.group()).matches()
                    && name.matcher(key.name()).matches();
        }
    }

    private final List<Rule> only;
    private final List<Rule> except;

    /**
     * Selects what matches one of {@code only}, or everything if that is empty, and none of {@code
     * except}.
     *
     * @throws IllegalArgumentException if a pattern is malformed; the message is for the user
     */
    public ServiceFilter(List<String> only, List<String> except) {
        this.only = (only.isEmpty() ? List.of("*") : only).stream().map(Rule::parse).toList();
        this.except = except.stream().map(Rule::parse).toList();
    }

    public boolean includes(ServiceKey key) {
        return !key.equals(BridgeRegistration.SERVICE) && matches(key);
    }

    public boolean includes(ConfigKey key) {
        return matches(asService(key));
    }

    private static ServiceKey asService(ConfigKey key) {
        String namespace =
                key.namespace().isEmpty() ? ServiceKey.DEFAULT_NAMESPACE : key.namespace();
        return new ServiceKey(namespace, key.group(), key.dataId());
    }

    /** The patterns of {@code --only} that match none of these, as a mistyped one does. */
    public List<String> unmatched(List<ServiceKey> services, List<ConfigKey> configs) {
        List<ServiceKey> all =
                Stream.concat(services.stream(), configs.stream().map(ServiceFilter::asService))
                        .toList();
        return only.stream()
                .filter(
                        rule ->
                                !rule.text().equals("*/*/*")
                                        && all.stream().noneMatch(rule::matches))
                .map(Rule::text)
                .toList();
    }

    /** The id that configs have for a namespace: empty for the default one. */
    public static String configNamespace(String id) {
        return id.equals(ServiceKey.DEFAULT_NAMESPACE) ? "" : id;
    }

    private boolean matches(ServiceKey key) {
        return only.stream().anyMatch(rule -> rule.matches(key))
                && except.stream().noneMatch(rule -> rule.matches(key));
    }

    /** Whether anything in this namespace can be selected. */
    public boolean includesNamespace(String id) {
        return only.stream().anyMatch(rule -> rule.namespace().matcher(id).matches())
                && except.stream()
                        .filter(rule -> rule.text().endsWith("/*/*"))
                        .noneMatch(rule -> rule.namespace().matcher(id).matches());
    }

    /** The namespaces that are named without a wildcard; a server need not list them. */
    List<String> namedNamespaces() {
        return only.stream()
                .map(rule -> rule.text().substring(0, rule.text().indexOf('/')))
                .filter(id -> !id.contains("*"))
                .toList();
    }

    /** The same text for filters with the same patterns, in any order. */
    @Override
    public String toString() {
        return only.stream().map(Rule::text).sorted().toList()
                + " except "
                + except.stream().map(Rule::text).sorted().toList();
    }
}
