package dev.catamaran.tool.release;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.MemberVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Answers questions from the table of releases. Those about one release's behaviour are {@link
 * Trait}s. No code outside this package names a version.
 */
public final class NacosReleases {

    private static final ReleaseTable TABLE = ReleaseTable.CURRENT;
    private static final Pattern NUMBERS = Pattern.compile("\\d{1,6}\\.\\d{1,6}(\\.\\d{1,6})?");

    /** Oldest first. */
    public static final List<MemberVersion> ALL =
            TABLE.releases().stream().flatMap(minor -> minor.all().stream()).toList();

    /** The releases that routes and advice name, oldest first. */
    public static final List<MemberVersion> PREFERRED =
            TABLE.releases().stream()
                    .filter(ReleaseTable.Minor::preferred)
                    .map(ReleaseTable.Minor::newest)
                    .toList();

    /** For each minor release that the scenarios run, its patch. */
    public static final List<String> TESTED =
            TABLE.releases().stream().flatMap(minor -> minor.tested().stream()).toList();

    /**
     * Something that an operator must prepare before an upgrade by hand enters these releases.
     *
     * @param database whether it concerns only an external database
     */
    public record Preparation(ReleaseRange releases, boolean database, String text) {}

    public static final List<Preparation> PREPARATIONS = TABLE.preparations();

    private NacosReleases() {}

    /** Parses a text that is known to be a version. */
    public static MemberVersion version(String text) {
        return MemberVersion.parse(text)
                .orElseThrow(() -> new IllegalArgumentException(text + " is no Nacos version"));
    }

    /** The release that a server reports. A vendor's build may add anything after the numbers. */
    public static Optional<MemberVersion> reported(String text) {
        return MemberVersion.parse(text)
                .or(() -> numbersIn(text).filter(numbers -> text.startsWith(numbers.text())));
    }

    /** The release that an archive's name or an image's tag suggests. */
    public static Optional<MemberVersion> inName(String artifact) {
        return numbersIn(artifact.replaceFirst("@.*", "").replaceFirst(".*[/:]", ""));
    }

    private static Optional<MemberVersion> numbersIn(String text) {
        return NUMBERS.matcher(text).results().findFirst().map(found -> version(found.group()));
    }

    /** Asks a question about a version that a server reports; false if the text is none. */
    public static boolean is(String text, Predicate<MemberVersion> question) {
        return reported(text).filter(question).isPresent();
    }

    /** Whether the table has its minor release. Answers about any other are extrapolated. */
    public static boolean isListed(MemberVersion release) {
        return TABLE.minorOf(release).isPresent();
    }

    /** Whether a reported version begins with one of the table's major releases. */
    public static boolean hasListedMajor(String text) {
        return ALL.stream().anyMatch(one -> text.startsWith(one.major() + "."));
    }

    public static boolean isSameMinor(MemberVersion one, MemberVersion other) {
        return one.major() == other.major() && one.minor() == other.minor();
    }

    /** The listed releases of a major version, or of one of its minor versions. */
    public static List<MemberVersion> of(int major, Optional<Integer> minor) {
        return ALL.stream()
                .filter(one -> one.major() == major && one.minor() == minor.orElse(one.minor()))
                .toList();
    }

    /**
     * The listed releases that meet a condition, as in {@code 1.3.0 to 1.3.2 or 2.0.2 to 3.3.2}.
     */
    public static String describe(Predicate<MemberVersion> included) {
        List<String> spans = new ArrayList<>();
        int first = 0;
        for (int i = 0; i < ALL.size(); i++) {
            if (!included.test(ALL.get(i))) {
                first = i + 1;
            } else if (i == ALL.size() - 1 || !included.test(ALL.get(i + 1))) {
                spans.add(ALL.get(first) + (first == i ? "" : " to " + ALL.get(i)));
            }
        }
        return String.join(" or ", spans);
    }

    /** A release that matters to an upgrade by hand, by its name in the table. */
    public static MemberVersion waypoint(String name) {
        return version(requireNonNull(TABLE.waypoints().get(name), name));
    }

    /** Whether some release has shipped a file with this digest. */
    public static boolean isStockFile(String path, String digest) {
        return TABLE.stockFiles().getOrDefault(path, Map.of()).containsValue(digest);
    }

    /** The known defects for which another patch may be the better target. */
    public static List<String> defectsOf(MemberVersion release) {
        return TABLE.defects().stream()
                .filter(defect -> defect.affected().contains(release))
                .map(ReleaseTable.Defect::effect)
                .toList();
    }

    /** The seconds in which one node stops as {@code from}, and is up as {@code to}. */
    public static int replaceSeconds(MemberVersion from, MemberVersion to) {
        return seconds(from).stop() + seconds(to).start();
    }

    private static ReleaseTable.Seconds seconds(MemberVersion release) {
        ReleaseTable.Seconds found = TABLE.releases().get(0).seconds().orElseThrow();
        for (ReleaseTable.Minor minor : TABLE.releases()) {
            if (minor.all().get(0).compareTo(release) <= 0) {
                found = minor.seconds().orElse(found);
            }
        }
        return found;
    }

    /** The version of the RocksDB that writes its raft logs; empty if it has no JRaft. */
    public static Optional<MemberVersion> rocksDb(MemberVersion release) {
        return TABLE.rocksdb().entrySet().stream()
                .filter(line -> line.getValue().contains(release))
                .map(line -> version(line.getKey()))
                .findFirst();
    }

    /** Whether it reads raft logs that Catamaran's RocksDB wrote (spec: jraft-disk 6). */
    public static boolean readsRebuiltLogs(MemberVersion release) {
        return rocksDb(release).filter(rocks -> rocks.major() >= 7).isPresent();
    }

    /** Whether the later release may refuse writes if it starts on the earlier one's raft logs. */
    public static boolean needsRebuiltLogs(MemberVersion from, MemberVersion to) {
        return rocksDb(from).filter(rocks -> rocks.major() == 5).isPresent()
                && rocksDb(to).filter(rocks -> rocks.major() >= 8).isPresent();
    }

    /** Whether this upgrade changes the ID of the default namespace from "" to "public". */
    public static boolean renamesDefaultNamespace(MemberVersion from, MemberVersion to) {
        return Trait.NACOS_3.isGained(from, to);
    }

    /**
     * Whether servers of the later release, once all run it, turn those of the earlier one away.
     */
    public static boolean locksOutEarlierServers(MemberVersion from, MemberVersion to) {
        return Trait.NACOS_3.isGained(from, to) || Trait.AUTHENTICATES_RAFT.isGained(from, to);
    }

    /** Whether it may need tables or columns that only its own schema file tells. */
    public static boolean hasUnknownSchema(MemberVersion release) {
        return !Trait.HAS_KNOWN_TABLES.test(release) || !ALL.contains(release);
    }

    /** The value for {@code schema --to}. Nacos 3.0 needs no table that 2.5 lacks. */
    public static String schemaVersion(MemberVersion release) {
        return Trait.NACOS_3.test(release) ? "2.5" : release.text();
    }
}
