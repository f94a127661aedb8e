package dev.catamaran.server.ops;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.transition.AuditNote;
import dev.catamaran.server.transition.AuditTrail;
import dev.catamaran.server.transition.Caller;
import dev.catamaran.server.transition.TransitionGroup;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Puts on record what was ordered and what became of it, wherever the transition group is led. */
public final class AuditDesk {

    /** Path below {@code /catamaran/v1/internal/} on which members send notes to the leader. */
    public static final String PATH = "audit";

    private static final Logger LOG = LoggerFactory.getLogger(AuditDesk.class);
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Duration FORWARD = Duration.ofSeconds(5);
    private static final int OK = 200;

    /** Together longer than an election. */
    private static final int TRIES = 8;

    private static final Executor LATER = CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS);

    private final AuditTrail trail;
    private final TransitionGroup group;
    private final MemberClient client;
    private final String self;

    /**
     * A desk.
     *
     * @param trail takes what this member puts on record while it leads
     * @param group says who leads
     * @param client reaches the leader
     * @param self address of this member
     */
    public AuditDesk(AuditTrail trail, TransitionGroup group, MemberClient client, String self) {
        this.trail = requireNonNull(trail, "trail is null");
        this.group = requireNonNull(group, "group is null");
        this.client = requireNonNull(client, "client is null");
        this.self = requireNonNull(self, "self is null");
    }

    /**
     * Notes an order before it is followed, on the leader. Completes with whether it is on record;
     * an order that is not must not be followed.
     */
    CompletableFuture<Boolean> ordered(Caller caller, String what, Map<String, String> details) {
        return trail.record(note(AuditNote.Kind.ORDER, Optional.of(caller), what, details))
                .exceptionally(
                        unknown -> {
                            LOG.warn("audit-unknown what=\"{}\" because={}", what, unknown);
                            return false;
                        });
    }

    /**
     * Notes something, from any member; what does not get on record, because nobody leads the
     * group, is in this member's log.
     */
    public void tell(
            AuditNote.Kind kind,
            Optional<Caller> caller,
            String what,
            Map<String, String> details) {
        tell(note(kind, caller, what, details), TRIES);
    }

    /** A note whose answer was lost may be on record twice, which is better than not at all. */
    private void tell(AuditNote note, int tries) {
        send(note)
                .whenComplete(
                        (recorded, failure) -> {
                            if (failure == null && recorded) {
                                return;
                            }
                            if (tries == TRIES || tries == 1) {
                                LOG.warn(
                                        "not-on-record note={} triesLeft={} because={}",
                                        note,
                                        tries - 1,
                                        String.valueOf(failure));
                            }
                            if (tries > 1) {
                                LATER.execute(() -> tell(note, tries - 1));
                            }
                        });
    }

    private AuditNote note(
            AuditNote.Kind kind,
            Optional<Caller> caller,
            String what,
            Map<String, String> details) {
        return new AuditNote(kind, System.currentTimeMillis(), self, caller, what, details);
    }

    private CompletableFuture<Boolean> send(AuditNote note) {
        Optional<String> leader = group.leader();
        if (group.isLeader() || leader.isEmpty()) {
            return trail.record(note);
        }
        return client.send(
                        "POST",
                        leader.get(),
                        Leadership.INTERNAL + PATH,
                        "application/json",
                        JSON.writeValueAsBytes(note),
                        FORWARD)
                .thenApply(response -> response.status() == OK);
    }

    /** A note that another member sent. */
    public CompletableFuture<OpsAnswer> recordHere(byte[] body) {
        AuditNote note;
        try {
            note = JSON.readValue(body, AuditNote.class);
        } catch (JacksonException noNote) {
            return CompletableFuture.completedFuture(
                    new OpsAnswer(OpsAnswer.ILLEGAL, "{\"recorded\":false}"));
        }
        return trail.record(note)
                .handle(
                        (recorded, failure) ->
                                failure == null && recorded
                                        ? new OpsAnswer(OpsAnswer.OK, "{\"recorded\":true}")
                                        : new OpsAnswer(OpsAnswer.NOT_NOW, "{\"recorded\":false}"));
    }
}
