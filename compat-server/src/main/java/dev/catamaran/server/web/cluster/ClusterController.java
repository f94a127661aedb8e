package dev.catamaran.server.web.cluster;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.member.report.MemberNodes;
import dev.catamaran.server.member.report.MemberReporter;
import dev.catamaran.server.member.report.MemberRoster;
import dev.catamaran.server.member.report.MemberRoster.Receipt;
import dev.catamaran.server.rpc.Replies;
import dev.catamaran.server.web.Envelope;
import dev.catamaran.server.web.Responses;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Locale;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** What members of all versions ask each other about the cluster (spec: jraft-groups 6.3, 6.4). */
@RestController
public final class ClusterController {

    private static final String V1 = "/nacos/v1/core/cluster";
    private static final String V2 = "/nacos/v2/core/cluster";

    private static final String LEAVE_BY_LIST =
            "members leave by the member list: take the address out of cluster.conf on all members";

    private static final int ILLEGAL = 400;
    private static final int NOT_ALLOWED = 405;
    private static final int REFUSED = 409;
    private static final int FAILED = 500;
    private static final int STATUS_PARTS = 4;
    private static final int LONGEST_LOOKUP_BODY = 1_024;

    private final MemberRoster roster;

    private final MemberNodes nodes;

    private final LookupSwitch lookup;

    /** Lets this member take its list from another source. */
    @FunctionalInterface
    public interface LookupSwitch {
        /** See {@link dev.catamaran.server.member.ListSource#switchTo}. */
        void to(String type) throws IOException;
    }

    ClusterController(MemberRoster roster, LookupSwitch lookup) {
        this.lookup = requireNonNull(lookup, "lookup is null");
        this.roster = requireNonNull(roster, "roster is null");
        this.nodes = new MemberNodes(roster);
    }

    @PostMapping(MemberReporter.PATH)
    ResponseEntity<String> report(@RequestBody byte[] body, HttpServletRequest request) {
        Receipt receipt = roster.receive(body, requireNonNull(request.getRemoteAddr()));
        return switch (receipt.received()) {
            case TAKEN, NOT_LISTED, FORGED -> Envelope.v1(Envelope.text(receipt.data()));
            case ILLEGAL -> Envelope.v1Failed(ILLEGAL, "Node information is illegal");
        };
    }

    /**
     * The word of servers before 1.3, and of 1.3 and 1.4 to whom they know no version of
     * (legacy-raft 7.4): {@code unknown#ip:port#time#weight}. It names no version, so nothing is
     * concluded from it; what its sender is, this member asks itself.
     */
    @GetMapping(MemberReporter.STATUS_PATH)
    ResponseEntity<String> status(
            @RequestParam(name = "serverStatus", defaultValue = "") String status) {
        String[] parts = status.trim().split("#", -1);
        String address = parts.length == STATUS_PARTS ? parts[1] : "";
        return roster.addresses().contains(address)
                ? Responses.text(200, "ok")
                : Responses.text(400, "server: " + address + " is not in serverlist");
    }

    @GetMapping(V1 + "/self")
    ResponseEntity<String> self() {
        return Envelope.v1(roster.selfJson());
    }

    /**
     * All members.
     *
     * @param keyword beginning of the addresses that are wanted
     */
    @GetMapping(V1 + "/nodes")
    ResponseEntity<String> nodes(
            @RequestParam(name = "keyword", defaultValue = "") String keyword) {
        return Envelope.v1(nodes.json(node -> node.address().startsWith(keyword.trim())));
    }

    /** Addresses of the members that are up. */
    @GetMapping(V1 + "/simple/nodes")
    ResponseEntity<String> simpleNodes() {
        return Envelope.v1(nodes.upJson());
    }

    @GetMapping(V1 + "/health")
    ResponseEntity<String> health() {
        return Envelope.v1(Envelope.text(nodes.ownState()));
    }

    @PostMapping(V1 + "/switch/lookup")
    ResponseEntity<String> switchLookup(@RequestParam(defaultValue = "") String type) {
        try {
            lookup.to(type);
            return Envelope.v1("null");
        } catch (IOException refused) {
            return Envelope.v1Failed(FAILED, refused.getMessage());
        }
    }

    /** Real servers of 2.x refuse it with the same code. */
    @PostMapping(V1 + "/server/leave")
    ResponseEntity<String> leave() {
        return Envelope.v1Failed(NOT_ALLOWED, LEAVE_BY_LIST);
    }

    @GetMapping(V2 + "/node/self")
    ResponseEntity<String> self2() {
        return Envelope.v2(roster.selfJson());
    }

    /**
     * All members.
     *
     * @param address beginning of the addresses that are wanted
     * @param state state of those that are wanted, in letters of either size
     */
    @GetMapping(V2 + "/node/list")
    ResponseEntity<String> nodes2(
            @RequestParam(name = "address", defaultValue = "") String address,
            @RequestParam(name = "state", defaultValue = "") String state) {
        String wanted = state.trim().toUpperCase(Locale.ROOT);
        if (!wanted.isEmpty() && !MemberNodes.STATES.contains(wanted)) {
            return Envelope.v2Failed(
                    ILLEGAL, Envelope.ILLEGAL_STATE, "illegal state", "Illegal state: " + state);
        }
        return Envelope.v2(
                nodes.json(
                        node ->
                                node.address().startsWith(address.trim())
                                        && (wanted.isEmpty() || node.state().equals(wanted))));
    }

    @GetMapping(V2 + "/node/self/health")
    ResponseEntity<String> health2() {
        return Envelope.v2(Envelope.text(nodes.ownState()));
    }

    /** Members speak for themselves; nobody else says here what they are. */
    @PutMapping(V2 + "/node/list")
    ResponseEntity<String> updateNodes2() {
        return refused2("members report themselves; nobody else is believed about them");
    }

    /** The type is a parameter, or a field of a JSON body. */
    @PutMapping(V2 + "/lookup")
    ResponseEntity<String> switchLookup2(
            @RequestParam(defaultValue = "") String type, HttpServletRequest request) {
        try {
            byte[] body = request.getInputStream().readNBytes(LONGEST_LOOKUP_BODY);
            lookup.to(type.isEmpty() ? Replies.read(body).path("type").asString("") : type);
            return Envelope.v2("true");
        } catch (IOException refused) {
            return refused2(String.valueOf(refused.getMessage()));
        }
    }

    @DeleteMapping(V2 + "/nodes")
    ResponseEntity<String> leave2() {
        return Envelope.v1Failed(NOT_ALLOWED, LEAVE_BY_LIST);
    }

    private static ResponseEntity<String> refused2(String because) {
        return Envelope.v2Failed(REFUSED, Envelope.ILLEGAL_STATE, "illegal state", because);
    }
}
