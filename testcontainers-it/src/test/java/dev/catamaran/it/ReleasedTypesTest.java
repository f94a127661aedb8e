package dev.catamaran.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/**
 * The public types of the libraries keep every member that a release has had. The list of those is
 * committed, so this needs neither a published jar nor the history.
 */
class ReleasedTypesTest {
    private static final Path RELEASED = Path.of("src/test/resources/released/public-types.txt.gz");

    @Test
    void noReleasedMemberIsRemovedOrChanged() throws Exception {
        Set<String> released = new TreeSet<>();
        try (InputStream in = new GZIPInputStream(Files.newInputStream(RELEASED))) {
            new String(in.readAllBytes(), UTF_8).lines().forEach(released::add);
        }
        String added = System.getProperty("released.add");
        if (added != null) {
            released.addAll(publicTypes(Distribution.at(Path.of(added))));
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(RELEASED))) {
                out.write((String.join("\n", released) + "\n").getBytes(UTF_8));
            }
        }
        assertThat(released).anyMatch(line -> line.contains("NacosContainer"));

        released.removeAll(publicTypes(Distribution.here()));

        assertThat(released).as("released members that this build lacks").isEmpty();
    }

    private static Set<String> publicTypes(Distribution build) throws Exception {
        try (DeclaredInterface declared = new DeclaredInterface(build)) {
            return declared.publicTypes();
        }
    }
}
