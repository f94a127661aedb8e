package dev.catamaran.server.stack.legacy;

import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.registry.v1.InstanceListText;
import dev.catamaran.server.stack.WriteOrigin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Commands of one service that wait for the one before them. All that came meanwhile is carried out
 * as one change: 1.x writes a service's whole list at once, so a hundred changes of it cost as much
 * as one. By the rules that real servers share it must be so, because real followers take changes
 * in the order in which they come, and a list made from the copy while another is under way would
 * not hold what that one adds. Loop thread only.
 */
final class ServiceBatches {

    /** Commands of one service that wait for one change; more are refused at once. */
    private static final int MAX_PENDING = 1_000;

    /** A command, and who waits for its result. */
    record Waiting(
            RegistryCommand command,
            WriteOrigin origin,
            CompletableFuture<CommandCodec.Result> result) {}

    /**
     * What a batch comes to.
     *
     * @param pieces the last value of each key, in order
     * @param accepted those whose result is that of the pieces
     */
    record Batch(List<WritePlan.Piece> pieces, List<Waiting> accepted) {
        Batch {
            pieces = List.copyOf(pieces);
            accepted = List.copyOf(accepted);
        }
    }

    private final Set<ServiceKey> busy = new HashSet<>();
    private final Map<ServiceKey, List<Waiting>> pending = new HashMap<>();

    /** Lets a command wait for its service's turn; true if the service is to take one now. */
    boolean begins(Waiting waiting) {
        ServiceKey service = waiting.command().service();
        List<Waiting> others = pending.computeIfAbsent(service, any -> new ArrayList<>());
        if (others.size() < MAX_PENDING) {
            others.add(waiting);
        } else {
            waiting.result().complete(CommandCodec.Result.tooMany(MAX_PENDING));
        }
        return busy.add(service);
    }

    /** Those that came meanwhile, whose turn it is now; the turn is over when there are none. */
    List<Waiting> next(ServiceKey service) {
        List<Waiting> came = pending.remove(service);
        if (came == null) {
            busy.remove(service);
            return List.of();
        }
        return came;
    }

    /**
     * Plans commands of one service, each on what the one before it makes. Those that make it too
     * large are refused.
     *
     * @param held what this member holds
     * @param stored the service in it, as records
     * @param recent any version of its list; what has not changed is taken from it
     * @param unreadable whether what it holds of the service cannot be read as records
     * @param clockMs since 1970; see {@link WritePlan#of}
     */
    static Batch plan(
            Held held,
            Optional<ServiceEntry> stored,
            InstanceListText recent,
            boolean unreadable,
            List<Waiting> commands,
            long clockMs) {
        Batch all = planAll(held, stored, recent, unreadable, commands, clockMs);
        Optional<String> tooLarge = ValueSize.refusal(held, all.pieces());
        if (tooLarge.isEmpty()) {
            return all;
        }
        List<Waiting> fitting = ValueSize.fitting(held, stored, all.accepted(), clockMs);
        Batch some = planAll(held, stored, recent, unreadable, fitting, clockMs);
        boolean fits =
                fitting.size() < all.accepted().size()
                        && ValueSize.refusal(held, some.pieces()).isEmpty();
        Batch batch = fits ? some : new Batch(List.of(), List.of());
        for (Waiting waiting : all.accepted()) {
            if (!batch.accepted().contains(waiting)) {
                waiting.result().complete(CommandCodec.Result.rejected(tooLarge.get()));
            }
        }
        return batch;
    }

    private static Batch planAll(
            Held held,
            Optional<ServiceEntry> stored,
            InstanceListText recent,
            boolean unreadable,
            List<Waiting> commands,
            long clockMs) {
        Optional<ServiceEntry> now = stored;
        Optional<DamagedService> damagedBefore =
                unreadable && !commands.isEmpty()
                        ? Optional.of(
                                DamagedService.read(held, commands.get(0).command().service()))
                        : Optional.empty();
        Optional<DamagedService> damaged = damagedBefore;
        Optional<SwitchRecord> switches = Optional.empty();
        List<Waiting> accepted = new ArrayList<>();
        for (Waiting waiting : commands) {
            if (waiting.command() instanceof RegistryCommand.PutSwitches put) {
                switches = Optional.of(put.record());
                accepted.add(waiting);
                continue;
            }
            if (waiting.origin().kind() == WriteOrigin.Kind.MIRROR) {
                damaged = damaged.map(DamagedService::withoutDamage);
            }
            Optional<String> refusal = WritePlan.refusal(damaged, waiting.command());
            if (refusal.isPresent()) {
                waiting.result().complete(CommandCodec.Result.rejected(refusal.get()));
                continue;
            }
            now = WritePlan.after(now, waiting.command(), clockMs);
            damaged = damaged.map(service -> service.after(waiting.command(), clockMs));
            accepted.add(waiting);
        }
        if (accepted.isEmpty()) {
            return new Batch(List.of(), accepted);
        }
        ServiceKey service = accepted.get(0).command().service();
        List<WritePlan.Piece> pieces =
                switches.isPresent()
                        ? WritePlan.switches(held, switches.get())
                        : damaged.isPresent()
                                ? damaged.get().pieces(held, damagedBefore.orElseThrow())
                                : WritePlan.pieces(held, service, stored, now, recent);
        boolean repair =
                accepted.stream()
                        .anyMatch(
                                waiting -> WritePlan.isRepair(waiting.command(), waiting.origin()));
        return new Batch(
                pieces.isEmpty() && repair ? WritePlan.again(held, service) : pieces, accepted);
    }
}
