package dev.catamaran.server.stack.jraft;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.WriteResult;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the kind in each service's record equal to the kind of its instances. Nacos 2.x refuses
 * instances of the other kind, and records from 1.x have none, so they all arrive as persistent.
 */
final class ServiceKinds {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceKinds.class);
    private static final int MAX_AT_ONCE = 256;

    private final JRaftRegistry registry;
    private final ServicesState state;
    private final Function<WriteRequest, CompletableFuture<WriteResult>> write;
    private final AtomicInteger underWay = new AtomicInteger();
    private volatile Predicate<ServiceKey> hasLeases = key -> false;

    ServiceKinds(
            JRaftRegistry registry,
            ServicesState state,
            Function<WriteRequest, CompletableFuture<WriteResult>> write) {
        this.registry = registry;
        this.state = state;
        this.write = write;
    }

    void leasesAre(Predicate<ServiceKey> leased) {
        hasLeases = leased;
    }

    /** Corrects some records. For the group's leader, while no Nacos server is a member. */
    void correct() {
        if (underWay.get() > 0) {
            return;
        }
        int room = MAX_AT_ONCE;
        for (ServiceEntry entry : registry.explicitEntries()) {
            // a service without instances keeps its kind; one with both kinds is persistent
            boolean ephemeral =
                    entry.instances().isEmpty()
                            && (entry.service().ephemeral() || hasLeases.test(entry.key()));
            boolean wrong =
                    ephemeral != entry.service().ephemeral() || state.isHalfRewritten(entry.key());
            if (wrong && room-- > 0) {
                setKind(entry.key(), ephemeral);
            }
        }
    }

    private void setKind(ServiceKey key, boolean ephemeral) {
        underWay.incrementAndGet();
        write.apply(ServicesState.setKind(key, ephemeral))
                .whenComplete(
                        (result, failure) -> {
                            underWay.decrementAndGet();
                            if (result instanceof WriteResult.Done) {
                                LOG.info("service-kind service={} ephemeral={}", key, ephemeral);
                            }
                        });
    }
}
