package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.HostsDriver.FILE;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The last release begins the upgrade of a single server in a container, and this build ends it.
 */
record PausedJobScenario(ContainerRun run, Path checkout) {

    /** The archive of that release's image, which has the same name as this build's. */
    Path releasedImage() throws IOException {
        Path cache = ContainerRun.IMAGE_CACHE.resolve("released");
        Path folder = run.folder.resolve("builder");
        try (ContainerNode builder = new ContainerNode(folder)) {
            Hosts.execute(ContainerNode.script("node.sh", "up", folder, "docker"));
            builder.run("docker", "load", "-i", ContainerRun.IMAGE_CACHE + "/java.tar");
            Hosts.execute(
                    builder.command(
                            ContainerNode.script("images.sh", "catamaran", cache, checkout)
                                    .command()));
        }
        return cache.resolve("catamaran.tar");
    }

    void pause(String server, String deployment) throws IOException {
        run.connect(List.of(server));
        run.probe("before");
        run.driver.use(HostsSupplies.releaseIn(checkout));
        run.driver.init(
                deployment,
                "--image=" + ContainerRun.CATAMARAN_IMAGE,
                "--nacos2-image=" + run.nacos2Image());
        // that release takes "prove" for the subcommand of this name
        run.driver.expect(0, "upgrade", FILE, "--until", "backup");
    }

    void finish() throws IOException {
        run.driver.use(HostsSupplies.release());
        run.softly.assertThat(run.upgradeDirectly()).contains("resuming job");
        run.assertVersion(2);
        run.assertNothingLostOrWrong();
    }
}
