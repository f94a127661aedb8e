package dev.catamaran.tool.explain;

import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.live.nacos.ClusterAccess;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.ServerReply;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads audits from members and from files in which they were kept. */
public final class AuditReader {

    /** Entries of one answer; some hundred KB. */
    private static final int PAGE = 500;

    /** Far more than a member keeps; ends the reading of one that never ends. */
    private static final int MAX_LINES = 1_000_000;

    /** Files of this size hold the upgrades of a lifetime. */
    private static final int MAX_FILE = 256 * 1024 * 1024;

    private AuditReader() {}

    /**
     * All that a member has on record.
     *
     * @throws IOException if it does not answer, or has no audit
     */
    public static AuditLines live(URI member, ClusterAccess access) throws IOException {
        try (HttpAsk ask = new HttpAsk(access)) {
            return live(member, ask);
        }
    }

    static AuditLines live(URI member, LiveReader.Ask ask) throws IOException {
        List<String> lines = new ArrayList<>();
        long after = 0;
        while (lines.size() < MAX_LINES) {
            ServerCall call =
                    ServerCall.atRoot("/catamaran/v1/audit").with("after", Long.toString(after));
            ServerReply answer = ask.get(member, call.with("limit", Integer.toString(PAGE)));
            if (!answer.isOk()) {
                throw new IOException(
                        member + " has no audit: it is no Catamaran member, or an older one");
            }
            List<String> page = answer.text().lines().toList();
            lines.addAll(page);
            AuditLines known = AuditLines.of(member.toString(), lines);
            if (page.isEmpty() || known.problem().isPresent()) {
                return known;
            }
            after = known.lines().lastKey();
        }
        throw new IOException(member + " answers more than " + MAX_LINES + " entries");
    }

    /**
     * What was kept in a file.
     *
     * @throws IOException if it cannot be read
     */
    public static AuditLines file(Path file) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            byte[] bytes = in.readNBytes(MAX_FILE + 1);
            if (bytes.length > MAX_FILE) {
                throw new IOException(file + " is larger than " + MAX_FILE + " bytes");
            }
            return AuditLines.of(file.toString(), SavedText.lines(bytes));
        }
    }
}
