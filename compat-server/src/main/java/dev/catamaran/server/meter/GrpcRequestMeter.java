package dev.catamaran.server.meter;

import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.RpcPort;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

/** Times the naming requests of gRPC clients as {@code grpc_server_requests}, as Nacos 2.x does. */
public final class GrpcRequestMeter implements RpcPort.CallListener {
    /** A caller chooses the type, so only known ones may become a label. */
    private static final Set<String> NAMING =
            Set.of(
                    "InstanceRequest",
                    "BatchInstanceRequest",
                    "PersistentInstanceRequest",
                    "ServiceQueryRequest",
                    "ServiceListRequest",
                    "SubscribeServiceRequest");

    private final MeterRegistry registry;
    private final Map<Series, Timer> timers = new ConcurrentHashMap<>();

    private record Series(String type, int errorCode) {}

    public GrpcRequestMeter(MeterRegistry registry) {
        this.registry = registry;
    }

    @Override
    public void answered(Payload request, Payload reply, long nanos) {
        if (NAMING.contains(request.type())) {
            timers.computeIfAbsent(new Series(request.type(), errorCode(reply)), this::timer)
                    .record(nanos, TimeUnit.NANOSECONDS);
        }
    }

    /** A member's replies have the code before their data, which is therefore not parsed. */
    private static int errorCode(Payload reply) {
        try (JsonParser parser = JsonMapper.shared().createParser(reply.json())) {
            parser.nextToken();
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                if (name.equals("errorCode")) {
                    return parser.nextIntValue(0);
                }
                parser.nextToken();
                parser.skipChildren();
            }
            return 0;
        }
    }

    private Timer timer(Series series) {
        return Timer.builder("grpc_server_requests")
                .tag("requestClass", series.type())
                .tag("success", String.valueOf(series.errorCode() == 0))
                .tag("errorCode", String.valueOf(series.errorCode()))
                .tag("throwableClass", "None")
                .tag("module", "naming")
                .register(registry);
    }
}
