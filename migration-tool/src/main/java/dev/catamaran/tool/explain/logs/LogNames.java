package dev.catamaran.tool.explain.logs;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the name of a file tells about its content. */
final class LogNames {

    static final String WANTED =
            "naming-server.log, naming-raft.log, protocol-raft.log or alipay-jraft.log";

    private static final Pattern NACOS_LOG =
            Pattern.compile("(?i)naming-server|naming-raft|protocol-raft|alipay-jraft");

    /**
     * Docker's json-file driver and the kubelet name the output of a container so; RocksDB has
     * 000004.log.
     */
    private static final Pattern CONTAINER_LOG =
            Pattern.compile("(.*-json|0|[1-9]\\d{0,3})\\.log.*");

    private static final Pattern BUNDLE =
            Pattern.compile("(?i).*\\.(zip|7z|rar|tgz|txz|tar(\\.\\w+)?)");

    private static final Pattern COMPRESSED = Pattern.compile("(?i).*\\.(gz|xz|zip|tgz|txz)");

    /** Other files of the server in whose folder they lie. */
    private static final Pattern SAME_SERVER = Pattern.compile("nacos|start|\\d+");

    private LogNames() {}

    static boolean isLog(String name) {
        return !isHidden(name)
                && (NACOS_LOG.matcher(name).find() || CONTAINER_LOG.matcher(name).matches());
    }

    /** Whether it may hold several files, among them logs. */
    static boolean isBundle(String name) {
        return !isHidden(name) && BUNDLE.matcher(name).matches();
    }

    static boolean isCompressed(String name) {
        return COMPRESSED.matcher(name).matches();
    }

    /** The server that a name such as {@code node1-naming-raft.log} stands for, or "". */
    static String server(String name) {
        Matcher known = NACOS_LOG.matcher(name);
        if (known.find()) {
            return name.substring(0, known.start()).replaceFirst("[-_. ]+$", "");
        }
        String base = name.replaceFirst("(?i)\\.(log|out|txt|json|gz|xz|zip)\\b.*", "");
        return SAME_SERVER.matcher(base).matches() ? "" : base;
    }

    /** Swap files of editors, and the resource forks that macOS adds to copies. */
    private static boolean isHidden(String name) {
        return name.startsWith(".");
    }
}
