package dev.catamaran.server.stack.jraft;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.server.stack.WriteOrigin;
import java.util.Map;
import java.util.Optional;

/**
 * What a Catamaran member adds to a {@link WriteRequest}, in a map that Nacos servers ignore: the
 * origin and epoch of the write, and its precondition.
 */
final class WriteMetadata {

    private static final String EPOCH = "catamaran.epoch";
    private static final String TERM = "catamaran.term";
    private static final String KIND = "catamaran.origin";
    private static final String CONDITION = "catamaran.if";

    private WriteMetadata() {}

    static WriteRequest put(WriteRequest request, WriteOrigin origin) {
        return request.toBuilder()
                .putExtendInfo(EPOCH, Long.toString(origin.epoch()))
                .putExtendInfo(TERM, Long.toString(origin.term()))
                .putExtendInfo(KIND, origin.kind().name())
                .build();
    }

    static WriteRequest putCondition(WriteRequest request, String condition) {
        return request.toBuilder().putExtendInfo(CONDITION, condition).build();
    }

    /** Whether one of our members sent it on to the leader. */
    static boolean isSigned(WriteRequest request) {
        return request.getExtendInfoMap().containsKey(EPOCH);
    }

    /** Who sent it; empty for a real peer. Fails for an origin that is none. */
    static Optional<WriteOrigin> of(WriteRequest request) {
        Map<String, String> info = request.getExtendInfoMap();
        if (!info.containsKey(EPOCH) && !info.containsKey(KIND)) {
            return Optional.empty();
        }
        WriteOrigin.Kind kind = WriteOrigin.Kind.valueOf(info.getOrDefault(KIND, ""));
        return Optional.of(
                new WriteOrigin(
                        kind,
                        Long.parseLong(info.getOrDefault(EPOCH, "")),
                        Long.parseLong(info.getOrDefault(TERM, "0"))));
    }

    /** The condition; empty text for none. */
    static String condition(WriteRequest request) {
        return request.getExtendInfoMap().getOrDefault(CONDITION, "");
    }

    /** The request as it goes into the log: like a real node's, without anything of ours. */
    static WriteRequest bare(WriteRequest request) {
        return request.toBuilder().clearExtendInfo().build();
    }
}
