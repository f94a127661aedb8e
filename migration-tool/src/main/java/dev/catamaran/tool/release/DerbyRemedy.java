package dev.catamaran.tool.release;

/** What to do with a cluster on embedded Derby, in the words that every refusal and plan uses. */
public final class DerbyRemedy {

    public static final String TEXT =
            UpgradePolicy.OFFLINE_OFFER
                    + ". To move to MySQL instead, use catamaran schema import-derby; see"
                    + " docs/tool/derby.md";

    private DerbyRemedy() {}
}
