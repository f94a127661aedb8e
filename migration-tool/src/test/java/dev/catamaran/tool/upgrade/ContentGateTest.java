package dev.catamaran.tool.upgrade;

import static dev.catamaran.tool.upgrade.SwapTest.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.companion.LdapCompatibility;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.ContentKey;
import dev.catamaran.tool.upgrade.check.StoreCheck;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.Saved;
import dev.catamaran.tool.upgrade.plan.Content;
import dev.catamaran.tool.upgrade.watch.Event;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;

/** The comparison of configs, namespaces and accounts, on simulated servers. */
class ContentGateTest {
    private final Simulation run = SwapTest.cluster(1, "2.2.3", "2.5.1");
    private final SimulatedContent database = run.cluster.content;

    private static void pause(Simulation job) {
        job.undoesHarm = true;
        job.until = Optional.of("preflight");
        assertThat(job.upgrade().outcome()).isEqualTo(Outcome.PAUSED);
        job.until = Optional.empty();
    }

    @ParameterizedTest
    @EnumSource(names = {"CONFIG", "BETA", "NAMESPACE", "USER", "ROLE", "PERMISSION"})
    void aLossFailsTheGateByNameUntilItIsRestored(ContentKey.Type type) {
        for (Simulation job : List.of(run, new Simulation(1))) {
            pause(job);
            ContentKey key = SimulatedContent.example(type);
            String lost = job.cluster.content.items.remove(key);
            for (int attempt = 0; attempt < 2; attempt++) {
                Result result = job.upgrade();
                assertThat(result.outcome()).isEqualTo(Outcome.FAILED);
                assertThat(result.message())
                        .contains(key + " is missing", "--accept content-changed")
                        .doesNotContain("busy");
            }
            job.cluster.content.items.put(key, lost);
            assertThat(job.upgrade().progress().done())
                    .last()
                    .extracting(JobProgress.StepResult::summary)
                    .asString()
                    .contains(
                            "2 configs, 1 beta, 1 namespace, 1 user, 1 role, 1 permission were"
                                    + " compared");
        }
    }

    @Test
    void aLostAiResourceFailsTheGateOfASingleServer() {
        Simulation single = SwapTest.single(1);
        ContentKey skill = SimulatedContent.example(ContentKey.Type.SKILL);
        single.cluster.content.items.put(skill, "");
        pause(single);
        single.cluster.content.items.remove(skill);

        assertThat(single.upgrade().message()).contains("skill shop is missing");
    }

