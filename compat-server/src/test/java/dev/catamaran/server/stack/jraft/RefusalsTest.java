package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.nacos.consistency.entity.Response;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RemotingException;
import dev.catamaran.server.member.identity.DnsLookupThrottle;
import dev.catamaran.server.stack.WriteResult;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** What is certain and what is not; and who may call at all. */
class RefusalsTest {

    private static final Electorate BEFORE = new Electorate(List.of(), List.of(), false, Set.of());

    private static final WriteResult DONE = new WriteResult.Done();
    private static final WriteResult NOT_NOW = new WriteResult.NotNow("x");
    private static final WriteResult UNKNOWN = new WriteResult.Unknown("x");
    private static final WriteResult REJECTED = new WriteResult.Rejected("x");

    @Test
    void everyEndTravelsInAReplyAndBack() {
        for (WriteResult result : List.of(DONE, NOT_NOW, UNKNOWN, REJECTED)) {
            assertThat(WriteResponses.result(WriteResponses.of(result))).isEqualTo(result);
        }
    }

    @Test
    void aRealLeadersRefusalIsCertainOnlyWhenItHasNoLeaderOrGroup() {
        assertThat(WriteResponses.result(WriteResponses.noLeader("g")))
                .isInstanceOf(WriteResult.NotNow.class);
        assertThat(WriteResponses.result(WriteResponses.noGroup("g")))
                .isInstanceOf(WriteResult.NotNow.class);
        assertThat(
                        WriteResponses.result(
                                WriteResponses.refusal("java.util.concurrent.TimeoutException")))
                .isInstanceOf(WriteResult.Unknown.class);
        assertThat(WriteResponses.result(Response.getDefaultInstance()))
                .isInstanceOf(WriteResult.Unknown.class);
    }

    @Test
    void aLostLeadershipIsUnknownButATaskThatWasNeverLoggedIsNot() {
        assertThat(Proposal.failed(new Status(RaftError.EPERM, "Is not leader.")))
                .isInstanceOf(WriteResult.NotNow.class);
        assertThat(Proposal.failed(new Status(RaftError.EBUSY, "Is transferring leadership.")))
                .isInstanceOf(WriteResult.NotNow.class);
        assertThat(Proposal.failed(new Status(RaftError.EPERM, "Leader stepped down")))
                .isInstanceOf(WriteResult.Unknown.class);
        assertThat(Proposal.failed(new Status(RaftError.EIO, "disk full")))
                .isInstanceOf(WriteResult.Unknown.class);
    }

    @Test
    void onlyACallThatNeverLeftIsCertain() {
        assertThat(ended(new RemotingException("Fail to connect")))
                .isInstanceOf(WriteResult.NotNow.class);
        assertThat(ended(new IllegalStateException(new ConnectException("refused"))))
                .isInstanceOf(WriteResult.NotNow.class);
        assertThat(ended(io.grpc.Status.PERMISSION_DENIED.asRuntimeException()))
                .isInstanceOf(WriteResult.NotNow.class);
        assertThat(ended(io.grpc.Status.UNAVAILABLE.asRuntimeException()))
                .isInstanceOf(WriteResult.Unknown.class);
        assertThat(ended(io.grpc.Status.DEADLINE_EXCEEDED.asRuntimeException()))
                .isInstanceOf(WriteResult.Unknown.class);
    }

    @Test
    void aWholeIsCertainOnlyIfItsPartsAgree() {
        assertThat(CombinedResult.of(List.of())).isEqualTo(DONE);
        assertThat(CombinedResult.of(List.of(DONE, DONE))).isEqualTo(DONE);
        assertThat(CombinedResult.of(List.of(NOT_NOW, REJECTED))).isEqualTo(NOT_NOW);
        assertThat(CombinedResult.of(List.of(DONE, NOT_NOW)))
                .isInstanceOf(WriteResult.Unknown.class);
        assertThat(CombinedResult.of(List.of(NOT_NOW, UNKNOWN)))
                .isInstanceOf(WriteResult.Unknown.class);
    }

    /** A replaced pod keeps its name, and calls from a new address at once. */
    @Test
    void aMemberWithANewAddressIsLetInAtItsFirstCall() throws Exception {
        Set<InetAddress> known = new HashSet<>(PeerAddresses.resolve(List.of("10.1.2.3:8848")));
        AtomicLong nanos = new AtomicLong();
        AtomicLong lookUps = new AtomicLong();
        DnsLookupThrottle names =
                new DnsLookupThrottle(
                        () -> {
                            lookUps.incrementAndGet();
                            known.addAll(PeerAddresses.resolve(List.of("10.1.2.4:8848")));
                        },
                        nanos::get);
        PeerFilter filter =
                new PeerFilter(true, () -> known, names::lookAgain, () -> BEFORE, () -> "");
        nanos.set(1_000_000_000);

        assertThat(filter.isMember(from(10, 1, 2, 4))).isTrue();
        assertThat(filter.isMember(from(10, 1, 2, 5))).isFalse();
        assertThat(lookUps).hasValue(1);
    }

    @Test
    void onlyMembersAddressesMayCall() throws Exception {
        Set<InetAddress> members =
                PeerAddresses.resolve(List.of("127.0.0.2:8848", "10.1.2.3:8848"));
        PeerFilter filter =
                new PeerFilter(true, () -> members, () -> false, () -> BEFORE, () -> "");

        assertThat(filter.isMember(from(10, 1, 2, 3))).isTrue();
        assertThat(filter.isMember(from(127, 0, 0, 1))).isTrue();
        assertThat(filter.isMember(from(10, 1, 2, 4))).isFalse();
        PeerFilter remote =
                new PeerFilter(
                        true,
                        () -> PeerAddresses.resolve(List.of("10.1.2.3:8848")),
                        () -> false,
                        () -> BEFORE,
                        () -> "");
        assertThat(remote.isMember(from(127, 0, 0, 1))).isFalse();
        assertThat(filter.isMember(InetSocketAddress.createUnresolved("10.1.2.3", 1))).isFalse();
        assertThat(filter.isMember(null)).isFalse();
        assertThat(PeerAddresses.member(PeerAddresses.peer("10.1.2.3:8848")))
                .isEqualTo("10.1.2.3:8848");
        assertThat(PeerAddresses.peer("10.1.2.3:8848").getPort()).isEqualTo(7848);
    }

    private static InetSocketAddress from(int... bytes) throws Exception {
        byte[] address = new byte[4];
        for (int i = 0; i < address.length; i++) {
            address[i] = (byte) bytes[i];
        }
        return new InetSocketAddress(InetAddress.getByAddress(address), 40_000);
    }

    private static WriteResult ended(Throwable error) {
        return LeaderClient.ended("10.0.0.1:8848", null, error);
    }
}
