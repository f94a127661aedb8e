package dev.catamaran.tool.upgrade.container;

import static dev.catamaran.tool.upgrade.container.ContainerShell.HOME;

import java.util.List;

/** What a mount at a path of a Nacos container means for the containers that follow it. */
public final class MountPoints {
    public static final String CONF = HOME + "/conf";

    /**
     * What a companion or trial takes from a mounted {@link #CONF}, whose member list it would
     * overwrite.
     */
    public static final List<String> CONF_FILES =
            List.of("application.properties", "nacos-logback.xml");

    private MountPoints() {}

    /** Whether it would hide the next image's programs, or holds a part of the records. */
    public static boolean isUnsupported(String path) {
        return path.matches("/home|/opt|" + HOME + "(/(bin|target)(/.*)?|/data/.+)?");
    }

    /** Whether a server writes there, so that no other container may share it. */
    public static boolean isWritten(String path) {
        return path.matches(HOME + "/(conf|(data|logs|work|conf/cluster\\.conf)(/.*)?)");
    }
}
