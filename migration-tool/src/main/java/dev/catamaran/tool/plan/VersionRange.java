package dev.catamaran.tool.plan;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.release.NacosReleases;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A version as people write it, with every release that it may mean.
 *
 * @param text for example {@code 1.4.6}, {@code 1.4.x} or {@code 2.0.0 to 2.1.2}
 * @param releases oldest first, at least one
 */
public record VersionRange(String text, List<MemberVersion> releases) {

    private static final Pattern INEXACT =
            Pattern.compile("(\\d{1,6})(?:\\.(\\d{1,6}))?(?:\\.[xX*]){0,2}");
    private static final Pattern EXACT = Pattern.compile("\\d+\\.\\d+\\.\\d+(?:[.+-].+)?");
    private static final Pattern LEADING_ZERO = Pattern.compile("^(?:\\d+\\.){0,2}0\\d");
    private static final Pattern SPAN = Pattern.compile("(\\S+) (?:to|or) ([^\\s,]+).*");

    public VersionRange {
        releases = List.copyOf(releases);
        if (releases.isEmpty()) {
            throw new IllegalArgumentException("no release is " + text);
        }
    }

    public static VersionRange of(MemberVersion exact) {
        return new VersionRange(exact.text(), List.of(exact));
    }

    /** Empty if the text is no version. So is {@code 2.03}, which may mean 2.0.3 or 2.3. */
    public static Optional<VersionRange> parse(String typed) {
        // input methods for Chinese give full-width digits and dots
        String text =
                Normalizer.normalize(typed, Normalizer.Form.NFKC)
                        .replace('\u3002', '.')
                        .replaceAll("\\p{Cf}", "")
                        .strip()
                        .replaceFirst("(?i)^(nacos[ -]?(server-)?)?v?", "");
        if (LEADING_ZERO.matcher(text).find()) {
            return Optional.empty();
        }
        Matcher line = INEXACT.matcher(text);
        if (!line.matches()) {
            return MemberVersion.parse(text)
                    .filter(any -> EXACT.matcher(text).matches())
                    .map(VersionRange::of);
        }
        int major = Integer.parseInt(line.group(1));
        Optional<Integer> minor = Optional.ofNullable(line.group(2)).map(Integer::valueOf);
        List<MemberVersion> releases = NacosReleases.of(major, minor);
        return Optional.of(
                releases.isEmpty()
                        ? of(new MemberVersion(major, minor.orElse(0), 0, text))
                        : new VersionRange(text, releases));
    }

    /** Reads what a home tells: a version, {@code A to B}, {@code A or B}, {@code A or later}. */
    public static Optional<VersionRange> ofHome(String text) {
        Matcher span = SPAN.matcher(text);
        if (!span.matches()) {
            return parse(text);
        }
        Optional<MemberVersion> last = parse(span.group(2)).map(VersionRange::newest);
        return parse(span.group(1))
                .map(
                        first ->
                                new VersionRange(
                                        text,
                                        NacosReleases.ALL.stream()
                                                .filter(
                                                        one ->
                                                                one.compareTo(first.oldest()) >= 0
                                                                        && one.compareTo(
                                                                                        last.orElse(
                                                                                                one))
                                                                                <= 0)
                                                .toList()));
    }

    public MemberVersion oldest() {
        return releases.get(0);
    }

    public MemberVersion newest() {
        return releases.get(releases.size() - 1);
    }

    public boolean isExact() {
        return releases.size() == 1;
    }

    /** The releases as {@code 1.4.0 to 1.4.8}. */
    String span() {
        return isExact() ? oldest().text() : oldest() + " to " + newest();
    }
}
