package dev.catamaran.tool.upgrade.file;

import dev.catamaran.tool.companion.Plugins;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The jars that are added to the folder {@code plugins} of a target.
 *
 * @param release the target's archive or image, as the upgrade file names it
 * @param jars paths on the operator's machine, relative to the upgrade file
 */
public record TargetPlugins(String release, List<String> jars) {

    public static final TargetPlugins NONE = new TargetPlugins("", List.of());

    /** A jar's name becomes part of shell commands and mount paths. */
    private static final String JAR = "([^\\p{Cntrl}]*/)?\\w[\\w.+-]*\\.jar";

    static TargetPlugins read(Optional<String> release, @Nullable YamlValue value)
            throws InvalidFileException {
        List<String> jars = new ArrayList<>();
        if (value != null && !value.isEmpty()) {
            if (release.isEmpty()) {
                throw value.wrong(
                        "the file names no archive or image for these jars. Remove this key.");
            }
            for (YamlValue item : value.list("a list of jars, such as [my-plugin-1.0.jar]")) {
                String jar =
                        item.text(
                                JAR,
                                "the path of a .jar file whose name has only letters, digits and ."
                                        + " _ + -");
                if (Plugins.contains(jars, jar)) {
                    throw item.wrong(
                            "the list already has a build of %s. Keep one version of each plugin."
                                    .formatted(jar));
                }
                jars.add(jar);
            }
        }
        return new TargetPlugins(release.orElse(""), List.copyOf(jars));
    }

    /** The jars' paths below the target's home. */
    public List<String> paths() {
        return jars.stream().map(jar -> "plugins/" + jar.replaceFirst(".*/", "")).toList();
    }

    /**
     * Names this release with these jars. It needs none of the files, which a rollback may lack.
     */
    public String id() {
        return "%08x".formatted(List.of(release, paths()).hashCode());
    }

    /**
     * The image that a Docker engine runs. With jars, the driver makes it from {@link #release}.
     */
    public String image() {
        return jars.isEmpty() ? release : "localhost/nacos-with-plugins:" + id();
    }
}
