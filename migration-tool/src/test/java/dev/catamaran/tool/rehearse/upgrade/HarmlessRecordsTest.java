package dev.catamaran.tool.rehearse.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.tool.home.HomeContents;
import dev.catamaran.tool.home.HomeReader;
import dev.catamaran.tool.home.SampleHome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HarmlessRecordsTest {

    @TempDir Path folder;

    private RegistryTable read(String home) throws IOException {
        return ((HomeContents.Records) HomeReader.read(List.of(folder.resolve(home)))).records();
    }

    @Test
    void aCopyHasEveryRecordButNoAddressOutsideLoopbackAndNoLogin() throws IOException {
        SampleHome.writeTo(folder.resolve("sample"));

        HarmlessRecords.write(HarmlessRecords.of(read("sample")), folder.resolve("copy"));

        RegistryTable copy = read("copy");
        assertThat(copy.recordCount()).isEqualTo(read("sample").recordCount());
        assertThat(copy.instanceCount()).isPositive();
        for (ServiceEntry entry : copy.entries().values()) {
            assertThat(entry.instances().keySet()).allMatch(key -> key.ip().startsWith("127."));
            assertThat(entry.clusters().values())
                    .extracting(cluster -> cluster.checker())
                    .allMatch(List.of(new HealthChecker.Tcp(), new HealthChecker.None())::contains);
        }
    }
}
