package dev.catamaran.tool.rehearse.applications;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientLibrariesTest {

    @Test
    void aMissing2xClientIsReportedWithItsFolderAndTheRemedy(@TempDir Path folder) {
        assertThatThrownBy(() -> ClientLibraries.at(folder))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("2.x client is missing", folder.toString(), "mvn");
    }
}
