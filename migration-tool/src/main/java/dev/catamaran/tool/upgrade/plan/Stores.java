package dev.catamaran.tool.upgrade.plan;

/**
 * The two stores of a Nacos 2.0 or 2.1 server.
 *
 * @param servesFrom2x whether clients get their answers from the 2.x store
 * @param doubleWrite whether it still keeps the 1.x store
 */
public record Stores(boolean servesFrom2x, boolean doubleWrite) {

    public static final Stores CLOSED = new Stores(true, false);

    public boolean isClosed() {
        return equals(CLOSED);
    }
}
