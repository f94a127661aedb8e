package dev.catamaran.tool.upgrade.container;

import dev.catamaran.tool.upgrade.platform.PluginJars;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/**
 * Makes an image of the target with the upgrade file's plugins. That needs neither a builder nor a
 * registry.
 */
record PluginImage(DockerEngine engine, PluginJars jars) {

    private static final String LABEL = "dev.catamaran.plugins";

    /** Makes the image, unless the engine has it with these very jars. */
    void make() throws IOException, InterruptedException {
        String base = jars.plugins().release();
        String image = jars.plugins().image();
        String stamp = engine.imageId(base).orElse("") + jars.stamp();
        if (engine.imageId(image).isPresent()
                && stamp.equals(
                        engine.ask(
                                List.of(
                                        "docker",
                                        "image",
                                        "inspect",
                                        "--format={{index .Config.Labels \"" + LABEL + "\"}}",
                                        image)))) {
            return;
        }
        String container = engine.ask(List.of("docker", "create", base));
        try {
            engine.stream(
                    List.of("docker", "cp", "-", container + ":" + ContainerShell.HOME),
                    jars::writeArchive,
                    OutputStream.nullOutputStream());
            engine.ask(
                    List.of(
                            "docker",
                            "commit",
                            "--change=LABEL " + LABEL + "=" + stamp,
                            container,
                            image));
        } finally {
            engine.ask(List.of("docker", "rm", "--volumes", container));
        }
    }
}
