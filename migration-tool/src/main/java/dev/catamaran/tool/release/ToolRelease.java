package dev.catamaran.tool.release;

/** The release of Catamaran itself. */
public final class ToolRelease {

    private ToolRelease() {}

    /**
     * What {@code catamaran --version} prints, from the version that the build wrote into the jar.
     */
    public static String title() {
        String version = ToolRelease.class.getPackage().getImplementationVersion();
        return "catamaran " + (version == null ? "(not from a jar)" : version);
    }
}
