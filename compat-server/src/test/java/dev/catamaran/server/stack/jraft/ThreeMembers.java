package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.server.MemberPorts;
import dev.catamaran.server.stack.StackStatus;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.transition.TransitionWatch;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/** Three members of a cluster in this process, on free ports of the loopback address. */
final class ThreeMembers implements AutoCloseable {

    static final Duration SOON = Duration.ofSeconds(30);
    private static final Duration ELECTION = Duration.ofMillis(1_500);
    private static final Duration SNAPSHOTS = Duration.ofHours(1);
    private static final Executor A_LITTLE_LATER =
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS);

    private final Path root;
    private final TransitionWatch watch;
    private final RaftAccess access;
    private final List<String> addresses;
    private final SortedMap<String, JRaftServer> running = new TreeMap<>();

    ThreeMembers(Path root, TransitionWatch watch) throws IOException {
        this(root, watch, RaftAccess.MEMBERS);
    }

    ThreeMembers(Path root, TransitionWatch watch, RaftAccess access) throws IOException {
        this(root, watch, access, freeAddresses());
    }

    ThreeMembers(Path root, TransitionWatch watch, RaftAccess access, List<String> addresses) {
        this.root = root;
        this.watch = watch;
        this.access = access;
        this.addresses = addresses;
    }

    static ThreeMembers started(Path root, TransitionWatch watch) throws IOException {
        ThreeMembers members = new ThreeMembers(root, watch);
        for (String address : members.addresses) {
            members.start(address);
        }
        return members;
    }

    /** HTTP addresses whose raft ports are free now. */
    static List<String> freeAddresses() throws IOException {
        Set<String> found = new TreeSet<>();
        while (found.size() < 3) {
            found.add("127.0.0.1:" + MemberPorts.free());
        }
        return List.copyOf(found);
    }

    List<String> addresses() {
        return addresses;
    }

    JRaftServer start(String address) throws IOException {
        JRaftSettings settings =
                new JRaftSettings(
                        home(address),
                        address,
                        addresses,
                        addresses,
                        ELECTION,
                        SNAPSHOTS,
                        access,
                        false);
        JRaftServer server = new JRaftServer(settings);
        running.put(address, server);
        server.start(watch);
        return server;
    }

    Path home(String address) {
        return root.resolve(address.replace(':', '_'));
    }

    void stop(String address) {
        JRaftServer server = running.remove(address);
        assertThat(server).as(address).isNotNull();
        server.close();
    }

    JRaftServer member(String address) {
        JRaftServer server = running.get(address);
        assertThat(server).as(address).isNotNull();
        return server;
    }

    Collection<JRaftServer> all() {
        return running.values();
    }

    JRaftServer transitionLeader() {
        return await("a leader of the transition group")
                .atMost(SOON)
                .until(
                        () ->
                                running.values().stream()
                                        .filter(server -> server.transition().isLeader())
                                        .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** The member that leads a group, with everything of earlier terms applied. */
    JRaftServer leaderOf(String group) {
        return await("a leader of " + group)
                .atMost(SOON)
                .until(
                        () ->
                                running.values().stream()
                                        .filter(one -> one.group(group).leaderTerm().isPresent())
                                        .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /**
     * Waits until every group answers every member twice in a row: a process that is still cold
     * loses leaders.
     */
    void awaitReady() {
        try {
            await("every member ready")
                    .atMost(SOON)
                    .until(() -> missing(2), missing -> missing.equals(List.of()));
        } catch (ConditionTimeoutException e) {
            // whoever reads this may not be able to repeat it
            throw new AssertionError(e.getMessage() + "\n" + busyThreads(), e);
        }
    }

    /** Where the threads that carry JRaft's messages are, unless they wait for the next one. */
    private static String busyThreads() {
        return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, true, 25))
                .filter(thread -> thread.getThreadName().matches("(?i)catamaran.*|jraft.*|grpc.*"))
                .filter(thread -> thread.getStackTrace().length > 12)
                .map(
                        thread ->
                                thread.getThreadName()
                                        + " waits for "
                                        + thread.getLockName()
                                        + " of "
                                        + thread.getLockOwnerName()
                                        + "\n  "
                                        + Stream.of(thread.getStackTrace())
                                                .map(String::valueOf)
                                                .collect(Collectors.joining("\n  ")))
                .collect(Collectors.joining("\n"));
    }

    private List<String> missing(int times) {
        return IntStream.range(0, times)
                .mapToObj(time -> running.values().stream().flatMap(this::missing).toList())
                .filter(missing -> !missing.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private Stream<String> missing(JRaftServer server) {
        String who = addressOf(server);
        try {
            server.transition().confirm(Duration.ofSeconds(1)).join();
            server.stack().barrier(Duration.ofSeconds(1)).join();
        } catch (CompletionException e) {
            return Stream.of(who + ": " + e.getCause() + ", sees " + server.views());
        }
        StackStatus status = server.stack().status();
        return status.ready() ? Stream.of() : Stream.of(who + ": " + status);
    }

    String addressOf(JRaftServer server) {
        return running.entrySet().stream()
                .filter(entry -> entry.getValue() == server)
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    @Override
    public void close() {
        running.values().forEach(JRaftServer::close);
        running.clear();
    }

    /**
     * A write that is sent again until it is known to be done, as a client does: a leader on a busy
     * machine may be slow to take many at once, or to say what became of them.
     */
    CompletableFuture<WriteResult> insist(int member, RegistryCommand write, WriteOrigin origin) {
        return member(addresses().get(member))
                .stack()
                .submit(write, origin)
                .thenCompose(
                        result ->
                                result instanceof WriteResult.NotNow
                                                || result instanceof WriteResult.Unknown
                                        ? CompletableFuture.supplyAsync(
                                                        () -> insist(member, write, origin),
                                                        A_LITTLE_LATER)
                                                .thenCompose(again -> again)
                                        : CompletableFuture.completedFuture(result));
    }
}
