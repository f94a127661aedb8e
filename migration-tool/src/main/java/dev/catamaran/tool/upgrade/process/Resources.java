package dev.catamaran.tool.upgrade.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Reads the scripts and templates in the tool's jar. */
public final class Resources {
    private Resources() {}

    /** The name is relative to the package {@code upgrade}, such as {@code hosts/node.sh}. */
    public static String text(String name) {
        try (InputStream in =
                requireNonNull(
                        Resources.class.getResourceAsStream(
                                "/dev/catamaran/tool/upgrade/" + name))) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
