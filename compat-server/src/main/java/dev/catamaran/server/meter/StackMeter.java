package dev.catamaran.server.meter;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.server.mirror.CommandKind;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Stands before both stacks and counts what is written to them: how long clients waited for each,
 * and what the mirror copied.
 */
public final class StackMeter {

    private final LongSupplier nanoClock;
    private final Map<Stack, Map<Outcome, Timer>> clients = new EnumMap<>(Stack.class);
    private final Map<CommandKind, Counter> copied;
    private final Map<CommandKind, Counter> failed;

    /** How a write ended; see {@link WriteResult}. */
    private enum Outcome {
        DONE,
        NOT_NOW,
        UNKNOWN,
        REJECTED;

        static Outcome of(WriteResult result) {
            if (result instanceof WriteResult.Done) {
                return DONE;
            }
            if (result instanceof WriteResult.NotNow) {
                return NOT_NOW;
            }
            return result instanceof WriteResult.Rejected ? REJECTED : UNKNOWN;
        }
    }

    /**
     * Registers all series, at zero.
     *
     * @param nanoClock a clock that only goes forward
     */
    public StackMeter(MeterRegistry registry, LongSupplier nanoClock) {
        this.nanoClock = requireNonNull(nanoClock, "nanoClock is null");
        this.copied = counters(registry, Metric.MIRROR_COPIED);
        this.failed = counters(registry, Metric.MIRROR_FAILED);
        for (Stack stack : Stack.values()) {
            Map<Outcome, Timer> timers = new EnumMap<>(Outcome.class);
            for (Outcome outcome : Outcome.values()) {
                timers.put(
                        outcome,
                        Metric.WRITE_SECONDS.timer(
                                registry, "stack", word(stack), "outcome", word(outcome)));
            }
            clients.put(stack, timers);
        }
    }

    private static Map<CommandKind, Counter> counters(MeterRegistry registry, Metric metric) {
        Map<CommandKind, Counter> counters = new EnumMap<>(CommandKind.class);
        for (CommandKind kind : CommandKind.values()) {
            counters.put(kind, metric.counter(registry, "record", kind.word()));
        }
        return Collections.unmodifiableMap(counters);
    }

    static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    /**
     * The same stack, counted. A proxy passes on every method there is, also those that the port
     * gets later.
     */
    public RegistryStack over(RegistryStack stack) {
        return (RegistryStack)
                Proxy.newProxyInstance(
                        RegistryStack.class.getClassLoader(),
                        new Class<?>[] {RegistryStack.class},
                        (proxy, method, arguments) -> {
                            if (method.getName().equals("submit")) {
                                return submit(
                                        stack,
                                        (RegistryCommand) arguments[0],
                                        (WriteOrigin) arguments[1]);
                            }
                            try {
                                return method.invoke(stack, arguments);
                            } catch (InvocationTargetException thrown) {
                                throw thrown.getCause();
                            }
                        });
    }

    private CompletableFuture<WriteResult> submit(
            RegistryStack stack, RegistryCommand command, WriteOrigin origin) {
        Stack id = stack.stack();
        long begunNanos = nanoClock.getAsLong();
        return stack.submit(command, origin)
                .whenComplete(
                        (result, failure) -> {
                            Outcome outcome =
                                    failure == null ? Outcome.of(result) : Outcome.UNKNOWN;
                            if (origin.kind() == WriteOrigin.Kind.CLIENT) {
                                timer(id, outcome)
                                        .record(
                                                Duration.ofNanos(
                                                        nanoClock.getAsLong() - begunNanos));
                            } else {
                                count(outcome == Outcome.DONE ? copied : failed, command);
                            }
                        });
    }

    private Timer timer(Stack id, Outcome outcome) {
        return requireNonNull(requireNonNull(clients.get(id)).get(outcome));
    }

    private static void count(Map<CommandKind, Counter> counters, RegistryCommand command) {
        requireNonNull(counters.get(CommandKind.of(command))).increment();
    }
}
