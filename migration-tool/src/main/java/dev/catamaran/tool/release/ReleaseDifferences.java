package dev.catamaran.tool.release;

import dev.catamaran.judgement.MemberVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** How releases answer the same call, from {@code differences.txt}. */
public final class ReleaseDifferences {
    /** Stands for a Catamaran member where a release is expected. */
    public static final String MEMBER = "member";

    public static final String MISSING = "missing";
    public static final String DEFAULT = "default";
    public static final String SEPARATE = "separate";
    public static final String ROUTE = "route ";

    /** For each probe, the releases at which its answer changes, oldest first. */
    private static final Map<String, Map<String, String>> ROWS = load();

    /**
     * An application's call that may mean the default namespace.
     *
     * @param operation read, write or listen for configs; list or register for instances
     * @param protocol v1 or v2 of the HTTP API, or grpc
     * @param namespace as the caller spells it
     */
    public record Call(String operation, String protocol, String namespace) {
        public static List<Call> all() {
            return ROWS.keySet().stream()
                    .filter(probe -> probe.startsWith("namespace "))
                    .map(probe -> probe.replace("'", "").split(" ", -1))
                    .map(words -> new Call(words[1], words[2], words[3]))
                    .toList();
        }

        /** {@link #DEFAULT}, {@link #SEPARATE} or {@link #MISSING}. */
        public String reaches(String release) {
            return answer(probe("namespace"), release);
        }

        /** Whether a permission whose resource begins with this namespace allows the call. */
        public boolean isAllowedBy(String prefix, String release) {
            return List.of(answer(probe("permission"), release).split(","))
                    .contains(prefix + ":*:*");
        }

        public boolean isNaming() {
            return operation.equals("list") || operation.equals("register");
        }

        public boolean isWrite() {
            return operation.equals("write") || operation.equals("register");
        }

        private String probe(String kind) {
            return "%s %s %s '%s'".formatted(kind, operation, protocol, namespace);
        }

        @Override
        public String toString() {
            return "%s %s over %s"
                    .formatted(
                            operation.replace("listen", "listen to"),
                            isNaming() ? "instances" : "configs",
                            protocol.equals("grpc") ? "gRPC" : "HTTP");
        }
    }

    private ReleaseDifferences() {}

    public static List<String> probes() {
        return List.copyOf(ROWS.keySet());
    }

    /** The answer of a release or of {@link #MEMBER}; {@link #MISSING} for an unlisted probe. */
    public static String answer(String probe, String release) {
        Map<String, String> row = ROWS.getOrDefault(probe, Map.of());
        if (release.equals(MEMBER)) {
            return row.getOrDefault(MEMBER, MISSING);
        }
        MemberVersion version = NacosReleases.version(release);
        String answer = MISSING;
        for (Map.Entry<String, String> change : row.entrySet()) {
            if (!change.getKey().equals(MEMBER)
                    && version.compareTo(NacosReleases.version(change.getKey())) >= 0) {
                answer = change.getValue();
            }
        }
        return answer;
    }

    /** Whether the first release serves the probe, and the second does not. */
    public static boolean isRemoved(String probe, String from, String to) {
        return !answer(probe, from).equals(MISSING) && answer(probe, to).equals(MISSING);
    }

    /** What an operator should make sure of before this upgrade, as far as the releases tell. */
    public static List<String> preconditions(String from, String to) {
        List<String> texts = new ArrayList<>();
        List<String> removed =
                probes().stream()
                        .filter(probe -> probe.startsWith(ROUTE) && isRemoved(probe, from, to))
                        .map(probe -> probe.split("[ ?]", -1)[2])
                        .map(
                                path ->
                                        path.contains("/auth/")
                                                ? path + " without the parameter search"
                                                : path)
                        .distinct()
                        .toList();
        if (!removed.isEmpty()) {
            texts.add(
                    "nothing calls the routes that %s no longer serves: %s"
                            .formatted(to, String.join(", ", removed)));
        }
        List<Call> calls =
                Call.all().stream()
                        .filter(
                                call ->
                                        call.namespace.equals("public")
                                                && !call.reaches(from).equals(MISSING))
                        .toList();
        List<String> moved =
                calls.stream()
                        .filter(call -> !call.reaches(from).equals(call.reaches(to)))
                        .map(Call::toString)
                        .distinct()
                        .toList();
        if (!moved.isEmpty()) {
            texts.add(
                    "no application uses the namespace ID public to %s: it names other data on %s"
                            .formatted(String.join(", ", moved), to));
        }
        if (calls.stream()
                .anyMatch(
                        call ->
                                call.isAllowedBy("public", from)
                                        != call.isAllowedBy("public", to))) {
            texts.add(
                    "with auth on, no role relies on a permission that begins with public: (it allows other calls on %s)"
                            .formatted(to));
        }
        return texts;
    }

    private static Map<String, Map<String, String>> load() {
        Map<String, Map<String, String>> rows = new LinkedHashMap<>();
        try (InputStream in =
                Objects.requireNonNull(
                        ReleaseDifferences.class.getResourceAsStream("differences.txt"))) {
            for (String line :
                    new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
                if (!line.isBlank() && !line.startsWith("#")) {
                    String[] columns = line.split(" +\\| ", 2);
                    Map<String, String> changes = new LinkedHashMap<>();
                    for (String change : columns[1].split(" ", -1)) {
                        String[] pair = change.split("=", 2);
                        changes.put(pair[0], pair[1]);
                    }
                    rows.put(columns[0], changes);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return rows;
    }
}
