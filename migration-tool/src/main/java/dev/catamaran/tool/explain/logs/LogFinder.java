package dev.catamaran.tool.explain.logs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds logs below folders. It follows links, and lists a folder once however it is reached. */
final class LogFinder {

    private final Set<Path> visited = new HashSet<>();
    private final Consumer<UnreadLog> unread;

    LogFinder(Consumer<UnreadLog> unread) {
        this.unread = unread;
    }

    /** Whether an earlier call has listed this folder. */
    boolean hasVisited(Path folder) {
        try {
            return visited.contains(folder.toRealPath());
        } catch (IOException reportedWhenListed) {
            return false;
        }
    }

    /** Logs, and archives that may hold some; the files of a folder precede its subfolders. */
    List<Path> below(Path folder) {
        List<Path> found = new ArrayList<>();
        List<Path> children = list(folder);
        for (Path child : children) {
            String name = child.getFileName().toString();
            if (Files.isRegularFile(child)) {
                if (LogNames.isLog(name) || LogNames.isBundle(name)) {
                    found.add(child);
                }
            } else if (!Files.exists(child) && mayLeadToLogs(name)) {
                String why =
                        Files.isSymbolicLink(child)
                                ? "it is a link whose target is missing"
                                : "it cannot be opened";
                unread.accept(new UnreadLog(child.toString(), why));
            }
        }
        children.stream().filter(Files::isDirectory).forEach(child -> found.addAll(below(child)));
        return found;
    }

    /** A name without an extension may be that of a folder. */
    private static boolean mayLeadToLogs(String name) {
        return LogNames.isLog(name)
                || LogNames.isBundle(name)
                || !name.matches(".*\\.\\p{Alpha}.*");
    }

    private List<Path> list(Path folder) {
        try (Stream<Path> children = Files.list(folder)) {
            return visited.add(folder.toRealPath()) ? children.sorted().toList() : List.of();
        } catch (IOException e) {
            unread.accept(new UnreadLog(folder.toString(), why(e)));
        } catch (UncheckedIOException e) {
            unread.accept(new UnreadLog(folder.toString(), String.valueOf(e.getMessage())));
        }
        return List.of();
    }

    private static String why(IOException e) {
        if (e instanceof AccessDeniedException) {
            return "this user may not read it";
        }
        return e instanceof NoSuchFileException ? "it is gone" : String.valueOf(e.getMessage());
    }
}