    @Test
    void ordinaryWritesToTheAiRegistryDoNotStopARoll() {
        ContentKey skill = SimulatedContent.example(ContentKey.Type.SKILL);
        ContentKey file =
                ContentKey.of(
                        ContentKey.Type.CONFIG, List.of("", "skill_shop__0.0.1", "skill.json"));
        ContentKey lease =
                ContentKey.of(
                        ContentKey.Type.CONFIG,
                        List.of("_nacos_internal_", "nacos_internal", "lease"));
        database.items.putAll(Map.of(skill, "", file, "first", lease, "first"));
        pause(run);
        database.items.keySet().removeAll(List.of(skill, file));
        database.items.put(lease, "second");

        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.UPGRADED);
    }

    @Test
    void aPluginThatCannotReadTheHistoryAllowsPublishesButNoLoss() {
        database.readsHistory = false;
        pause(run);
        database.publish(SimulatedContent.CONFIG, "");
        assertThat(run.upgrade().message())
                .contains("quiet.yaml is missing")
                .doesNotContain("busy");

        database.items.put(SimulatedContent.CONFIG, "newer");
        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "changed");
    }

    @Test
    void aChangeWithoutHistoryNeedsConsentAndIsReported() {
        pause(run);
        database.items.put(SimulatedContent.CONFIG, "older");
        assertThat(run.upgrade().message()).contains("config shop/G/quiet.yaml has another MD5");
        run.accepted = Set.of(Content.CHANGED);
        Result result = run.upgrade();
        assertEnds(run, result, Outcome.UPGRADED, "2.5.1", "accepted");
        assertThat(result.progress().done())
                .anyMatch(step -> step.summary().contains("quiet.yaml has another MD5"));
    }

    @Test
    void onlyADeleteInTheHistoryExplainsAMissingConfig() {
        pause(run);
        database.publish(SimulatedContent.CONFIG, "second");
        database.items.remove(SimulatedContent.CONFIG);
        assertThat(run.upgrade().message()).contains("quiet.yaml is missing");
        database.publish(SimulatedContent.CONFIG, "");
        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "deleted");
    }

    @Test
    void aServerOnAnotherDatabaseIsUndone() {
        pause(run);
        database.isOnEmptyDatabase = server -> server.version.equals("2.5.1");
        assertEnds(run, run.upgrade(), Outcome.UNDONE, "2.2.3", "the undo");
    }

    @Test
    void aSingleServerThatLostContentDoesNotSpoilItsOldDatabase() {
        Simulation single = SwapTest.single(1);
        single.cluster.content.isOnEmptyDatabase = server -> server.version.equals("2.5.1");
        assertThat(single.upgrade().message()).contains("quiet.yaml is missing");
        assertThat(single.rollback().outcome()).isEqualTo(Outcome.ROLLED_BACK);
        assertThat(single.cluster.commands)
                .noneMatch(command -> command.startsWith("return-derby"));
    }

    @Test
    void aStaleCopyOfTheDefaultNamespaceAtNacos3IsFound() {
        Simulation roll = SwapTest.cluster(1, "2.5.1", "3.0.3");
        ContentKey key = ContentKey.of(ContentKey.Type.CONFIG, List.of("", "G", "copied"));
        roll.cluster.content.publish(key, "current");
        roll.cluster.hook =
                what -> {
                    if (what.startsWith("after start-new")) {
                        roll.cluster.content.items.put(key, "stale");
                    }
                };
        assertThat(roll.upgrade().message()).contains("copied has another MD5");
    }

    @Test
    void unreadableContentIsNeverTakenForEqual() {
        database.unreadable = true;
        assertThat(run.upgrade().message()).contains("content-unreadable", "403");
        database.unreadable = false;
        pause(run);
        database.unreadable = true;
        assertThat(run.upgrade().message()).contains("cannot be read");
        run.accepted = Set.of(Content.CHANGED);
        assertThat(run.upgrade().progress().done())
                .last()
                .extracting(JobProgress.StepResult::summary)
                .asString()
                .contains("was not compared");
    }

    @Test
    void aJobOfAnEarlierReleaseHasNoReadingAndGoesOn() {
        pause(run);
        run.files.remove(Saved.CONTENT);
        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "resumed");
    }

    @Test
    void theCheckNamesWhatAStoreLacksAndIgnoresPublishes() throws Exception {
        Set<String> digests = new HashSet<>();
        database.items.forEach((key, md5) -> digests.add(key.digest(md5)));
        StoreCheck check = new StoreCheck(run.observer(), Set.of());
        check.begin();
        assertThat(check.end(Map.of("a", digests)).findings()).isEmpty();
        digests.remove(SimulatedContent.CONFIG.digest("first"));
        assertThat(check.end(Map.of("a", digests)).findings())
                .singleElement()
                .asString()
                .contains("store-differs", "quiet.yaml");
    }

    @Test
    void oldLdapSettingsMatterOnceADirectoryUserHasLoggedIn() throws Exception {
        StoreCheck check = new StoreCheck(run.observer(), Set.of());
        assertThat(check.dispensable()).isEmpty();
        check.begin();
        assertThat(check.dispensable()).containsExactly(LdapCompatibility.LDAP_PATTERN);
        database.items.put(new ContentKey(ContentKey.Type.USER, "LDAP_ann"), "");
        check.begin();
        assertThat(check.dispensable()).isEmpty();
    }

    @Test
    void theDefaultPasswordReachesTheReport() {
        run.cluster.security.hasDefaultPassword = true;
        pause(run);
        assertThat(run.timeline)
                .anyMatch(
                        event ->
                                event.kind() == Event.Kind.EXPOSURE
                                        && event.text().contains("default password"));
    }

    @Test
    void nacos3ShowsTheNamespacePublicAsItsDefault() {
        Content before =
                new Content(
                        Map.of(
                                ContentKey.of(
                                        ContentKey.Type.CONFIG, List.of("public", "G", "指纹 a")),
                                "1"),
                        Set.of(),
                        7);
        Content after =
                new Content(
                        Map.of(
                                ContentKey.of(ContentKey.Type.CONFIG, List.of("", "G", "指纹 a")),
                                "1"),
                        Set.of(),
                        7);
        assertThat(before.differingIn(after, true)).isEmpty();
        assertThat(before.differingIn(after, false)).hasSize(1);
    }

    @Test
    void aReadingSurvivesItsFile() throws IOException {
        Content read = database.read(run.cluster.leader.address, config -> true);
        assertThat(
                        JsonMapper.shared()
                                .readValue(
                                        JsonMapper.shared().writeValueAsBytes(read), Content.class))
                .isEqualTo(read);
    }

    @Test
    void onlyTheDatabasesBetasAreAskedForUnlessItDoesNotListThem() {
        ConfigKey plain = new ConfigKey("", "G", "plain");
        assertThat(Content.betaCandidates(database.digests()))
                .accepts(SimulatedContent.CONFIG.config().orElseThrow())
                .rejects(plain);
        assertThat(Content.betaCandidates(Set.of(SimulatedContent.CONFIG.digest("first"))))
                .accepts(plain);
    }

    @Test
    void aStaleCopyOfTheDefaultNamespaceDoesNotPassForAPublish() {
        Simulation single = SwapTest.single(1);
        single.cluster.swaps.begin("2.2.3", "3.0.3");
        ContentKey config = ContentKey.of(ContentKey.Type.CONFIG, List.of("", "G", "quiet.yaml"));
        single.cluster.content.items.put(config, "current");
        single.until = Optional.of("prove");
        single.upgrade();
        single.until = Optional.empty();
        single.cluster.content.items.put(config, "older");
        single.cluster.content.staleCopies = true;
        assertThat(single.upgrade().message()).contains("quiet.yaml has another MD5");
    }
}
