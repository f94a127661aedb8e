package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.google.protobuf.ByteString;
import dev.catamaran.registry.v2.LogEntries;
import dev.catamaran.registry.v2.PayloadNames;
import dev.catamaran.server.stack.jraft.GroupState.SnapshotFile;
import dev.catamaran.server.stack.jraft.GroupState.SnapshotTooLargeException;
import dev.catamaran.server.stack.jraft.GroupState.UnreadableEntryException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds one group's committed entries to its state. Never throws for what an entry holds: a peer
 * that appends rubbish must not be able to stop the group (spec: jraft-groups 2.4). Such entries
 * are skipped, the way 2.2.3 and later do, and named in {@link UnreadableRaftData}.
 */
final class GroupStateMachine extends StateMachineAdapter {

    /** Larger files cannot be held in memory as one array anyway. */
    private static final long MAX_SNAPSHOT_BYTES = 1L << 30;

    private static final long NOT_LEADING = -1;
    private static final Logger LOG = LoggerFactory.getLogger(GroupStateMachine.class);

    private final String group;
    private final GroupState state;
    private final Executor snapshotExecutor;
    private final UnreadableRaftData damage;
    private volatile long leaderTerm = NOT_LEADING;
    private volatile long lastTerm;
    private volatile Optional<String> error = Optional.empty();

    GroupStateMachine(String group, GroupState state, Executor snapshotExecutor) {
        this.group = requireNonNull(group, "group is null");
        this.state = requireNonNull(state, "state is null");
        this.snapshotExecutor = requireNonNull(snapshotExecutor, "snapshotExecutor is null");
        this.damage = new UnreadableRaftData(group);
    }

    /**
     * The term this member leads the group in, with everything of earlier terms applied; empty when
     * it does not lead.
     */
    Optional<Long> leaderTerm() {
        long term = leaderTerm;
        return term == NOT_LEADING ? Optional.empty() : Optional.of(term);
    }

    /** The last term this member saw a leader in; 0 before the first. */
    long lastTerm() {
        return lastTerm;
    }

    /** Entries that could not be read and that the state lacks. */
    long skipped() {
        return damage.skipped();
    }

    UnreadableRaftData damage() {
        return damage;
    }

    /** Why JRaft stopped this node; empty while it works. */
    Optional<String> error() {
        return damage.snapshotRefusal().or(() -> error);
    }

    @Override
    public void onApply(Iterator entries) {
        while (entries.hasNext()) {
            String answer = apply(entries.getData(), entries.getIndex());
            Closure done = entries.done();
            if (done instanceof Proposal proposal) {
                proposal.applied(answer, entries.getIndex());
            }
            if (done != null) {
                done.run(Status.OK());
            }
            entries.next();
        }
    }

    /** One entry; what its proposer is told. */
    String apply(@Nullable ByteBuffer data, long index) {
        if (data == null) {
            return "";
        }
        try {
            LogEntries.Entry entry = Payloads.read(LogEntries.decode(bytes(data)));
            return entry instanceof LogEntries.Write write
                    ? state.apply(write.request(), index)
                    : "";
        } catch (UnreadableEntryException e) {
            Optional<String> record = recordOf(data);
            damage.entrySkipped(index, record, String.valueOf(e.getMessage()));
            LOG.warn(
                    "entry skipped group={} index={} record={} because={}",
                    group,
                    index,
                    record.orElse("unknown"),
                    e.getMessage());
            return "skipped: " + e.getMessage();
        } catch (RuntimeException e) {
            // A defect of ours must not stop the group on every member at the same entry.
            damage.entrySkipped(index, recordOf(data), e.toString());
            LOG.error("entry skipped group={} index={}", group, index, e);
            return "skipped: " + e;
        }
    }

    private static Optional<String> recordOf(ByteBuffer data) {
        return LogEntries.decode(bytes(data))
                .value()
                .flatMap(
                        entry ->
                                entry instanceof LogEntries.Write write
                                        ? PayloadNames.of(Payloads.data(write.request()))
                                        : Optional.empty());
    }

