package dev.catamaran.server.mirror;

import com.sun.management.OperatingSystemMXBean;
import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.reconcile.ReconcileLimits;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.server.stack.MemoryStack;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.time.Clockwork;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * How fast the mirror fills an empty stack. The source is in memory, so that the figure is that of
 * the mirror and of its target.
 */
public final class FirstCopy {

    private static final OperatingSystemMXBean CPU =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

    private static final int EACH = 10;
    private static final Duration LONGEST = Duration.ofMinutes(10);
    private static final Duration LOOK = Duration.ofMillis(10);

    private final int instances = Integer.getInteger("catamaran.instances", 100_000);
    private final RegistryStack target;
    private final MemoryStack source;

    /** A copy into a stack, as the member of it sees it that runs the mirror. */
    public FirstCopy(RegistryStack target) {
        this.target = target;
        this.source = new MemoryStack(target.stack() == Stack.JRAFT ? Stack.LEGACY : Stack.JRAFT);
    }

    /** Copies, and prints how fast. */
    public void measure(String what, long epoch) throws Exception {
        for (int s = 0; s < instances / EACH; s++) {
            ServiceKey service = ServiceKey.of("public", "G", "many-" + s);
            source.put(new RegistryCommand.PutService(ServiceRecord.ofDefaults(service)));
            for (int i = 0; i < EACH; i++) {
                String ip = "10.%d.%d.%d".formatted(s / 250, s % 250, i + 1);
                InstanceKey key = new InstanceKey(service, ip, 9_000, "DEFAULT");
                source.put(
                        new RegistryCommand.PutInstance(
                                InstanceRecord.persistent(key, 1, true, Map.of("k", "v"))));
            }
        }
        Map<Stack, RegistryStack> both = Map.of(source.stack(), source, target.stack(), target);
        try (Mirror mirror =
                new Mirror(
                        both,
                        MirrorSettings.eager(ReconcileLimits.DEFAULT, Duration.ofHours(1)),
                        Clockwork.MACHINE)) {
            mirror.start();
            long begun = System.nanoTime();
            long cpuBegun = CPU.getProcessCpuTime();
            mirror.assign(Optional.of(new Assignment(epoch, 1, source.stack())));
            while (!target.table().digest().equals(source.table().digest())) {
                if (System.nanoTime() - begun > LONGEST.toNanos()) {
                    throw new TimeoutException(mirror.status().toString());
                }
                TimeUnit.NANOSECONDS.sleep(LOOK.toNanos());
            }
            double seconds = (System.nanoTime() - begun) / 1e9;
            double ofCpu = (CPU.getProcessCpuTime() - cpuBegun) / 1e9;
            System.out.printf(
                    "| first copy of %d instances in %d services, %s | %.1f s, %.0f a second,"
                            + " %.0f for a second of CPU |%n",
                    instances,
                    instances / EACH,
                    what,
                    seconds,
                    instances / seconds,
                    instances / ofCpu);
        }
    }
}
