package dev.catamaran.tool.release;

import dev.catamaran.judgement.MemberVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** The content of {@code releases.yaml}, whose comments explain the fields. */
record ReleaseTable(
        List<Minor> releases,
        Map<String, ReleaseRange> traits,
        Map<String, ReleaseRange> rocksdb,
        Map<String, Map<String, String>> renamedSettings,
        Map<String, String> waypoints,
        Map<String, Map<String, String>> stockFiles,
        Map<String, Advisory.Entry> advisories,
        List<Defect> defects,
        List<NacosReleases.Preparation> preparations) {

    static final ReleaseTable CURRENT =
            JsonMapper.builder()
                    .propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
                    .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .build()
                    .convertValue(new Yaml().load(resource("releases.yaml")), ReleaseTable.class);

    record Minor(
            String patches,
            @Nullable Map<String, ReleaseRange> from,
            Optional<String> supported,
            Optional<String> untested,
            Optional<String> tested,
            boolean preferred,
            Optional<Seconds> seconds) {

        /** Every question about a release looks through the patches of all minor releases. */
        private static final Map<String, List<MemberVersion>> PARSED = new ConcurrentHashMap<>();

        List<MemberVersion> all() {
            return PARSED.computeIfAbsent(patches, Minor::parse);
        }

        private static List<MemberVersion> parse(String patches) {
            return Stream.of(patches.split(" "))
                    .map(one -> MemberVersion.parse(one).orElseThrow())
                    .toList();
        }

        MemberVersion newest() {
            List<MemberVersion> all = all();
            return all.get(all.size() - 1);
        }

        Optional<ReleaseRange> sources(Strategy strategy) {
            return Optional.ofNullable(from).map(all -> all.get(strategy.key()));
        }
    }

    record Seconds(int start, int stop) {}

    record Defect(ReleaseRange affected, String effect) {}

    /** The text of a file beside the table. */
    static String resource(String name) {
        try (InputStream in =
                Objects.requireNonNull(ReleaseTable.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Optional<Minor> minorOf(MemberVersion release) {
        return releases.stream()
                .filter(minor -> NacosReleases.isSameMinor(minor.newest(), release))
                .findFirst();
    }
}
