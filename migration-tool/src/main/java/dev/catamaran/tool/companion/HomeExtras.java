package dev.catamaran.tool.companion;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.home.DurableFiles;
import dev.catamaran.tool.home.TreeManifest;
import dev.catamaran.tool.release.NacosReleases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The log configuration of a home. The next servers get their own release's in its place. */
final class HomeExtras {

    private static final String KEY = "conf/nacos-logback.xml";
    private static final String END = "</configuration>";
    private static final String WITHOUT_SECRETS =
            """
                <!-- catamaran: at INFO, this logger prints the token secret and the server identity -->
                <logger name="com.alibaba.nacos.core" level="WARN"/>
                <!-- catamaran: this one prints the server identity with each failed call to a peer -->
                <logger name="com.alibaba.nacos.common.remote.client" level="OFF"/>
            """;

    private HomeExtras() {}

    /**
     * Repeats {@link Nacos3Settings#CORE_LOG_LEVEL} in a distribution's own file, because Logback
     * forgets that setting when it reloads an edited file.
     */
    static void hideSecrets(Path distribution) throws IOException {
        Path file = distribution.resolve(KEY);
        if (Files.isRegularFile(file)) {
            String text = Files.readString(file, ISO_8859_1).replace(WITHOUT_SECRETS, "");
            DurableFiles.replace(
                    file, text.replace(END, WITHOUT_SECRETS + END).getBytes(ISO_8859_1));
        }
    }

    static List<Setting> fates(Path home, NacosProperties settings) throws IOException {
        List<Setting> fates = new ArrayList<>();
        Path file = home.resolve(logConfiguration(settings, KEY));
        if (Files.isRegularFile(file)) {
            fates.add(
                    NacosReleases.isStockFile(KEY, digest(Files.readAllBytes(file)))
                            ? Setting.unnecessary(KEY, file.toString(), "it is the stock file")
                            : Setting.lost(
                                    KEY,
                                    file.toString(),
                                    "it was changed, and Nacos 2.x logs by its own file; repeat the"
                                            + " change there"));
        }
        return fates;
    }

    private static String logConfiguration(NacosProperties settings, String fallback) {
        try {
            return settings.get("logging.config").orElse(fallback).replaceFirst("^file:", "");
        } catch (NacosProperties.UnresolvedException listedWithItsKey) {
            return fallback;
        }
    }

    private static String digest(byte[] file) {
        byte[] text =
                SavedText.decode(file)
                        .replace(WITHOUT_SECRETS, "")
                        .replaceAll("\\s", "")
                        .getBytes(UTF_8);
        return TreeManifest.sha256(text).substring(0, 16);
    }
}
