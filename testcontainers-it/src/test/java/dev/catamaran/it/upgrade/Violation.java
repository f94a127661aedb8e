package dev.catamaran.it.upgrade;

/**
 * One broken promise.
 *
 * @param subject the instance or service
 * @param time when it was first seen
 */
record Violation(Rule rule, String observer, String subject, long time) {

    /** The promises, numbered as in {@code docs/how-to/test-the-whole-upgrade.md}. */
    enum Rule {
        MISSING("1: a live instance is missing"),
        UNHEALTHY("1: a live instance is unhealthy"),
        LATE_REGISTRATION("2: a registration does not show in time"),
        LATE_DEREGISTRATION("2: a deregistration does not show in time"),
        FLIPPED_BACK("2: a deregistered instance is back"),
        STALE("3: a dead instance is listed past its deadline"),
        DUPLICATE("4: an instance is listed twice"),
        EMPTY("4: the list is empty while instances live"),
        SWITCHED_ON("5: an instance that was switched off is listed"),
        DISAGREES("6: the list is wrong after quiet"),
        EXPIRED_BY_NACOS("7: Nacos expired a live instance"),
        WRITE_UNDONE("8: an acknowledged persistent write is undone");

        private final String text;

        Rule(String text) {
            this.text = text;
        }
    }

    @Override
    public String toString() {
        return "%s rule %s at %s: %s"
                .formatted(Recording.timeOfDay(time), rule.text, observer, subject);
    }
}
