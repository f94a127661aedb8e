package dev.catamaran.tool.records;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;

/**
 * The first line of an export file: what must follow, so that a torn or edited file is noticed.
 *
 * @param source where the records were read, as an operator names it; never holds credentials
 * @param version version of the server that wrote them, as far as known; empty if unknown
 * @param services number of service lines
 * @param clusters number of cluster lines
 * @param instances number of instance lines
 * @param overrides number of override lines
 * @param digest digest of the services, clusters and instances
 * @param serverWasRunning whether a server ran on the home while it was read, so that its last
 *     writes may be missing
 * @param missing what the source has or may have and the file lacks, in words; empty if the file is
 *     complete
 */
public record ExportHeader(
        String source,
        String version,
        int services,
        int clusters,
        int instances,
        int overrides,
        String digest,
        boolean serverWasRunning,
        List<String> missing) {

    /** Keeps the first line short enough to be read again. */
    private static final int MAX_MISSING = 20;

    private static final int MAX_MISSING_LENGTH = 500;

    public ExportHeader {
        requireNonNull(source, "source is null");
        requireNonNull(version, "version is null");
        requireNonNull(digest, "digest is null");
        missing = List.copyOf(missing);
    }

    /** The header of a complete file. */
    public ExportHeader(
            String source,
            String version,
            int services,
            int clusters,
            int instances,
            int overrides,
            String digest,
            boolean serverWasRunning) {
        this(
                source,
                version,
                services,
                clusters,
                instances,
                overrides,
                digest,
                serverWasRunning,
                List.of());
    }

    /** The same, of a file that lacks these records. A long list is cut short. */
    public ExportHeader lacking(List<String> records) {
        List<String> named = new ArrayList<>();
        for (String record : records.subList(0, Math.min(records.size(), MAX_MISSING))) {
            int[] kept =
                    record.codePoints()
                            .limit(MAX_MISSING_LENGTH)
                            .filter(c -> Character.getType(c) != Character.SURROGATE)
                            .toArray();
            named.add(new String(kept, 0, kept.length));
        }
        if (records.size() > named.size()) {
            named.add("and " + (records.size() - named.size()) + " more");
        }
        return new ExportHeader(
                source,
                version,
                services,
                clusters,
                instances,
                overrides,
                digest,
                serverWasRunning,
                named);
    }

    /** Whether both describe the same records. */
    boolean agreesWith(ExportHeader other) {
        return services == other.services
                && clusters == other.clusters
                && instances == other.instances
                && overrides == other.overrides
                && digest.equals(other.digest);
    }

    /** Its counts and digest, for people. */
    String text() {
        return services
                + " services, "
                + clusters
                + " clusters, "
                + instances
                + " instances, "
                + overrides
                + " overrides, digest "
                + digest;
    }

    /** The same, of a home that was read while a server ran on it or not. */
    public ExportHeader besideServer(boolean running) {
        return new ExportHeader(
                source, version, services, clusters, instances, overrides, digest, running,
                missing);
    }

    /** The header of these records. */
    public static ExportHeader of(RecordSet records, String source, String version) {
        int services = records.table().serviceCount();
        int instances = records.table().instanceCount();
        return new ExportHeader(
                source,
                version,
                services,
                records.table().recordCount() - services - instances,
                instances,
                records.overrides().size(),
                records.table().digest().hex(),
                false);
    }
}
