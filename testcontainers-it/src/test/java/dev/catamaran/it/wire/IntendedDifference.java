package dev.catamaran.it.wire;

import static dev.catamaran.it.wire.IntendedDifference.Comparison.FINALIZED;
import static dev.catamaran.it.wire.IntendedDifference.Comparison.LEGACY;
import static dev.catamaran.it.wire.IntendedDifference.Comparison.LEGACY_GRPC;

import dev.catamaran.it.wire.Message.Difference;
import java.util.Arrays;
import java.util.List;

/** Where a member differs from Nacos on purpose. Each must occur in the comparisons it names. */
enum IntendedDifference {
    /** Times, checksums, ids of messages and the server's load are each server's own. */
    OWN_VALUES,

    /** Released fields stay, also where only the other generation of Nacos has them. */
    ADDED_FIELDS,

    /** A member words its refusals itself, and says what to do. */
    WORDING_OF_REFUSALS,

    /** Nacos answers 500 to some bad input; at a member, 500 means that a write may have landed. */
    BAD_INPUT_IS_400,

    /** Nacos 2.x fails on two calls that 1.x takes, and both ignore the C# SDK's cluster. */
    SERVES_WHAT_NACOS_FAILS_ON,

    /** Nacos 1.x lists null for a heartbeat's missing metadata, and 2.x a value that is null. */
    NO_NULL_IN_METADATA,

    /** As in 1.x, and as released: the Node SDK 1.x registers in no other way. */
    AN_EDIT_REGISTERS,

    /** As in 1.x, whose store a rollback needs, a weight below 0.01 is raised to it. */
    LEAST_WEIGHT,

    /**
     * As in 1.x, a persistent instance stores its service. The protect threshold then applies, as
     * it does at Nacos 2.x to a stored service.
     */
    PROTECTS_PERSISTENT_SERVICES,

    /**
     * Nacos builds an id from the fields as sent over gRPC, even null; a member from the real ones.
     */
    GENERATED_INSTANCE_ID,

    /** The Go and Python SDKs take 301 for a healthy connection, and would never connect again. */
    HEALTH_CHECK_FAILS_WITH_503,

    /** Nacos's parameter check answers in the request's own type; the error code is the same. */
    TYPE_OF_A_REFUSAL;

    /** The member's phase: LEGACY against Nacos 1.4, the others against 2.5. */
    enum Comparison {
        LEGACY,
        FINALIZED,
        LEGACY_GRPC
    }

    private static final String HOST = ".*/hosts/\\d+/";

    static List<IntendedDifference> in(Comparison comparison) {
        return Arrays.stream(values())
                .filter(one -> one.comparisons().contains(comparison))
                .toList();
    }

    private List<Comparison> comparisons() {
        return switch (this) {
            case OWN_VALUES, ADDED_FIELDS, WORDING_OF_REFUSALS -> List.of(Comparison.values());
            case BAD_INPUT_IS_400, SERVES_WHAT_NACOS_FAILS_ON, NO_NULL_IN_METADATA ->
                    List.of(LEGACY, FINALIZED);
            case AN_EDIT_REGISTERS, LEAST_WEIGHT, PROTECTS_PERSISTENT_SERVICES ->
                    List.of(FINALIZED);
            case GENERATED_INSTANCE_ID, HEALTH_CHECK_FAILS_WITH_503, TYPE_OF_A_REFUSAL ->
                    List.of(FINALIZED, LEGACY_GRPC);
        };
    }

    boolean covers(Difference at) {
        String path = at.path();
        int nacos = at.ofNacos().status();
        int member = at.ofMember().status();
        return switch (this) {
            case OWN_VALUES ->
                    path.matches(
                                    ".*/(lastRefTime|timestamp|checksum|connectionId|requestId|cpu|load|mem)")
                            && at.nacos().getNodeType() == at.member().getNodeType();
            case ADDED_FIELDS ->
                    at.nacos().isMissingNode()
                            && (path.matches(HOST + "(valid|marked|instanceIdGenerator)")
                                    || path.matches(
                                            "/body(/data)?/(dom|env|metadata|useSpecifiedURL|groupName)")
                                    || path.matches("/body/(requestId|namespace|serviceName)")
                                    || at.isOf("GET operator/"));
            case WORDING_OF_REFUSALS ->
                    nacos != 200 && member != 200 && path.matches("/body(/message)?");
            case BAD_INPUT_IS_400 -> path.equals("/status") && nacos == 500 && member == 400;
            case SERVES_WHAT_NACOS_FAILS_ON ->
                    nacos != 200
                            && member == 200
                            && (at.isOf("&weight=0&enable=true&metadata=null")
                                    || at.isOf("PUT instance/beat?serviceName=py1@@stored")
                                    || at.isOf("GET instance?serviceName=orders&groupName=cs0"));
            case NO_NULL_IN_METADATA ->
                    at.nacos().isNull()
                            && path.matches(".*/metadata(/none)?")
                            && at.member().isEmpty();
            case AN_EDIT_REGISTERS ->
                    at.ofNacos().script().client().endsWith("edits of instances that do not exist")
                            && member == 200;
            case LEAST_WEIGHT ->
                    path.matches(HOST + "weight")
                            && at.nacos().asDouble() < 0.01
                            && at.member().asDouble() == 0.01;
            case PROTECTS_PERSISTENT_SERVICES ->
                    at.isOf("serviceName=go2@@stored")
                            && at.ofMember()
                                    .tree()
                                    .at("/body/reachProtectionThreshold")
                                    .asBoolean(false)
                            && path.matches("/body/reachProtectionThreshold|" + HOST + "healthy");
            case GENERATED_INSTANCE_ID ->
                    path.matches(HOST + "instanceId")
                            && at.nacos().asString().matches(".*#(|null)#.*|.*#orders");
            case HEALTH_CHECK_FAILS_WITH_503 ->
                    at.isOf("HealthCheckRequest")
                            && path.equals("/body/errorCode")
                            && at.nacos().asInt(0) == 301
                            && at.member().asInt(0) == 503;
            case TYPE_OF_A_REFUSAL ->
                    at.ofNacos().tree().at("/body/message").asString("").startsWith("Param check")
                            && path.matches("/type|/body/resultCode");
        };
    }
}
