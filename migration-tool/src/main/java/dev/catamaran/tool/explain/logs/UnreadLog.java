package dev.catamaran.tool.explain.logs;

/**
 * A file or folder that was not read, or not to its end.
 *
 * @param path as the operator can find it; a file in an archive follows the archive's path
 * @param why what is wrong with it
 */
public record UnreadLog(String path, String why) {}
