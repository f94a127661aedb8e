package dev.catamaran.tool.upgrade.container;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.upgrade.file.Way;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The Nacos images of an upgrade file.
 *
 * @param releases the release in each image, the target last
 */
public record ReleaseImages(Map<String, String> releases) {
    /** The images that a file names, the target last. */
    public static List<String> named(List<String> via, String target) {
        return Stream.concat(via.stream().filter(image -> !image.equals(target)), Stream.of(target))
                .distinct()
                .toList();
    }

    /**
     * Fails unless a release can be the target of this way; the planner judges those of the others.
     */
    public static String require(String release, Way way) throws IOException {
        if (way == Way.STAGED
                && MemberVersion.parse(release).filter(UpgradePolicy::canFollowMember).isEmpty()) {
            throw new IOException("it holds Nacos " + release);
        }
        return release;
    }

    /** What to do about an image that cannot be used. */
    public static String remedy(Way way) {
        return way == Way.STAGED
                ? "name an image of Nacos "
                        + UpgradePolicy.STAGED_TARGETS
                        + ". Nacos 3.x can follow it with --then"
                : "name an image of Nacos";
    }

    public List<String> versions() {
        return List.copyOf(releases.values());
    }

    public String target() {
        return versions().get(releases.size() - 1);
    }

    /** Whether a roll from this release through these images must rebuild its raft logs. */
    public boolean needRebuiltLogs(MemberVersion from) {
        List<MemberVersion> way = new ArrayList<>(List.of(from));
        versions().stream()
                .map(NacosReleases::version)
                .filter(one -> one.compareTo(from) > 0)
                .sorted()
                .forEachOrdered(way::add);
        return IntStream.range(1, way.size())
                .anyMatch(i -> NacosReleases.needsRebuiltLogs(way.get(i - 1), way.get(i)));
    }

    /** The value for {@code schema --to}. */
    public String schemaVersion() {
        return NacosReleases.schemaVersion(NacosReleases.version(target()));
    }

    /** The image of a release; of two, the later in the file. */
    public Optional<String> imageOf(String release) {
        return releases.keySet().stream()
                .filter(image -> release.equals(releases.get(image)))
                .reduce((first, second) -> second);
    }

    public String requireImageOf(String release) throws IOException {
        String missing =
                "no image of the file holds Nacos %s. Name one again, or plan anew with"
                        + " --take-over";
        return imageOf(release).orElseThrow(() -> new IOException(missing.formatted(release)));
    }
}
