package dev.catamaran.legacyraft.shared;

/**
 * Which terms are believed. A forged or broken one far ahead would shut the real leader out (spec:
 * legacy-raft 9.2 S1), but a member that starts with an empty folder beside servers that have taken
 * ten thousand changes is as far behind. So what is far ahead counts once a member has said it
 * several times.
 */
final class Terms {

    /** 1.x adds a hundred with each publish, and no term is saved for long. */
    private static final long MAX_JUMP = 1_000_000;

    /** More than any cluster comes to; timestamps that are made of terms still fit above it. */
    private static final long MAX = 1L << 42;

    private static final int TIMES = 3;

    private Terms() {}

    /** What a member said that was too far ahead, and how often in a row. */
    record Claim(long term, int times) {}

    /** Whether a term that a member says it is in can be true; counts what is far ahead. */
    static boolean believes(StepContext context, String member, long term) {
        if (!isFar(context, term)) {
            context.claims.remove(member);
            return true;
        }
        if (term > MAX) {
            return false;
        }
        Claim before = context.claims.getOrDefault(member, new Claim(term, 0));
        boolean again = Math.abs(term - before.term()) <= MAX_JUMP;
        Claim now = new Claim(term, again ? before.times() + 1 : 1);
        context.claims.put(member, now);
        if (now.times() == TIMES) {
            context.note("term-believed member=" + member + " term=" + term);
        }
        return now.times() >= TIMES;
    }

    private static boolean isFar(StepContext context, long term) {
        return term > Math.max(context.held.term(), context.leaderTerm) + MAX_JUMP;
    }
}
