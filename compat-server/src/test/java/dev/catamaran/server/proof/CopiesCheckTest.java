package dev.catamaran.server.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Doubts;
import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.Stack;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.proof.Copies.Place;
import dev.catamaran.server.stack.MemoryStack;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.transition.ManualWatch;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three members in memory, of which the first decides. */
class CopiesCheckTest {

    private static final String A = "10.0.0.1:8848";
    private static final String B = "10.0.0.2:8848";
    private static final String C = "10.0.0.3:8848";
    private static final ServiceKey ORDERS = ServiceKey.of("", "", "orders");

    private final ManualWatch watch = new ManualWatch(UpgradeState.START.movedTo(Phase.MIRRORING));
    private final SortedMap<String, Member> members = new TreeMap<>();
    private final AtomicLong nowMs = new AtomicLong(1_000);
    private final AtomicBoolean decides = new AtomicBoolean(true);
    private final AtomicBoolean serves = new AtomicBoolean(true);
    private final List<String> steppedAside = new ArrayList<>();
    private final List<String> steppedDown = new ArrayList<>();
    private long bytes;
    private boolean silentOnRecords;
    private int unanswered;
    private CopiesCheck check = first();

    private record Member(MemoryStack legacy, MemoryStack jraft, CopyDesk desk) {}

    @BeforeEach
    void fill() {
        for (Member member : members.values()) {
            member.legacy().put(put("orders", 80, 1));
            member.legacy().put(put("payments", 80, 1));
            member.jraft().put(put("orders", 80, 1));
        }
    }

    @Test
    void equalCopiesCostOneShortAnswer() {
        look(3);

        assertThat(check.report().copies().members()).containsExactly(A, B, C);
        assertThat(check.report().copies().counting()).isEmpty();
        assertThat(bytes).isLessThan(200);
    }

    @Test
    void whoDiffersFromMostIsNamedWithTheRecordAndSinceWhen() {
        look(1);
        member(C).legacy().put(put("orders", 80, 7));

        look(Lasting.LOOKS - 1);
        assertThat(check.report().copies().counting()).as("it may be on its way").isEmpty();

        look(1);
        Place place = new Place(C, Stack.LEGACY, ORDERS);
        assertThat(check.report().copies().counting()).containsExactly(Map.entry(place, 2_000L));
        assertThat(check.report().records())
                .containsExactly(Map.entry(place, "instance 10.0.0.1:80#DEFAULT"));

        member(C).legacy().put(put("orders", 80, 1));
        look(1);
        assertThat(check.report().copies().counting()).isEmpty();
    }

    @Test
    void theDecidingMemberMayBeTheOddOneItself() {
        member(A).jraft().put(put("orders", 81, 1));
        look(Lasting.LOOKS);

        Place place = new Place(A, Stack.JRAFT, ORDERS);
        assertThat(check.report().copies().counting().keySet()).containsExactly(place);
        assertThat(check.report().records()).containsEntry(place, "instance 10.0.0.1:81#DEFAULT");
    }

    @Test
    void theOddOneLetsAnotherDecideOnceThatIsSure() {
        member(A).legacy().put(put("orders", 80, 7));
        look(Lasting.LOOKS - 1);
        assertThat(steppedAside).isEmpty();

        look(1);

        assertThat(steppedAside).singleElement().asString().contains(B, "copy-differs");
        assertThat(steppedDown).containsExactly(A);
    }

    @Test
    void whoseLegacyCopyIsOddIsToldNotToLeadTheLegacyRaft() {
        member(C).legacy().put(put("orders", 80, 7));
        look(Lasting.LOOKS - 1);
        assertThat(steppedDown).isEmpty();

        look(1);

        assertThat(steppedDown).containsExactly(C);
    }

    @Test
    void aLeaderThatStillUnitesTheHomesKeepsItsLead() {
        serves.set(false);
        member(C).legacy().put(put("orders", 81, 1));

        look(2 * Lasting.LOOKS);

        assertThat(check.report().outvoted()).hasSize(1);
        assertThat(steppedDown).isEmpty();
    }

