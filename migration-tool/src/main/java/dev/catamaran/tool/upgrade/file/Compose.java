package dev.catamaran.tool.upgrade.file;

import dev.catamaran.tool.model.Member;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The key {@code compose} of an upgrade file. Paths are relative to that file.
 *
 * @param files the Compose files, in the order of {@code -f}
 * @param dir holds the saved settings, the Compose files that the driver writes, and backups
 * @param image the image of Catamaran
 * @param services the service of each node's address
 */
public record Compose(
        String project,
        List<String> files,
        String dir,
        String image,
        String nacos2Image,
        Map<String, String> services)
        implements EngineDeployment {

    private static final List<String> KEYS =
            List.of("project", "files", "dir", "image", "nacos2-image");

    // These become arguments of docker, so none may look like an option.
    public static final String NAME = "[A-Za-z0-9][\\w.-]*";
    static final String IMAGE = "[A-Za-z0-9][\\w./:@-]*";
    static final String PATH = "[^\\p{Cntrl}]+";

    static Compose read(YamlValue value, YamlValue listed, List<Node> nodes)
            throws InvalidFileException {
        Map<String, String> services = new LinkedHashMap<>();
        for (YamlValue item : listed.list("a list of servers")) {
            item.map(List.of("address", "service"));
            YamlValue named = item.required("service");
            String service = named.text(NAME, "the name of its service");
            if (services.containsValue(service)) {
                throw named.wrong(service + " is another node's service. List each only once.");
            }
            services.put(nodes.get(services.size()).address(), service);
        }
        value.map(KEYS);
        List<String> files = new ArrayList<>();
        for (YamlValue file : value.required("files").list("a list of Compose files")) {
            files.add(file.path());
        }
        return new Compose(
                value.required("project").text(NAME, "the name of the Compose project"),
                List.copyOf(files),
                value.required("dir").path(),
                value.required("image").image(),
                value.required("nacos2-image").image(),
                services);
    }

    @Override
    public List<String> programs() {
        return List.of("docker");
    }

    /** The service of a node or of the companion. */
    public String service(String address) {
        return services.getOrDefault(address, Member.parse(address).orElseThrow().host());
    }

    @Override
    public Deployment withTarget(String target) {
        return new Compose(project, files, dir, image, target, services);
    }
}
