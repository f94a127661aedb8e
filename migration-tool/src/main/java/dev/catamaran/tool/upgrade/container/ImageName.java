package dev.catamaran.tool.upgrade.container;

import dev.catamaran.tool.upgrade.plan.Finding;

/** Rules for the names of images. */
public final class ImageName {

    /** The repository of the images that are kept for the way back. */
    public static final String PINNED = "localhost/nacos-before-upgrade";

    private ImageName() {}

    /** Whether a pull may bring another release: the name has no tag or latest, and no digest. */
    public static boolean floats(String image) {
        String last = image.substring(image.lastIndexOf('/') + 1);
        return !last.contains("@") && (!last.contains(":") || last.endsWith(":latest"));
    }

    public static Finding floatingFinding(String image) {
        String evidence = image + " may become another release at the next pull";
        String remedy = "name the image with a version as its tag, or with a digest";
        return new Finding("", "floating-image", evidence, remedy);
    }
}
