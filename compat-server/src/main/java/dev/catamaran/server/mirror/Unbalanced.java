package dev.catamaran.server.mirror;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.convert.Conversion;
import dev.catamaran.registry.convert.Loss;
import dev.catamaran.registry.convert.LossReport;
import dev.catamaran.registry.convert.V2Service;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.server.stack.RegistryStack;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/** Records that can never be equal in both stacks, or only in part. For one primary and thread. */
public final class Unbalanced {

    /**
     * Of the table before; a service that is the same object in the next is not converted again.
     */
    private IdentityHashMap<ServiceEntry, LossReport> known = new IdentityHashMap<>();

    /** What the other world cannot hold of the primary's records, blocking findings first. */
    public List<Loss> findings(RegistryStack from, RegistryTable source) {
        IdentityHashMap<ServiceEntry, LossReport> now = new IdentityHashMap<>();
        List<LossReport> all = new ArrayList<>();
        for (ServiceEntry entry : source.entries().values()) {
            LossReport losses = known.computeIfAbsent(entry, any -> losses(from.stack(), entry));
            now.put(entry, losses);
            all.add(losses);
        }
        known = now;
        all.add(new LossReport(from.unreadable()));
        return LossReport.of(all).plus(from.leftBehind()).losses();
    }

    private static LossReport losses(Stack from, ServiceEntry entry) {
        return from == Stack.LEGACY
                ? Conversion.toV2(entry).losses()
                : Conversion.toV1(V2Service.of(entry, List.of())).losses();
    }
}
