package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.upgrade.Observation.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

class FiguresTest {

    private static Figures of(Observation... observations) {
        return new Figures(List.of(observations));
    }

    private static Observation write(long from, String ip, boolean ok) {
        return new Observation(Kind.PERSISTENT_WRITE, from, from + 500, "a", ip, ok, List.of());
    }

    private static Observation lacking(Kind kind, long from, String subject, String... missing) {
        return new Observation(
                kind, from, from + 250, "", subject, missing.length == 0, List.of(missing));
    }

    @Test
    void anOutageLastsFromTheFirstFailureToTheNextAcknowledgement() {
        Figures figures =
                of(
                        write(0, "1", false),
                        write(2_000, "2", true),
                        write(4_000, "3", false),
                        write(6_000, "4", false),
                        write(8_000, "5", true),
                        write(10_000, "6", true));

        assertThat(figures.longestWriteOutageSeconds()).isEqualTo(4.5);
    }

    @Test
    void anotherClientsSuccessEndsNoOutage() {
        Observation other =
                new Observation(
                        Kind.PERSISTENT_WRITE,
                        1_000,
                        1_100,
                        Observation.GRPC,
                        "2",
                        true,
                        List.of());

        assertThat(
                        of(write(0, "1", false), other, write(4_000, "3", true))
                                .longestWriteOutageSeconds())
                .isEqualTo(4.5);
    }

    @Test
    void aDeploymentIsTwoCallsAndAWriteIsOneHoweverManyServersRefuse() {
        Figures figures =
                of(
                        lacking(Kind.DEPLOYMENT, 0, "1", "register", "deregister"),
                        lacking(Kind.PERSISTENT_WRITE, 0, "2", "a", "b", "c"),
                        lacking(Kind.CONFIG_PUBLISH, 0, "3", "refused"),
                        lacking(Kind.LISTING, 0, Observation.NACOS, "1"),
                        write(0, "4", true));

        assertThat(figures.failedCalls()).hasSize(4);
    }

    @Test
    void anOutageThatNeverEndsCounts() {
        Figures figures = of(write(0, "1", false), write(20_000, "2", false));

        assertThat(figures.longestWriteOutageSeconds()).isEqualTo(20.5);
    }

    @Test
    void instanceSecondsAreScaledToOneHundredInstances() {
        Figures figures =
                of(
                        lacking(Kind.CONSUMER_SAMPLE, 0, "", "1", "2"),
                        lacking(Kind.CONSUMER_SAMPLE, 250, "", "1"),
                        lacking(Kind.CONSUMER_SAMPLE, 500, ""));

        assertThat(figures.instanceSecondsMissing()).isEqualTo(0.75);
        assertThat(figures.instanceSecondsMissingPer100()).isEqualTo(1.25);
    }

    @Test
    void aWriteThatTwoAuditsMissIsLostOnceAndNamesItsServer() {
        Figures figures =
                of(
                        write(0, "1", true),
                        write(2_000, "2", true),
                        lacking(Kind.LOST_WRITE, 5_000, "2", "b"),
                        lacking(Kind.LOST_WRITE, 9_000, "2", "b", "c"));

        assertThat(figures.lostWrites()).containsExactly(write(2_000, "2", true));
        assertThat(figures.summary()).anyMatch(line -> line.contains("00:00:02.500 by a"));
    }

    @Test
    void onlyTheListsOfMembersCountAgainstMembers() {
        Observation ofMember = lacking(Kind.LISTING, 0, "LEGACY", "1");
        Figures figures =
                of(
                        ofMember,
                        lacking(Kind.LISTING, 0, Observation.NACOS, "1"),
                        lacking(Kind.LISTING, 0, "JRAFT"));

        assertThat(figures.incompleteAtMembers()).containsExactly(ofMember);
    }
}
