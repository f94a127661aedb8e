package dev.catamaran.tool.release;

/** The way off embedded Derby, in the words that every refusal and plan uses. */
public final class DerbyRemedy {

    public static final String TEXT =
            "stop all servers, import their homes together (catamaran schema import-derby HOME..."
                + " --url JDBC_URL), start the same release on MySQL, and upgrade then. Copy the"
                + " data out of containers before you remove them, and out of pods before you stop"
                + " them; see docs/tool/derby.md";

    private DerbyRemedy() {}
}
