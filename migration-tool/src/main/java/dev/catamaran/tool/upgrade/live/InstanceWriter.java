package dev.catamaran.tool.upgrade.live;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.live.nacos.ServerReply;
import dev.catamaran.tool.live.nacos.Transport;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Writes instances in a cluster whose servers may have different APIs. Nacos forwards a write to
 * the server that is responsible for the instance, under the same URL. Nacos 3.2 has the v1 routes
 * only with its legacy adapter, and 2.x has no v3 routes. A write that finds no route is therefore
 * sent straight to the responsible server.
 *
 * @param transport how to call a server, with or without credentials
 */
record InstanceWriter(NodeReader node, Function<NodeReader, Transport> transport) {

    static InstanceWriter asAdmin(NodeReader node) {
        return new InstanceWriter(node, at -> at.server()::once);
    }

    /** Fails unless the write is acknowledged. */
    void write(BiFunction<Instances, InstanceRecord, ServerCall> request, InstanceRecord instance)
            throws IOException {
        Instances.requireDone(send(request, instance));
    }

    ServerReply send(
            BiFunction<Instances, InstanceRecord, ServerCall> request, InstanceRecord instance)
            throws IOException {
        // where the adapter is installed, the write should take the same path as those of
        // applications
        ServerKind api = node.kind().has(Trait.LACKS_V1_API) ? ServerKind.ANY_WITH_V1 : node.kind();
        Transport first = transport.apply(node);
        ServerReply reply = first.send(request.apply(new Instances(first, api), instance));
        if (!reply.isNoRoute()) {
            return reply;
        }
        NodeReader owner = owner(instance.key());
        Transport direct = transport.apply(owner);
        return direct.send(request.apply(new Instances(direct, owner.kind()), instance));
    }

    private NodeReader owner(InstanceKey key) throws IOException {
        ServerApi.State state = node.identify();
        if (state.standalone() || !Trait.SERVES_GRPC.test(state.version()) || node.isMember()) {
            return node;
        }
        String address = node.clients().ownerOf(key);
        if (address.isEmpty()) {
            return node;
        }
        NodeReader owner = node.peers().apply(address);
        // its server may have been replaced since the last call
        owner.identify();
        return owner;
    }
}
