package dev.catamaran.tool.upgrade.file;

import java.util.List;
import java.util.Set;

/** The part of an upgrade file that describes a platform whose commands the driver supplies. */
public sealed interface Deployment permits Hosts, EngineDeployment, Kubernetes {

    /** The commands for which the platform has nothing to do. */
    Set<CommandName> idleCommands();

    /** The programs that the driver's machine needs. */
    List<String> programs();

    /** The same with another archive or image as its target. */
    Deployment withTarget(String target);

    /** Whether a second job finds the servers where the file describes them. */
    default boolean takesSeveralJobs() {
        return true;
    }

    /** The archive or image of its target. */
    String target();

    /** The same with another target, which gets these plugins. */
    default Deployment withPlugins(TargetPlugins plugins) {
        return withTarget(plugins.release());
    }
}