    @Test
    void whoWasOutvotedStaysSoWhenAVoterIsGone() {
        member(C).legacy().put(put("orders", 80, 7));
        look(Lasting.LOOKS);
        members.remove(A);
        steppedDown.clear();

        check = check(C);
        look(2 * Lasting.LOOKS);

        assertThat(steppedDown).containsOnly(C);
    }

    @Test
    void anAnswerThatIsMissedClearsNothingButNoDoubtStandsForGood() {
        member(C).legacy().put(put("orders", 80, 7));
        look(Lasting.LOOKS);
        members.remove(C);

        look(Findings.MOST_OPEN);
        assertThat(check.doubts().copies()).hasSize(1);
        look(1);
        assertThat(check.doubts().copies()).isEmpty();
    }

    @Test
    void aDecidingMemberThatHasJustStartedLearnsWhatWasFound() {
        member(C).legacy().put(put("orders", 80, 7));
        look(Lasting.LOOKS);
        Doubts found = check.doubts();
        member(A).desk().hear(Findings.NONE, false);

        check = check(A);
        look(1);

        assertThat(check.doubts()).isEqualTo(found);
        assertThat(check(B).doubts()).isEqualTo(found);
    }

    @Test
    void inATieNobodyIsSaidToBeWrongAndNoSwitchIsMade() {
        members.remove(C);
        member(A).legacy().put(put("orders", 80, 7));

        look(Lasting.LOOKS);

        assertThat(check.doubts().copies()).singleElement().asString().contains("no majority");
        assertThat(steppedDown).isEmpty();
        assertThat(steppedAside).isEmpty();
    }

    @Test
    void theNextDecidingMemberKeepsTheDoubtsUntilItIsSureItself() {
        member(A).jraft().put(put("orders", 81, 1));
        look(Lasting.LOOKS);
        Doubts found = check.doubts();
        assertThat(found.copies()).hasSize(1);

        check = check(B);
        for (int look = 0; look <= Lasting.LOOKS; look++) {
            assertThat(check.doubts()).as("after %d looks", look).isEqualTo(found);
            look(1);
        }
    }

    @Test
    void doubtsThatWereToldEndWithTheFirstLookThatFindsAllAlike() {
        member(C).legacy().put(put("orders", 80, 7));
        look(Lasting.LOOKS);
        member(C).legacy().put(put("orders", 80, 1));

        check = check(B);
        look(1);

        assertThat(check.doubts()).isEqualTo(Doubts.NONE);
        assertThat(check(A).doubts()).isEqualTo(Doubts.NONE);
    }

    @Test
    void nobodyStepsAsideForAnotherOnesCopyOrWhereMostAreOdd() {
        member(C).legacy().put(put("orders", 80, 7));
        look(Lasting.LOOKS);
        member(A).legacy().put(put("payments", 80, 7));
        look(Lasting.LOOKS);

        assertThat(check.report().copies().counting()).hasSize(2);
        assertThat(steppedAside).as("the lead would go round").isEmpty();
    }

    @Test
    void whileWritesGoOnNobodyDiffers() {
        for (int write = 2; write < 12; write++) {
            // the members are never at the same write when they are asked
            member(A).legacy().put(put("orders", 80, write + 2));
            member(B).legacy().put(put("orders", 80, write + 1));
            member(C).legacy().put(put("orders", 80, write));
            look(1);
            assertThat(check.report().copies().counting()).isEmpty();
        }
    }

    @Test
    void aLostRecordIsNamedThoughItsServiceAndManyOthersChangeAllTheTime() {
        member(A).legacy().put(put("orders", 81, 1));
        member(B).legacy().put(put("orders", 81, 1));
        for (int write = 2; write < 22; write++) {
            for (int n = 0; n < 40; n++) {
                String service = n == 0 ? "orders" : "busy-" + n;
                member(A).legacy().put(put(service, 80, write + 1));
                member(B).legacy().put(put(service, 80, write));
                member(C).legacy().put(put(service, 80, write));
            }
            look(1);
        }

        Place place = new Place(C, Stack.LEGACY, ORDERS);
        assertThat(check.report().copies().counting()).containsOnlyKeys(place);
        assertThat(check.report().outvoted()).containsExactly(place);
        assertThat(check.report().records()).containsEntry(place, "instance 10.0.0.1:81#DEFAULT");
    }

