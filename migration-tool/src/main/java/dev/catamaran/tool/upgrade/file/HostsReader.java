package dev.catamaran.tool.upgrade.file;

import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.upgrade.file.Hosts.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the keys of the platform {@code hosts}. Its values become parts of units and of Nacos's
 * unquoted start scripts, so each has a narrow form.
 */
final class HostsReader {

    private static final List<String> KEYS =
            List.of("address", "ssh", "home", "user", "unit", "java", "dir", "nacos2", "heap");

    private static final String PATH = "(?U)(/(?!\\.\\.?(/|$))[\\w.+@-]+){1,40}";
    private static final String PATH_HINT = "an absolute path of letters, digits and . _ + @ -";

    static final String SSH = "\\w[\\w.@:%-]*";
    static final String SSH_HINT = "USER@HOST, or a host of ssh's config";

    private HostsReader() {}

    static Hosts read(YamlValue root, Map<String, YamlValue> keys, YamlValue list, List<Node> nodes)
            throws InvalidFileException {
        YamlValue archive = keys.get("nacos2");
        if (archive == null || archive.text().isBlank()) {
            throw root.wrong("the key nacos2 is missing. Name the archive of Nacos 2.x.");
        }
        YamlValue config = keys.get("ssh-config");
        YamlValue layout = keys.get("layout");
        if (layout != null && !List.of(Hosts.IN_PLACE, Hosts.SEPARATE).contains(layout.text())) {
            throw layout.wrong(
                    "'%s' is no layout. Write in-place or separate."
                            .formatted(SavedText.visible(layout.text())));
        }
        boolean inPlace = layout != null && layout.text().equals(Hosts.IN_PLACE);
        List<Host> hosts = new ArrayList<>();
        for (YamlValue item : list.list("a list of servers")) {
            hosts.add(host(item, nodes.get(hosts.size()).address(), inPlace));
        }
        List<String> javas = new ArrayList<>();
        YamlValue named = keys.get("java-archives");
        if (named != null && !named.isEmpty()) {
            for (YamlValue item : named.list("a list of JRE archives, such as [jre-17.tar.gz]")) {
                javas.add(item.path());
            }
        }
        return new Hosts(
                archive.text(),
                config == null ? Optional.empty() : Optional.of(config.text()),
                List.copyOf(javas),
                List.copyOf(hosts),
                inPlace);
    }

    private static Host host(YamlValue item, String address, boolean inPlace)
            throws InvalidFileException {
        boolean local = !item.map(KEYS).containsKey("ssh");
        String heap = value(item, "heap", "(?i)[1-9]\\d{0,5}[mg]", "a size such as 2g or 512m");
        int amount = Integer.parseInt(heap.substring(0, heap.length() - 1));
        Host host =
                new Host(
                        address,
                        local ? "" : value(item, "ssh", SSH, SSH_HINT),
                        value(item, "home", PATH, PATH_HINT),
                        value(item, "user", "\\w[\\w.-]*", "a user's name"),
                        value(item, "unit", "none|\\w[\\w.@-]*", "a systemd unit, or none"),
                        value(item, "java", PATH, PATH_HINT),
                        value(item, "dir", PATH, PATH_HINT),
                        value(item, "nacos2", PATH, PATH_HINT),
                        heap.matches("(?i).*g") ? amount * 1024 : amount);
        // A user may own nothing but the home, which an upgrade in place keeps. The hyphen sets
        // such
        // a folder apart from Nacos's own, such as data.
        String inHome = Pattern.quote(host.home()) + "/[^/]*-[^/]*/";
        List<String> folders = List.of(host.home() + "/", host.dir() + "/", host.nacos2() + "/");
        for (String folder : folders) {
            boolean mayHold = inPlace && folder.equals(folders.get(0));
            if (folders.stream()
                            .filter(other -> other.startsWith(folder))
                            .filter(other -> !(mayHold && other.matches(inHome)))
                            .count()
                    > 1) {
                throw item.wrong("home, dir and nacos2 overlap. Name three separate folders.");
            }
        }
        return host;
    }

    private static String value(YamlValue item, String key, String form, String expected)
            throws InvalidFileException {
        YamlValue value = item.required(key, "Write " + expected + ".");
        String text = value.text().replaceAll("(?<=.)/+$", "");
        if (!text.matches(form)) {
            throw value.wrong(
                    "'%s' cannot be used. Write %s.".formatted(SavedText.visible(text), expected));
        }
        return text;
    }
}
