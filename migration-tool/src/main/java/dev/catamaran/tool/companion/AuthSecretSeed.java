package dev.catamaran.tool.companion;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/**
 * The random text from which all servers of a cluster get the secrets that Nacos 3.x insists on. It
 * is kept beside the saved settings.
 */
public final class AuthSecretSeed {
    /** The script node.sh uses the same name. */
    private static final String FILE = "secret-seed";

    private static final SecureRandom RANDOM = new SecureRandom();

    private AuthSecretSeed() {}

    public static String random() {
        byte[] bytes = new byte[32];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Reads the seed beside a file of saved settings. Earlier versions made none. */
    public static Optional<String> read(Path savedSettings) throws IOException {
        try {
            return Optional.of(Files.readString(savedSettings.resolveSibling(FILE)).strip());
        } catch (NoSuchFileException none) {
            return Optional.empty();
        }
    }

    /** Makes one, unless there is one. */
    public static void create(Path savedSettings) throws IOException {
        if (read(savedSettings).isEmpty()) {
            PrivateFile.replace(savedSettings.resolveSibling(FILE), random().getBytes(UTF_8));
        }
    }
}
