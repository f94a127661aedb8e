package dev.catamaran.tool.upgrade.file;

import java.util.List;

/** The part of an upgrade file that describes a platform whose commands the driver supplies. */
public sealed interface Deployment permits Hosts, Compose, Kubernetes {

    /** Whether the platform has this command. */
    boolean has(CommandName name, boolean withCompanion);

    /** The programs that the driver's machine needs. */
    List<String> programs();
}
