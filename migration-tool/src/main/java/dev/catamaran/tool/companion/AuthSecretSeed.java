package dev.catamaran.tool.companion;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;

/**
 * The random text from which all servers of a cluster get the secrets that Nacos 3.x insists on. It
 * is kept beside the saved settings.
 */
public final class AuthSecretSeed {
    /** The script node.sh uses the same name. */
    private static final String FILE = "secret-seed";

    /** Ends a seed whose servers protect the admin API. The seeds of release 0.6.0 lack it. */
    private static final String PROTECTED = "-protected";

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

    /**
     * The same seed, with the operator's choice for the admin API, which all servers must share.
     */
    public static String withChoice(String seed, Set<String> accepted) {
        return seed.replace(PROTECTED, "")
                + (accepted.contains(Nacos3Settings.OPEN_ADMIN_API) ? "" : PROTECTED);
    }

    static boolean protectsAdminApi(String seed) {
        return seed.endsWith(PROTECTED);
    }

    /** Makes one, unless there is one, and saves the operator's choice in it. */
    public static void create(Path savedSettings, Set<String> accepted) throws IOException {
        String seed = withChoice(read(savedSettings).orElseGet(AuthSecretSeed::random), accepted);
        PrivateFile.replace(savedSettings.resolveSibling(FILE), seed.getBytes(UTF_8));
    }
}
