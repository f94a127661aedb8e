package dev.catamaran.tool.upgrade.file;

import java.util.Set;

/** A deployment on Docker engines. */
public sealed interface EngineDeployment extends Deployment permits Compose, DockerRun {
    /** Holds the saved settings and the backups; relative to the upgrade file. */
    String dir();

    /** The image of Catamaran. */
    String image();

    String nacos2Image();

    /** Nacos 2.x mounts the member's volume, so no data is handed back. */
    @Override
    default Set<CommandName> idleCommands() {
        return Set.of(CommandName.PREPARE_RETURN);
    }

    @Override
    default String target() {
        return nacos2Image();
    }

    @Override
    default Deployment withPlugins(TargetPlugins plugins) {
        return withTarget(plugins.image());
    }
}
