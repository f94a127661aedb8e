package dev.catamaran.tool.live.reading;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.Catalog;
import dev.catamaran.tool.live.nacos.ClusterApi;
import dev.catamaran.tool.live.nacos.Detection;
import dev.catamaran.tool.live.nacos.Interface;
import dev.catamaran.tool.live.nacos.LegacyRaft;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.Namespaces;
import dev.catamaran.tool.live.nacos.ParameterLimits;
import dev.catamaran.tool.live.nacos.PersistentClients;
import dev.catamaran.tool.live.nacos.Readiness;
import dev.catamaran.tool.live.nacos.RegistryWriter;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.model.config.Namespace;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** A live server's records: read whole, and written one by one. */
public final class LiveRegistry implements AutoCloseable {

    private final LiveServer server;
    private final ServerKind kind;
    private final Set<String> alsoNamespaces;
    private final int parallel;

    private LiveRegistry(
            LiveServer server, ServerKind kind, Set<String> alsoNamespaces, int parallel) {
        this.server = server;
        this.kind = kind;
        this.alsoNamespaces = Set.copyOf(alsoNamespaces);
        this.parallel = parallel;
    }

    /**
     * Finds out what the server is.
     *
     * @param alsoNamespaces namespaces to read even if the server does not list them
     * @param parallel most calls at once
     * @throws RefusedException if it is no registry, or does not let us in
     * @throws IOException if it cannot be reached
     */
    public static LiveRegistry connect(LiveServer server, Set<String> alsoNamespaces, int parallel)
            throws IOException {
        requireNonNull(server, "server is null");
        return new LiveRegistry(server, Detection.of(server), alsoNamespaces, parallel);
    }

    public ServerKind kind() {
        return kind;
    }

    public ServerAddress address() {
        return server.address();
    }

    /**
     * Everything persistent that the server shows.
     *
     * @throws IOException if any of it cannot be read: half a table is none
     */
    public RegistryTable read(Progress progress) throws IOException {
        return whole(survey(progress));
    }

    /** The same for some services. One that the server does not have is left out. */
    public RegistryTable read(Collection<ServiceKey> services) throws IOException {
        return whole(scan(services));
    }

    /** The same, and hands over their ephemeral instances, also disabled and unhealthy ones. */
    public RegistryTable readWithEphemeral(
            Collection<ServiceKey> services, Consumer<InstanceRecord> ephemeral)
            throws IOException {
        RegistryScan records = scan(services);
        List<InstanceRecord> instances =
                records.hasEphemeralInstances()
                        ? records.instances()
                        : Parallel.map(services, parallel, new Catalog(server::call, kind)::read)
                                .stream()
                                .flatMap(service -> service.instances().stream())
                                .toList();
        instances.stream().filter(InstanceRecord::ephemeral).forEach(ephemeral);
        return whole(records);
    }

    private RegistryScan scan(Collection<ServiceKey> services) throws IOException {
        Gaps gaps = new Gaps();
        RegistryScan scan = new RegistryScan(reader(gaps, true), gaps, parallel);
        scan.read(services, "", Progress.SILENT);
        return scan;
    }

    private static RegistryTable whole(RegistryScan scan) throws IOException {
        LiveReading reading = scan.result(false);
        if (!reading.missing().isEmpty()) {
            throw new IOException("a record cannot be read: " + reading.missing().get(0));
        }
        return reading.table();
    }

    /** Everything persistent that the server shows, and every reason why that may not be all. */
    public LiveReading readAsSource(Progress progress) throws IOException {
        Gaps gaps = new Gaps();
        new Readiness(server, kind).await().ifPresent(doubt -> gaps.doubt(doubt.text()));
        RegistryScan survey = survey(gaps, progress);
        if (kind.has(Trait.HAS_ONLY_2X_STORE)) {
            survey.compareWith(new PersistentClients(server, kind));
        }
        return survey.result(false);
    }

    /**
     * What the server holds, with the services that exist only for their ephemeral instances: from
     * 2.0 on these refuse persistent ones.
     */
    public LiveReading readAsTarget(Progress progress) throws IOException {
        return survey(progress).result(true);
    }

    /**
     * Waits as long as an election takes for the server to have loaded its records.
     *
     * @throws RefusedException if it is known not to have
     */
    public void requireReady() throws IOException {
        Optional<Readiness.Doubt> doubt = new Readiness(server, kind).await();
        if (doubt.isPresent() && doubt.get().certain()) {
            throw new RefusedException(doubt.get().text());
        }
    }

    /** What the server demands of names and metadata. */
    public ParameterLimits limits() throws IOException {
        return ParameterLimits.of(server, kind);
    }

    /**
     * The addresses of the cluster's servers as {@code ip:port}; none if the server does not say.
     */
    public Set<String> members() throws IOException {
        return new ClusterApi(server::probe, kind).addresses();
    }

    /** The keys of all services, also of those that have only ephemeral instances. */
    public Collection<ServiceKey> serviceKeys() throws IOException {
        return listing(new Gaps(), true).services();
    }

    private RegistryScan survey(Progress progress) throws IOException {
        return survey(new Gaps(), progress);
    }

    private RegistryScan survey(Gaps gaps, Progress progress) throws IOException {
        RegistryScan survey = new RegistryScan(reader(gaps, false), gaps, parallel);
        survey.readAll("reading " + server.address(), progress);
        return survey;
    }

    private RegistryReader reader(Gaps gaps, boolean trustsCount) throws IOException {
        RegistryReader listing = listing(gaps, trustsCount);
        return switch (kind.generation()) {
            case V1X ->
                    new LegacyRaft(server::once).peerStates().isPresent()
                            ? new DatumReader(server, listing)
                            : listing;
            case V2X, V3X -> listing;
            case CATAMARAN -> new MemberReader(server, listing, gaps);
        };
    }

    private RegistryReader listing(Gaps gaps, boolean trustsCount) {
        return new CatalogReader(server, kind, alsoNamespaces, parallel, gaps, trustsCount);
    }

    /**
     * Those of these namespaces that the server's console does not show; none if it has no console.
     *
     * @throws IOException if it cannot be asked
     */
    public Set<String> unlisted(Set<String> namespaces) throws IOException {
        Set<String> missing = new TreeSet<>(namespaces);
        missing.remove(ServiceKey.DEFAULT_NAMESPACE);
        if (missing.isEmpty()) {
            return missing;
        }
        new Namespaces(server, kind)
                .idsIfAvailable()
                .ifPresentOrElse(missing::removeAll, missing::clear);
        return missing;
    }

    /**
     * Lets the server's console show a namespace.
     *
     * @return why the server did not take it; empty if it did
     * @throws IOException if it cannot be reached
     */
    public Optional<String> createNamespace(String id) throws IOException {
        return new Namespaces(server, kind).tryCreate(new Namespace(id, id, ""));
    }

    /** Writes to the server by its interface of choice. */
    public RegistryWriter writer(Interface by) {
        return new RegistryWriter(server, kind, by == Interface.AUTO ? Interface.of(kind) : by);
    }

    @Override
    public void close() {
        server.close();
    }
}
