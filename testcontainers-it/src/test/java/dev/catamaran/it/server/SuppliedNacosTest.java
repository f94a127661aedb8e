package dev.catamaran.it.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SuppliedNacosTest {

    private static final String SCHEMA = "CREATE TABLE config_info (id INT);";

    @TempDir private Path root;

    private final Properties properties = new Properties();

    @BeforeEach
    void aDistributionOf146() throws IOException {
        writeServer("my dist/nacos/target/nacos-server.jar", "1.4.6");
        properties.setProperty("catamaran.root", root.toString());
        properties.setProperty("user.home", root.toString());
        properties.setProperty("catamaran.it.nacos1-java", System.getProperty("java.home"));
    }

    private void writeServer(String path, String version) throws IOException {
        byte[] module = zip("META-INF/nacos-db.sql", SCHEMA.getBytes(StandardCharsets.UTF_8));
        Files.createDirectories(root.resolve(path).getParent());
        Files.write(
                root.resolve(path), zip("BOOT-INF/lib/nacos-config-" + version + ".jar", module));
    }

    private static byte[] zip(String name, byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry(name));
            zip.write(content);
        }
        return bytes.toByteArray();
    }

    private List<SuppliedNacos> supplied(String paths) throws IOException {
        properties.setProperty("catamaran.it.nacos1", paths);
        return SuppliedNacos.from(properties, 1);
    }

    @Test
    void nothingIsSuppliedByDefault() throws IOException {
        assertThat(SuppliedNacos.from(new Properties(), 1)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "my dist",
                " ./my dist/nacos/ ",
                "~/my dist/nacos/target",
                "my dist/nacos/target/nacos-server.jar,"
            })
    void theJarIsFoundHoweverThePathIsTyped(String path) throws IOException {
        NacosDistribution found = supplied(path).get(0).distribution();

        assertThat(found.version()).isEqualTo("1.4.6");
        assertThat(found.mysqlSchema()).isEqualTo(SCHEMA);
    }

    @Test
    void severalAreSeparatedByCommas() throws IOException {
        writeServer("old.jar", "1.3.2");

        assertThat(supplied("my dist, old.jar")).hasToString("[nacos 1.4.6, nacos 1.3.2]");
    }

    @Test
    void anArchiveIsUnpackedOnce() throws IOException {
        Path archive = root.resolve("nacos-server.tar.gz");
        Commands.run("tar", "-czf", "" + archive, "-C", "" + root.resolve("my dist"), "nacos");

        NacosDistribution first = NacosDistribution.open(archive, root.resolve("cache"));

        assertThat(first.version()).isEqualTo("1.4.6");
        assertThat(NacosDistribution.open(archive, root.resolve("cache"))).isEqualTo(first);
    }

    @Test
    void aBrokenArchiveLeavesNothingBehind() throws IOException {
        Path archive = Files.writeString(root.resolve("nacos.tar.gz"), "<html>404</html>");

        assertThatIOException()
                .isThrownBy(() -> NacosDistribution.open(archive, root.resolve("cache")))
                .withMessageContaining("nacos.tar.gz cannot be unpacked; download it again");
        assertThat(root.resolve("cache")).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({
        "missing, does not exist",
        "empty, holds no target/nacos-server.jar",
        "text.jar, is not a jar",
        "client.jar, is not a Nacos server",
        "new.jar, is Nacos 2.5.1"
    })
    void aWrongPathIsNamedWithItsPropertyAndWhatToDo(String path, String why) throws IOException {
        Files.createDirectory(root.resolve("empty"));
        Files.writeString(root.resolve("text.jar"), "no archive");
        Files.write(root.resolve("client.jar"), zip("Client.class", new byte[0]));
        writeServer("new.jar", "2.5.1");

        assertThatIOException()
                .isThrownBy(() -> supplied(path))
                .withMessageStartingWith("-Dcatamaran.it.nacos1: " + root.resolve(path) + " " + why)
                .withMessageContaining("; name a");
    }

    @Test
    void nacos1NeedsItsOwnJava() {
        properties.setProperty("catamaran.it.nacos1-java", "my dist");
        assertThatIOException()
                .isThrownBy(() -> supplied("my dist"))
                .withMessageContainingAll("-Dcatamaran.it.nacos1-java", "is not a program");

        properties.remove("catamaran.it.nacos1-java");
        assertThatIOException()
                .isThrownBy(() -> supplied("my dist"))
                .withMessageContainingAll("Java 8", "-Dcatamaran.it.nacos1-java=");
    }
}
