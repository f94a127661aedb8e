package dev.catamaran.tool.command.home;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.model.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupOrderTest {

    @TempDir Path home;

    @Test
    void warnsThatMysqlIsNotCovered() throws IOException {
        writeSettings("spring.datasource.platform=mysql\ndb.url.0=jdbc:mysql://127.0.0.1/nacos");
        assertThat(warnings()).singleElement().asString().contains("holds none of them");
    }

    @Test
    void warnsIfTheSettingsCannotBeRead() throws IOException {
        writeSettings("spring.datasource.platform=mysql\nfolder=C:\\users");
        assertThat(warnings()).singleElement().asString().contains("malformed Unicode escape");
    }

    @Test
    void aHomeWithoutSettingsHasNoDatabase() {
        assertThat(warnings()).isEmpty();
    }

    private void writeSettings(String text) throws IOException {
        Files.writeString(
                Files.createDirectory(home.resolve("conf")).resolve("application.properties"),
                text);
    }

    private List<String> warnings() {
        return new BackupOrder(home, home.resolve("backups"))
                .uncovered().stream().map(Finding::what).toList();
    }
}
