package dev.catamaran.tool.home;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Paths as operators type them. {@link Path#normalize} alone is wrong for these: to the operating
 * system, {@code link/..} is the parent of the link's target.
 */
public final class TypedPath {

    private TypedPath() {}

    /**
     * A path that is safe to normalize: a leading {@code ~} is expanded, as no shell does it in
     * {@code --out=~/file}, and {@code ..} is resolved. Other paths stay as they were typed.
     */
    public static Path of(String text) {
        Path path = Path.of(text);
        if ((text.equals("~") || text.startsWith("~/")) && !Files.exists(path.getName(0))) {
            path = Path.of(System.getProperty("user.home"), text.substring(1));
        }
        return withoutParentSteps(path);
    }

    private static Path withoutParentSteps(Path typed) {
        Path path = typed.toAbsolutePath();
        for (Path head = path; head != null; head = head.getParent()) {
            if (head.endsWith("..")) {
                return append(real(head), path, head.getNameCount());
            }
        }
        return typed;
    }

    /** The one name of a folder or file: absolute, with all links resolved as far as it exists. */
    public static Path real(Path typed) {
        Path path = typed.toAbsolutePath();
        for (Path head = path; head != null; head = head.getParent()) {
            try {
                return append(head.toRealPath(), path, head.getNameCount());
            } catch (IOException missing) {
                // whoever opens the path reports that
            }
        }
        return path.normalize();
    }

    private static Path append(Path start, Path path, int from) {
        int count = path.getNameCount();
        return (from == count ? start : start.resolve(path.subpath(from, count))).normalize();
    }
}
