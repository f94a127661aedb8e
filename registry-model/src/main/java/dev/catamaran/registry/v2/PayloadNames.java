package dev.catamaran.registry.v2;

import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.decode.PlainText;
import java.util.Optional;

/** Names the record that a write is about, so that one which cannot be decoded can be found. */
public final class PayloadNames {

    private PayloadNames() {}

    /** As {@code namespace##GROUP@@service address}; empty if not even that can be read. */
    public static Optional<String> of(byte[] data) {
        return Decoded.of(() -> ofInstance(data))
                .value()
                .or(() -> Decoded.of(() -> ofMetadata(data)).value());
    }

    private static String ofInstance(byte[] data) {
        WireObject request = Hessian.read(data, Hessian.Limits.PAYLOAD, WireType.STORE_REQUEST);
        WireObject service = request.object("service", WireType.SERVICE);
        return name(service, service.text("name"), request.text("clientId"));
    }

    private static String ofMetadata(byte[] data) {
        WireObject operation = Hessian.read(data, Hessian.Limits.PAYLOAD, WireType.OPERATION);
        return name(operation, operation.text("serviceName"), operation.text("tag", ""));
    }

    private static String name(WireObject scope, String service, String address) {
        String key = scope.text("namespace") + "##" + scope.text("group") + "@@" + service;
        return (PlainText.of(key) + " " + PlainText.of(address)).strip();
    }
}
