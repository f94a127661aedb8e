package dev.catamaran.tool.upgrade.container;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.UpgradePolicy;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Nacos images of an upgrade file.
 *
 * @param releases the release in each image, the target last
 */
public record ReleaseImages(Map<String, String> releases) {
    /** A job's images, the target last. Only one that 0.6.0 or earlier began passes others. */
    public static List<String> named(List<String> via, String target) {
        return Stream.concat(via.stream().filter(image -> !image.equals(target)), Stream.of(target))
                .distinct()
                .toList();
    }

    /** Fails unless a release can follow members. The route's check judges the other targets. */
    public static String require(String release, boolean followsMembers) throws IOException {
        if (followsMembers
                && MemberVersion.parse(release).filter(UpgradePolicy::canFollowMember).isEmpty()) {
            throw new IOException("it holds Nacos " + release);
        }
        return release;
    }

    /** What to do about an image that cannot be used. */
    public static String remedy(boolean followsMembers) {
        return followsMembers
                ? "name an image of Nacos "
                        + UpgradePolicy.STAGED_TARGETS
                        + ". Later releases follow under then"
                : "name an image of Nacos";
    }

    public List<String> versions() {
        return List.copyOf(releases.values());
    }

    public String target() {
        return versions().get(releases.size() - 1);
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
