package dev.catamaran.tool.rebuild.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.home.HomeLayout;
import dev.catamaran.tool.model.Finding;
import dev.catamaran.tool.rebuild.AddressMap;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A rebuild reads the files that people edit in any encoding, and keeps it. */
class SavedFilesTest {

    @TempDir Path home;

    @ParameterizedTest
    @CsvSource({
        "GBK, '# 集群', '\r\n'",
        "UTF-16LE, '\uFEFF# 集群', '\r\n'",
        "UTF-8, '\uFEFF# 集群', '\n'",
        "ISO-8859-1, '# café', '\r'"
    })
    void addressesChangeAndAllElseStays(Charset charset, String comment, String end)
            throws IOException {
        Path conf = Files.createDirectories(home.resolve("conf"));
        String list = String.join(end, comment, "%s:8848", "", "%s:8848", "");
        Files.write(
                conf.resolve("cluster.conf"),
                list.formatted("10.0.0.1", "[fd00::2]").getBytes(charset));
        Files.write(
                conf.resolve("application.properties"),
                String.join(end, comment, "ip=fd00::2", "other=fd00::2:1").getBytes(charset));
        AddressMap map = TestHomes.map("10.0.0.1=10.0.1.1", "[fd00::2]=[fd01::2]");

        SmallFiles.Found found = SmallFiles.in(HomeLayout.of(home), map, Optional.empty());

        assertThat(found.changes())
                .singleElement()
                .extracting(SmallFiles.Change::after)
                .isEqualTo(list.formatted("10.0.1.1", "[fd01::2]").getBytes(charset));
        assertThat(found.byHand())
                .extracting(Finding::what)
                .containsExactly("the settings [ip] name an old address");
    }
}
