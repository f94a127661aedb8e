package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import dev.catamaran.judgement.Phase;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v2.ServerVersion;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.member.RaftView;
import dev.catamaran.server.stack.MetadataStore;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.StoreOf14;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.time.Steady;
import dev.catamaran.server.transition.AuditTrail;
import dev.catamaran.server.transition.TransitionGroup;
import dev.catamaran.server.transition.TransitionWatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The JRaft side of a member: one gRPC server on the raft port and five groups behind it, four of
 * which real servers have as well. The files of {@code nacos_config} are not touched.
 *
 * <p>Life: construct, register listeners with {@link #transition()} and {@link #stack()}, {@link
 * #start}, {@link #close}. It starts once.
 */
public final class JRaftServer implements AutoCloseable {

    /** Of real nodes: {@code core_thread_num} and {@code cli_service_thread_num}. */
    private static final int CORE_THREADS = 8;

    private static final int CLI_THREADS = 4;

    /** Where callers learn how their writes ended: none of JRaft's, and woken once for a load. */
    private static final int RESULT_THREADS = 1;

    /** How often member names are resolved again. */
    private static final long RESOLVE_SECONDS = 30;

    /** How often leaders compare the voters of their groups with the plan. */
    private static final long VOTERS_SECONDS = 2;

    /** How often a member asks to be let into the groups that it shares with real servers. */
    private static final long JOIN_SECONDS = 1;

    private static final Logger LOG = LoggerFactory.getLogger(JRaftServer.class);

    private final JRaftSettings settings;
    private final ScheduledExecutorService timer;
    private final ExecutorService snapshots;
    private final ExecutorService core;
    private final ExecutorService results;
    private final ExecutorService cli;
    private final ScheduledExecutorService joins;
    private final Map<String, RaftGroup> groups;
    private final JRaftTransitionGroup transition;
    private final JRaftAuditTrail audit;
    private final KeyValuesState keyValues = new KeyValuesState();
    private final JRaftStack stack;
    private final Cleaning cleaning;
    private final ServiceKinds kinds;
    private final MetadataStore metadata;
    private volatile Set<String> absent = Set.of();
    private final Clockwork clockwork;
    private final NewGroups newGroups;
    private volatile Seats seats;
    private Supplier<Electorate> electorate;
    private LongSupplier epoch = () -> 0;
    private BooleanSupplier inLegacy = () -> false;
    private Supplier<String> cluster = () -> "";
    private @Nullable RaftPort port;
    private @Nullable GroupJoiner joiner;
    private @Nullable RpcClient rpcClient;

    public JRaftServer(JRaftSettings settings) {
        this(settings, Clockwork.MACHINE);
    }

    /** The same; what stands at the gates of its groups lives in this time. */
    public JRaftServer(JRaftSettings settings, Clockwork clockwork) {
        this.clockwork = requireNonNull(clockwork, "clockwork is null");
        this.settings = requireNonNull(settings, "settings is null");
        this.seats = new Seats(settings.listed(), settings.planned(), Set.of());
        this.electorate = () -> electorate(false);
        this.timer = Executors.newScheduledThreadPool(2, named("jraft-timer"));
        this.snapshots = Executors.newFixedThreadPool(2, named("jraft-snapshot"));
        this.core = Executors.newFixedThreadPool(CORE_THREADS, named("jraft-core"));
        this.results = Executors.newFixedThreadPool(RESULT_THREADS, named("jraft-result"));
        this.cli = Executors.newFixedThreadPool(CLI_THREADS, named("jraft-cli"));
        this.joins = Executors.newSingleThreadScheduledExecutor(named("jraft-join"));
        JRaftRegistry registry = new JRaftRegistry();
        TransitionGroupState transitionState = new TransitionGroupState();
        this.groups =
                Map.of(
                        Groups.TRANSITION, group(Groups.TRANSITION, transitionState),
                        Groups.SERVICES, group(Groups.SERVICES, new ServicesState(registry)),
                        Groups.INSTANCES, group(Groups.INSTANCES, new InstancesState(registry)),
                        Groups.OVERRIDES, group(Groups.OVERRIDES, new OverridesState(registry)),
                        Groups.KEY_VALUES, group(Groups.KEY_VALUES, keyValues));
        this.newGroups = new NewGroups(settings, groups);
        this.transition = new JRaftTransitionGroup(group(Groups.TRANSITION), transitionState);
        this.audit = new JRaftAuditTrail(group(Groups.TRANSITION), transitionState);
        this.stack = new JRaftStack(settings.self(), registry, groups, results);
        this.cleaning =
                new Cleaning(registry, groups, settings.removesEmptyServices(), this::clean);
        this.kinds =
                new ServiceKinds(
                        registry, (ServicesState) group(Groups.SERVICES).state(), this::clean);
        this.metadata = new JRaftMetadataStore(registry, this::clean);
    }

    public MetadataStore metadata() {
        return metadata;
    }

    /** Keeps the cleaners from removing what belongs to ephemeral instances. */
    public void leasesAre(Predicate<InstanceKey> mayBeLeased) {
        cleaning.leasesAre(mayBeLeased);
    }

    /** Tells which services have ephemeral instances, so that their records can say so. */
    public void leasedServicesAre(Predicate<ServiceKey> hasLeases) {
        kinds.leasesAre(hasLeases);
    }

    private CompletableFuture<WriteResult> clean(WriteRequest removal) {
        WriteOrigin origin = new WriteOrigin(WriteOrigin.Kind.CLIENT, epoch.getAsLong());
        return stack.dispatcher().send(removal, origin);
    }

    private RaftGroup group(String name, GroupState state) {
        return new RaftGroup(name, state, timer, snapshots);
    }

    private static ThreadFactory named(String name) {
        AtomicInteger count = new AtomicInteger();
        return task -> {
            Thread thread = new Thread(task, "catamaran-" + name + "-" + count.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }

    public TransitionGroup transition() {
        return transition;
    }

    /** What is on record in the transition group. */
    public AuditTrail audit() {
        return audit;
    }

    public RegistryStack stack() {
        return stack;
    }

    /**
     * Keeps members of other clusters out of the groups; to be said before {@link #start}.
     *
     * @param id of the cluster that this member belongs to; empty text while there is none
     */
    public void belongsTo(Supplier<String> id) {
        cluster = requireNonNull(id, "id is null");
    }

    RaftGroup group(String name) {
        return requireNonNull(groups.get(name), name);
    }

    /**
     * Tells the leaders here for whom they write.
     *
     * @param oldest version of the oldest real server of the list that was heard
     * @param allHeard whether it is known of everybody in the list what it is
     */
    public void peersAre(Supplier<ServerVersion> oldest, BooleanSupplier allHeard) {
        stack.peersAre(oldest, allHeard);
    }

    /** Operators' commands on the groups of this member. */
    public GroupCommands commands() {
        return new GroupCommands(settings.self(), groups, group -> electorate.get().voters(group));
    }

    /** Where real 1.4 servers go when they leave the HTTP raft. */
    public StoreOf14 storeOf14() {
        return new KeyValuesStore(group(Groups.KEY_VALUES), keyValues, stack.dispatcher());
    }

    /** All groups by name, as this member sees them. */
    public SortedMap<String, RaftView> views() {
        SortedMap<String, RaftView> views = new TreeMap<>();
        groups.forEach((name, group) -> views.put(name, group.view()));
        return views;
    }

    /**
     * Binds the raft port and starts the groups; returns when each has replayed its own files,
     * which does not mean that it has a leader.
     *
     * @param watch tells the leaders here whether a write may be taken
     * @throws IOException when the port cannot be bound or a group's files cannot be opened
     */
    public synchronized void start(TransitionWatch watch) throws IOException {
        requireNonNull(watch, "watch is null");
        electorate = () -> electorate(watch.view().isFinal());
        epoch = () -> watch.view().upgrade().epoch();
        inLegacy = () -> watch.view().upgrade().phase() == Phase.LEGACY;
        ProfilerSignal.keep();
        RaftPort.prepare(settings.access());
        Map<String, JRaftWriteHandler> handlers = handlers(watch);
        RpcClient client = RpcFactoryHelper.rpcFactory().createRpcClient();
        client.init(new RpcOptions());
        rpcClient = client;
        stack.dispatcher().open(handlers, new LeaderClient(client));
        RaftPort opening = new RaftPort(settings, electorate, cluster);
        port = opening;
        PeerProcessors processors =
                new PeerProcessors(
                        handlers, stack.dispatcher(), group(Groups.KEY_VALUES), keyValues);
        RpcServer server = opening.open(processors, core, cli);
        timer.scheduleWithFixedDelay(
                Steady.work("resolving-members", opening::resolve),
                RESOLVE_SECONDS,
                RESOLVE_SECONDS,
                TimeUnit.SECONDS);
        // what is final at start has its voters in its files, or is joined: others have begun it
        boolean shared = electorate.get().isFinal();
        openRegistry(shared, server);
        startGroup(group(Groups.TRANSITION), newGroups.first(Groups.TRANSITION), server);
        if (shared) {
            join();
        }
        stack.watchLoading();
        LOG.info("jraft started address={} groups={}", settings.self(), groups.keySet());
    }

    /** How this member begins with groups that its home does not know. */
    public NewGroups newGroups() {
        return newGroups;
    }

    private Electorate electorate(boolean isFinal) {
        Seats now = seats;
        return new Electorate(now.listed(), now.planned(), isFinal, absent);
    }

    /**
     * Goes by another member list from now on. Voters change as {@link GroupMembers} says, never by
     * this call.
     *
     * @param listed members that vote once the upgrade is final
     * @param planned those that run Catamaran or shall run it
     */
    public synchronized void relist(List<String> listed, List<String> planned) {
        seats = seats.next(listed, planned);
        if (port != null) {
            timer.execute(port::resolve);
        }
    }

    private void join() {
        GroupJoiner joining =
                new GroupJoiner(settings.self(), () -> seats.listed(), Groups.REGISTRY);
        joiner = joining;
        joins.scheduleWithFixedDelay(
                Steady.work("joining-groups", joining::look),
                JOIN_SECONDS,
                JOIN_SECONDS,
                TimeUnit.SECONDS);
    }

    /** Opens the registry's groups side by side: each syncs the disk a dozen times. */
    private void openRegistry(boolean begun, RpcServer server) throws IOException {
        List<Callable<Void>> openings = new ArrayList<>();
        for (String name : Groups.REGISTRY) {
            openings.add(
                    () -> {
                        startGroup(group(name), begun ? List.of() : newGroups.first(name), server);
                        return null;
                    });
        }
        try {
            for (Future<Void> opened : cli.invokeAll(openings)) {
                opened.get();
            }
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the raft groups were opened", e);
        }
    }

    private Map<String, JRaftWriteHandler> handlers(TransitionWatch watch) {
        Map<String, JRaftWriteHandler> handlers = new HashMap<>();
        for (RaftGroup group : groups.values()) {
            if (group.state() instanceof RegistryGroupState state) {
                handlers.put(group.name(), new JRaftWriteHandler(group, state, watch, clockwork));
            }
        }
        return handlers;
    }

    private void startGroup(RaftGroup group, List<String> first, RpcServer server)
            throws IOException {
        GroupLogs.open(
                group.name(),
                settings.groupDirectory(group.name()),
                () -> group.start(settings, PeerAddresses.configuration(first), server));
    }

    /**
     * Keeps the voters of all groups equal to a plan from now on, and removes what is of no use any
     * more; call it after {@link #start}.
     *
     * @param plan addresses of all planned members; empty while they do not agree on them
     * @param heard what is known of the members of the list
     */
    public void keepVoters(
            Supplier<Optional<List<String>>> plan, Supplier<List<MemberInfo>> heard) {
        GroupMembers members =
                new GroupMembers(groups.values(), plan, electorate, () -> seats.left());
        RealVoters real =
                new RealVoters(
                        groups.values(),
                        group(Groups.KEY_VALUES),
                        keyValues,
                        inLegacy.getAsBoolean(),
                        heard.get());
        Runnable look =
                () -> {
                    List<MemberInfo> all = heard.get();
                    hear(all);
                    members.look();
                    real.look(inLegacy.getAsBoolean(), all);
                    cleaning.look(
                            electorate.get().isFinal(),
                            all,
                            TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
                    if (Cleaning.isOurs(all) && group(Groups.SERVICES).leaderTerm().isPresent()) {
                        kinds.correct();
                    }
                };
        timer.scheduleWithFixedDelay(
                // JRaft has more ways than one to say that it has just stopped leading
                Steady.work("keeping-voters", look),
                VOTERS_SECONDS,
                VOTERS_SECONDS,
                TimeUnit.SECONDS);
    }

    private void hear(List<MemberInfo> members) {
        absent = addresses(members, info -> info.reachable().equals(Optional.of(false)));
        stack.dispatcher().real(addresses(members, info -> info.kind() == MemberInfo.Kind.REAL));
    }

    private static Set<String> addresses(List<MemberInfo> members, Predicate<MemberInfo> which) {
        return members.stream()
                .filter(which)
                .map(MemberInfo::address)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Stops the groups and closes their files; waits for both. */
    @Override
    public synchronized void close() {
        joins.shutdownNow();
        if (joiner != null) {
            joiner.close();
            joiner = null;
        }
        try {
            for (RaftGroup group : groups.values()) {
                group.stop();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (port != null) {
            port.close();
            port = null;
        }
        if (rpcClient != null) {
            rpcClient.shutdown();
            rpcClient = null;
        }
        // What still waits is told that its group has stopped: nobody is left hanging.
        List.of(timer, snapshots, core, cli, results).forEach(ExecutorService::shutdown);
    }
}
