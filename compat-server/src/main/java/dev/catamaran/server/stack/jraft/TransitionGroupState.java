package dev.catamaran.server.stack.jraft;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import com.google.protobuf.ByteString;
import dev.catamaran.server.stack.Checkpoint;
import dev.catamaran.server.stack.jraft.TransitionEntries.Snapshot;
import dev.catamaran.server.transition.AuditChain;
import dev.catamaran.server.transition.AuditNote;
import dev.catamaran.server.transition.AuditText;
import dev.catamaran.server.transition.Move;
import dev.catamaran.server.transition.TransitionState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of {@code catamaran_transition}: one value, replaced by compare-and-set on its
 * revision.
 */
final class TransitionGroupState implements GroupState {

    static final String OPERATION = "TRANSITION";

    /** Puts a note on record and moves nothing. Versions without an audit skip such entries. */
    static final String NOTE = "AUDIT";

    /** Tells how far the mirror has come. Versions that do not know it skip such entries. */
    private static final String CHECKPOINT = "CHECKPOINT";

    /** No note of ours is longer; see {@link AuditText}. */
    private static final int LONGEST_NOTE = 65_536;

    /** What a proposer is told whose entry came second. */
    static final String REFUSED = "another entry came first";

    private static final String FILE = "transition.json";
    private static final Logger LOG = LoggerFactory.getLogger(TransitionGroupState.class);

    private final TransitionEntries entries = new TransitionEntries();
    private final List<Consumer<TransitionState>> listeners = new CopyOnWriteArrayList<>();

    /** Older moves are in the logs of the members only; an upgrade takes about ten. */
    private static final int REMEMBERED = 200;

    private volatile List<Move> history = List.of(new Move(TransitionState.START, 0, ""));

    private volatile AuditChain audit = AuditChain.EMPTY;

    private volatile Optional<Checkpoint> checkpoint = Optional.empty();

    Optional<Checkpoint> checkpoint() {
        return checkpoint;
    }

    /** What is on record. */
    AuditChain audit() {
        return audit;
    }

    TransitionState applied() {
        return history.get(history.size() - 1).state();
    }

    /** The newest moves, oldest first. */
    List<Move> history() {
        return history.stream().filter(move -> move.state().revision() > 0).toList();
    }

    void onApplied(Consumer<TransitionState> listener) {
        listeners.add(listener);
    }

    WriteRequest entry(Move next) {
        return Payloads.request(Groups.TRANSITION, OPERATION, entries.encode(next));
    }

    WriteRequest entry(Checkpoint next) {
        return Payloads.request(Groups.TRANSITION, CHECKPOINT, entries.encode(next));
    }

    WriteRequest entry(AuditNote note) {
        byte[] text = AuditText.of(note).getBytes(StandardCharsets.UTF_8);
        return Payloads.request(Groups.TRANSITION, NOTE, text);
    }

    @Override
    public String apply(WriteRequest request, long index) throws UnreadableEntryException {
        if (request.getOperation().equals(NOTE)) {
            audit = audit.with(note(request.getData()));
            return "";
        }
        if (request.getOperation().equals(CHECKPOINT)) {
            checkpoint = Optional.of(entries.decodeCheckpoint(note(request.getData())));
            return "";
        }
        if (!request.getOperation().equals(OPERATION)) {
            throw new UnreadableEntryException("unknown operation " + request.getOperation());
        }
        Move next;
        try {
            next = entries.decode(request.getData().toByteArray());
        } catch (IOException e) {
            throw new UnreadableEntryException(String.valueOf(e.getMessage()));
        }
        if (!next.state().follows(applied())) {
            return REFUSED;
        }
        audit = audit.with(AuditText.of(next));
        publish(Stream.concat(history.stream(), Stream.of(next)).toList());
        return "";
    }

    /** The text of a note as its proposer wrote it, whatever kinds later versions may know. */
    private String note(ByteString data) throws UnreadableEntryException {
        String text = data.toStringUtf8();
        if (text.length() > LONGEST_NOTE
                || text.chars().anyMatch(Character::isISOControl)
                || !entries.isObject(text)) {
            throw new UnreadableEntryException("a note that is no JSON object in one line");
        }
        return text;
    }

    private void publish(List<Move> moves) {
        history = moves.subList(Math.max(0, moves.size() - REMEMBERED), moves.size());
        TransitionState next = applied();
        for (Consumer<TransitionState> listener : listeners) {
            try {
                listener.accept(next);
            } catch (RuntimeException e) {
                // The state machine must go on; the listener's owner sees its own trouble.
                LOG.error("transition listener failed revision={}", next.revision(), e);
            }
        }
    }

    @Override
    public Callable<SnapshotFile> capture() {
        Snapshot captured = new Snapshot(history, audit, checkpoint);
        return () -> new SnapshotFile(entries.encode(captured), "");
    }

    @Override
    public String snapshotFileName() {
        return FILE;
    }

    @Override
    public void load(SnapshotFile file) throws IOException {
        Snapshot loaded = entries.decodeSnapshot(file.bytes());
        audit = loaded.audit();
        checkpoint = loaded.checkpoint();
        if (!loaded.moves().equals(history)) {
            publish(loaded.moves());
        }
    }
}
