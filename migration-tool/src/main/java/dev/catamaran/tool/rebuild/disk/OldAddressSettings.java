package dev.catamaran.tool.rebuild.disk;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.tool.home.HomeLayout;
import dev.catamaran.tool.model.Finding;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.rebuild.AddressMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the settings that name an old address. They hold addresses in many keys and forms, so a
 * rebuild reports them and does not change them. It prints only keys, since a value may be secret.
 */
final class OldAddressSettings {

    static final String PATH = "conf/application.properties";

    private static final String CODE = "settings-name-old-address";
    private static final long MAX_BYTES = 1 << 20;

    private OldAddressSettings() {}

    /** The old addresses of the members that move. */
    static List<Member> moved(AddressMap map) {
        return map.images().entrySet().stream()
                .filter(move -> !move.getKey().equals(move.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Those of them whose host no member has afterwards: only they are surely wrong. */
    static List<Member> vacated(AddressMap map) {
        List<String> hosts = map.images().values().stream().map(Member::host).toList();
        return moved(map).stream().filter(old -> !hosts.contains(old.host())).toList();
    }

    static Optional<Finding> find(HomeLayout layout, List<Member> old) throws IOException {
        Path file = layout.home().resolve(PATH);
        if (!Files.isRegularFile(file) || Files.size(file) > MAX_BYTES) {
            return Optional.empty();
        }
        Map<String, String> settings;
        try {
            settings = NacosProperties.parse(Files.readAllBytes(file));
        } catch (IllegalArgumentException malformed) {
            return Optional.of(
                    Finding.warns(
                            CODE,
                            "the settings have a malformed Unicode escape, and may name an old"
                                    + " address",
                            file.toString(),
                            "Correct the escape and any old address before you start the server."));
        }
        List<String> keys =
                settings.entrySet().stream()
                        .filter(entry -> old.stream().anyMatch(it -> names(entry.getValue(), it)))
                        .map(Map.Entry::getKey)
                        .sorted()
                        .toList();
        if (keys.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                Finding.warns(
                        CODE,
                        "the settings " + keys + " name an old address",
                        file.toString(),
                        "Change them by hand before you start the server, unless they mean"
                                + " something that stays there, such as a database."));
    }

    private static boolean names(String value, Member old) {
        // settings hold an IPv6 address with or without its brackets
        String host = Pattern.quote(old.host().replaceAll("[\\[\\]]", ""));
        String edge = old.isIpv6() ? "[\\w.:]" : "[\\w.]";
        return Pattern.compile("(?i)(?<!" + edge + ")" + host + "(?!" + edge + ")")
                .matcher(value)
                .find();
    }
}
