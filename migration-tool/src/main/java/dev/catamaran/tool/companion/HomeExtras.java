package dev.catamaran.tool.companion;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.home.TreeManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The log configuration of a 1.x home, which the next servers do not get. */
final class HomeExtras {

    /** The start of the SHA-256, without white space, of each file that 1.3.0 to 3.2.2 shipped. */
    private static final Set<String> STOCK_LOG_CONFIGURATIONS =
            Set.of(
                    "1878b57a443545a1",
                    "f65655bf9d1c961e",
                    "4c7585d525b8e615",
                    "7ed1c8996258c54b",
                    "7cf0f8ae04f12c11",
                    "4169c5d82081fa6d",
                    "55e767c1fe40e16c",
                    "b4d324d3f5f69cab",
                    "1d9c12bc84b767e8",
                    "e10c35ca90389c3c");

    private HomeExtras() {}

    static List<Setting> fates(Path home, NacosProperties settings) throws IOException {
        List<Setting> fates = new ArrayList<>();
        String key = "conf/nacos-logback.xml";
        Path file = home.resolve(logConfiguration(settings, key));
        if (Files.isRegularFile(file)) {
            fates.add(
                    STOCK_LOG_CONFIGURATIONS.contains(digest(Files.readAllBytes(file)))
                            ? Setting.unnecessary(key, file.toString(), "it is the stock file")
                            : Setting.lost(
                                    key,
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
        byte[] text = SavedText.decode(file).replaceAll("\\s", "").getBytes(UTF_8);
        return TreeManifest.sha256(text).substring(0, 16);
    }
}
