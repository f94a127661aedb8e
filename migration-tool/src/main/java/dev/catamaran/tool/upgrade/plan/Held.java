package dev.catamaran.tool.upgrade.plan;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;

/**
 * The journal's record of something that a job has changed for a while, with all that its release
 * needs. A switch is held only if it was on. Released jobs have these names, so never change one.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "hold")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Held.Pushes.class, name = "pushes"),
    @JsonSubTypes.Type(value = Held.Checks.class, name = "checks"),
    @JsonSubTypes.Type(value = Held.StoredChecks.class, name = "stored-checks"),
    @JsonSubTypes.Type(value = Held.Setting.class, name = "setting"),
    @JsonSubTypes.Type(value = Held.TokenLifetime.class, name = "token-lifetime"),
    @JsonSubTypes.Type(value = Held.TokenCache.class, name = "token-cache")
})
public sealed interface Held {

    /** What may remain if the job does not release it, as a sentence. */
    String describe();

    record Pushes(String server) implements Held {
        @Override
        public String describe() {
            return "The pushes of %s may still be held.".formatted(server);
        }
    }

    /** The expiry checks in one server's memory. */
    record Checks(String server) implements Held {
        @Override
        public String describe() {
            return "The expiry checks of %s may still be paused.".formatted(server);
        }
    }

    /** The expiry checks by the switch that the cluster stores. */
    record StoredChecks() implements Held {
        @Override
        public String describe() {
            return "The expiry checks of the cluster may still be paused.";
        }
    }

    record Setting(String key, String server, int formerValue) implements Held {
        @Override
        public String describe() {
            return "The setting %s at %s may not be %d again.".formatted(key, server, formerValue);
        }
    }

    record TokenCache() implements Held {
        @Override
        public String describe() {
            return "The servers' token cache may still be on.";
        }
    }

    record TokenLifetime(long formerSeconds) implements Held {
        @Override
        public String describe() {
            return "Tokens may still have a shorter lifetime than your %d s."
                    .formatted(formerSeconds);
        }
    }
}