    /**
     * A skipped entry may be a write that a Nacos leader acknowledged. A snapshot would cut it from
     * the log, and would pass its absence on to the servers that install the snapshot.
     */
    private Optional<String> lacksRecords() {
        return state instanceof RegistryGroupState ? damage.skippedSummary() : Optional.empty();
    }

    private static byte[] bytes(ByteBuffer data) {
        byte[] bytes = new byte[data.remaining()];
        data.duplicate().get(bytes);
        return bytes;
    }

    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
        Optional<String> refusal = state.noSnapshot().or(this::lacksRecords);
        if (refusal.isPresent()) {
            // EIO would stop the group
            done.run(new Status(RaftError.EBUSY, "%s", refusal.get()));
            return;
        }
        Callable<SnapshotFile> captured = state.capture();
        snapshotExecutor.execute(() -> done.run(save(writer, captured)));
    }

    private Status save(SnapshotWriter writer, Callable<SnapshotFile> captured) {
        try {
            SnapshotFile file = captured.call();
            writeDurably(Path.of(writer.getPath(), state.snapshotFileName()), file.bytes());
            LocalFileMeta meta =
                    LocalFileMeta.newBuilder()
                            .setUserMeta(ByteString.copyFromUtf8(file.userMeta()))
                            .build();
            return writer.addFile(state.snapshotFileName(), meta)
                    ? Status.OK()
                    : new Status(RaftError.EIO, "snapshot of %s has no place", group);
        } catch (SnapshotTooLargeException e) {
            LOG.error("snapshot-too-large group={} because=\"{}\"", group, e.getMessage());
            return new Status(RaftError.EBUSY, "%s", e.getMessage());
        } catch (Exception e) {
            LOG.error("snapshot not saved group={}", group, e);
            return new Status(RaftError.EIO, "snapshot of %s: %s", group, e);
        }
    }

    private static void writeDurably(Path file, byte[] bytes) throws IOException {
        try (FileChannel channel =
                FileChannel.open(
                        file,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.TRUNCATE_EXISTING)) {
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            while (buffer.hasRemaining()) {
                channel.write(buffer);
            }
            channel.force(true);
        }
    }

    @Override
    public boolean onSnapshotLoad(SnapshotReader reader) {
        String name = state.snapshotFileName();
        Path path = Path.of(reader.getPath(), name);
        try {
            if (!(reader.getFileMeta(name) instanceof LocalFileMeta meta)) {
                throw new IOException("the snapshot lists no file " + name);
            }
            if (Files.size(path) > MAX_SNAPSHOT_BYTES) {
                throw new IOException(path + " is larger than " + MAX_SNAPSHOT_BYTES + " bytes");
            }
            state.load(
                    new SnapshotFile(Files.readAllBytes(path), meta.getUserMeta().toStringUtf8()));
            damage.forgetSkipped();
            return true;
        } catch (IOException | RuntimeException e) {
            LOG.error("snapshot not loaded group={} file={}", group, path, e);
            damage.snapshotRefused(
                    path,
                    e.getClass() == IOException.class
                            ? String.valueOf(e.getMessage())
                            : e.toString());
            return false;
        }
    }

    @Override
    public void onLeaderStart(long term) {
        lastTerm = term;
        leaderTerm = term;
        LOG.info("leadership taken group={} term={}", group, term);
    }

    @Override
    public void onLeaderStop(Status status) {
        leaderTerm = NOT_LEADING;
        LOG.info("leadership lost group={} because={}", group, status.getErrorMsg());
    }

    @Override
    public void onStartFollowing(LeaderChangeContext context) {
        lastTerm = context.getTerm();
        LOG.info(
                "leader followed group={} term={} leader={}",
                group,
                context.getTerm(),
                context.getLeaderId());
    }

    @Override
    public void onError(RaftException e) {
        leaderTerm = NOT_LEADING;
        error = Optional.of(String.valueOf(e.getMessage()));
        String advice =
                damage.snapshotRefusal()
                        .orElse(
                                "free its disk; the member begins anew by itself once it can"
                                        + " write");
        LOG.error("group-stopped group={} advice={}", group, advice, e);
    }
}
