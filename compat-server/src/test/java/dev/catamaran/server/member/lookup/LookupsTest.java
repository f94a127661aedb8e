package dev.catamaran.server.member.lookup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LookupsTest {

    private static final List<String> MEMBERS = List.of("10.0.0.1:8848", "10.0.0.2:8848");

    @TempDir Path folder;

    @Test
    void switchesOnlyToASourceThatNamesTheMembersOfNow() throws IOException {
        Path served = Files.write(folder.resolve("served"), MEMBERS);
        Path conf = folder.resolve("cluster.conf");
        try (Lookups lookups = new Lookups(new ListFile(served, 8848), new ListFile(conf, 8848))) {
            assertThatThrownBy(() -> lookups.switchTo("file", MEMBERS))
                    .hasMessageContaining("cannot be read");
            Files.writeString(conf, "10.0.0.1");
            assertThatThrownBy(() -> lookups.switchTo("file", MEMBERS))
                    .hasMessageContaining("has another list");
            assertThatThrownBy(() -> lookups.switchTo("dns", MEMBERS))
                    .hasMessageContaining("file or address-server");
            assertThat(lookups.read().lines()).isEqualTo(MEMBERS);

            Files.writeString(conf, "10.0.0.2,10.0.0.1");
            lookups.switchTo("file", MEMBERS);
            assertThat(lookups.read()).isEqualTo("10.0.0.2,10.0.0.1");

            lookups.switchTo("address-server", MEMBERS);
            assertThat(lookups.read().lines()).isEqualTo(MEMBERS);
        }
    }
}