    @Test
    void whoCannotReadARecordIsNamedWithIt() {
        member(B).legacy().put(new RegistryCommand.RemoveService(ORDERS));
        member(B).legacy().complete(false);

        look(Lasting.LOOKS);

        assertThat(check.report().copies().counting())
                .containsOnlyKeys(new Place(B, Stack.LEGACY, ORDERS));
    }

    @Test
    void whoDoesNotAnswerIsLeftOut() {
        members.remove(C);
        look(Lasting.LOOKS);

        assertThat(check.report().copies().members()).containsExactly(A, B);
        assertThat(check.report().copies().counting()).isEmpty();
    }

    @Test
    void whoFallsSilentInALookIsNotWaitedForAgainInIt() {
        member(C).legacy().put(put("orders", 80, 7));
        member(C).legacy().put(put("payments", 80, 7));
        look(Lasting.LOOKS);
        silentOnRecords = true;

        look(2);

        assertThat(unanswered).isEqualTo(2);
        assertThat(check.report().copies().counting()).hasSize(2);
    }

    @Test
    void onlyTheDecidingMemberKnows() {
        look(1);
        decides.set(false);
        look(1);

        assertThat(check.report()).isEqualTo(CopiesCheck.Report.NONE);
    }

    private void look(int times) {
        for (int look = 0; look < times; look++) {
            check.look();
            nowMs.addAndGet(1_000);
        }
    }

    private Member member(String address) {
        return Optional.ofNullable(members.get(address)).orElseThrow();
    }

    private CopiesCheck first() {
        for (String address : List.of(A, B, C)) {
            MemoryStack legacy = new MemoryStack(Stack.LEGACY);
            MemoryStack jraft = new MemoryStack(Stack.JRAFT);
            Map<Stack, RegistryStack> stacks = Map.of(Stack.LEGACY, legacy, Stack.JRAFT, jraft);
            WayBackCheck wayBack = new WayBackCheck(watch, jraft, home -> {}, nowMs::get);
            members.put(
                    address,
                    new Member(
                            legacy,
                            jraft,
                            new CopyDesk(
                                    watch,
                                    stacks,
                                    wayBack,
                                    serves::get,
                                    because -> steppedDown.add(address),
                                    nowMs::get)));
        }
        return check(A);
    }

    private CopiesCheck check(String self) {
        return new CopiesCheck(
                new AllUp(self, List.of(A, B, C)),
                decides::get,
                (to, because) -> steppedAside.add(to + ": " + because),
                member(self).desk(),
                new InMemory(),
                nowMs::get);
    }

    private static RegistryCommand put(String service, int port, double weight) {
        ServiceKey key = ServiceKey.of("", "", service);
        return new RegistryCommand.PutInstance(
                InstanceRecord.persistent(
                        new InstanceKey(key, "10.0.0.1", port, ""), weight, true, Map.of()));
    }

    /** Asks the desks as their controller does. */
    private final class InMemory implements MemberClient {
        @Override
        public CompletableFuture<MemberResponse> send(
                String method,
                String address,
                String pathAndQuery,
                String contentType,
                byte[] body,
                Duration timeout) {
            Member member = members.get(address);
            if (member == null || (silentOnRecords && address.equals(C) && method.equals("GET"))) {
                unanswered++;
                return CompletableFuture.failedFuture(
                        new NotSentException("nobody listens", new IllegalStateException()));
            }
            Optional<String> answer =
                    method.equals("POST")
                            ? member.desk().answer(body)
                            : Optional.of(
                                    member.desk()
                                            .records(
                                                    value(pathAndQuery, "stack"),
                                                    value(pathAndQuery, "service")));
            byte[] text = answer.orElse("").getBytes(StandardCharsets.UTF_8);
            bytes += text.length;
            return CompletableFuture.completedFuture(
                    new MemberResponse(answer.isPresent() ? 200 : 503, text));
        }

        private static String value(String query, String name) {
            String from = query.substring(query.indexOf(name + "=") + name.length() + 1);
            return URLDecoder.decode(from.split("&", -1)[0], StandardCharsets.UTF_8);
        }
    }
}
