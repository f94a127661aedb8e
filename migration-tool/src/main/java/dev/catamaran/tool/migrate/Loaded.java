package dev.catamaran.tool.migrate;

import static java.util.Objects.requireNonNull;

import dev.catamaran.tool.records.RecordSet;
import java.util.List;

/** What came of reading a source. */
public sealed interface Loaded {

    /**
     * It was read.
     *
     * @param records what it holds
     * @param version what wrote or serves it, as far as known; may be empty
     * @param hidesEmptyClusters whether clusters without instances cannot be seen there
     * @param missing records that it has and that could not be read, each with what to do
     * @param doubts reasons why a live server may not have shown everything, each with what to do
     */
    record Records(
            RecordSet records,
            String version,
            boolean hidesEmptyClusters,
            List<String> missing,
            List<String> doubts)
            implements Loaded {
        public Records {
            requireNonNull(records, "records is null");
            requireNonNull(version, "version is null");
            missing = List.copyOf(missing);
            doubts = List.copyOf(doubts);
        }

        /** A source that was read whole. */
        public Records(RecordSet records, String version, boolean hidesEmptyClusters) {
            this(records, version, hidesEmptyClusters, List.of(), List.of());
        }

        /** The records that no 2.x server or stack can hold, each with what to do. */
        public List<String> unfitFor2x() {
            return Holdable.of(records).leftBehind();
        }
    }

    /**
     * It must not be used.
     *
     * @param text what is wrong, where, and what to do
     */
    record Refused(String text) implements Loaded {
        public Refused {
            requireNonNull(text, "text is null");
        }
    }
}
