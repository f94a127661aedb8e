package dev.catamaran.tool.release;

import dev.catamaran.judgement.MemberVersion;
import java.util.List;
import java.util.Optional;

/** A known vulnerability of Nacos, from the table of releases. */
public record Advisory(
        String id,
        String effect,
        boolean isCritical,
        ReleaseRange affected,
        Condition condition,
        String source) {

    /** The configuration in which an affected release is vulnerable. */
    public enum Condition {
        ALWAYS,
        AUTHENTICATION,
        NO_AUTHENTICATION,
        /** Nacos 1.x opens its raft port only in a cluster, and later releases always. */
        RAFT_PORT
    }

    record Entry(
            String effect,
            boolean critical,
            ReleaseRange affected,
            Optional<Condition> condition,
            String source) {

        Advisory named(String id) {
            return new Advisory(
                    id, effect, critical, affected, condition.orElse(Condition.ALWAYS), source);
        }
    }

    public static final List<Advisory> ALL =
            ReleaseTable.CURRENT.advisories().entrySet().stream()
                    .map(one -> one.getValue().named(one.getKey()))
                    .toList();

    public boolean applies(MemberVersion release, boolean authenticates, boolean isCluster) {
        boolean holds =
                switch (condition) {
                    case ALWAYS -> true;
                    case AUTHENTICATION -> authenticates;
                    case NO_AUTHENTICATION -> !authenticates;
                    case RAFT_PORT -> isCluster || Trait.SERVES_GRPC.test(release);
                };
        return holds && affected.contains(release);
    }

    public String title() {
        return "%s (%s)".formatted(id, effect);
    }

    /** The first release with the fix, for an affected one. */
    public MemberVersion fixFor(MemberVersion release) {
        return affected.endAfter(release).orElseThrow();
    }

    public String remedy(MemberVersion release) {
        return (condition == Condition.NO_AUTHENTICATION ? "enable authentication, or " : "")
                + "upgrade to Nacos %s or later".formatted(fixFor(release));
    }
}
