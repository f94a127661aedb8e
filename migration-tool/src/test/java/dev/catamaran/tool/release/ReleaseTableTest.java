package dev.catamaran.tool.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.MemberVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReleaseTableTest {

    /** A comparison with a version that the code itself names. */
    private static final Pattern NAMED_VERSION =
            Pattern.compile(
                    "(version|parse|startsWith|equals|isBefore|runsBefore|runsAtLeast)\\([^()\"]*\"v?[123]\\.[\\d.]*\"|\\.below2\\(");

    @Test
    void theTraitsAreThoseOfTheEnum() {
        assertThat(ReleaseTable.CURRENT.traits().keySet())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Trait.values()).map(Trait::key).toList());
    }

    @Test
    void theReleasesAreInTheirOrderAndEachHasOneRocksDbAtMost() {
        assertThat(NacosReleases.ALL).isSorted().doesNotHaveDuplicates();
        for (MemberVersion release : NacosReleases.ALL) {
            assertThat(ReleaseTable.CURRENT.rocksdb().values())
                    .filteredOn(range -> range.contains(release))
                    .hasSizeLessThan(2);
        }
    }

    @Test
    void everyPreferredReleaseIsTestedAndHasNoCriticalHole() {
        for (MemberVersion release : NacosReleases.PREFERRED) {
            assertThat(NacosReleases.TESTED).contains(release.text());
            assertThat(Advisory.ALL)
                    .noneMatch(one -> one.isCritical() && one.affected().contains(release));
        }
    }

    @Test
    void everyAdvisoryNamesAListedFix() {
        for (Advisory advisory : Advisory.ALL) {
            assertThat(advisory.affected().spans())
                    .as(advisory.id())
                    .allMatch(span -> span.end().filter(NacosReleases.ALL::contains).isPresent());
        }
    }

    @Test
    void noOtherCodeComparesWithAVersion() throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file :
                    files.filter(Files::isRegularFile)
                            .filter(one -> !one.getParent().endsWith("release"))
                            .toList()) {
                NAMED_VERSION
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(one -> found.add(file.getFileName() + ": " + one.group()));
            }
        }
        assertThat(found).isEmpty();
    }
}
