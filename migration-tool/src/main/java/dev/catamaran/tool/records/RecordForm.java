package dev.catamaran.tool.records;

/** The kind and format version in the header line of an export file. */
final class RecordForm {

    static final String HEADER = "catamaran-export";

    /** Raised when older readers would misunderstand the lines. */
    static final int VERSION = 1;

    /**
     * Of a file with a configuration section. Naming alone is still written as {@link #VERSION}.
     */
    static final int WITH_CONFIGURATION = 2;

    private RecordForm() {}
}
