package dev.catamaran.server.stack.legacy;

import static org.awaitility.Awaitility.await;

import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.server.mirror.FirstCopy;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.transition.ManualWatch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * The first copy into the 1.x store of three members in this process. Not part of the build: {@code
 * mvn -pl compat-server -am test -Dtest=FirstCopyBackBenchmark -Dcatamaran.benchmark=true
 * -Dsurefire.failIfNoSpecifiedTests=false}.
 */
@EnabledIfSystemProperty(named = "catamaran.benchmark", matches = "true")
class FirstCopyBackBenchmark {

    private static final List<String> MEMBERS =
            List.of("127.0.0.1:8848", "127.0.0.1:8858", "127.0.0.1:8868");
    private static final UpgradeState JRAFT =
            UpgradeState.START.movedTo(Phase.MIRRORING).fencedFor(Phase.JRAFT).movedTo(Phase.JRAFT);

    @TempDir Path homes;

    private final Map<String, LegacyStack> stacks = new ConcurrentHashMap<>();

    @Test
    void fromAMemberThatLeads() throws Exception {
        measure(true);
    }

    @Test
    void fromAMemberThatFollows() throws Exception {
        measure(false);
    }

    private void measure(boolean leads) throws Exception {
        try {
            for (String member : MEMBERS) {
                LegacySettings settings =
                        new LegacySettings(
                                member,
                                MEMBERS,
                                Duration.ofSeconds(5),
                                Duration.ofSeconds(1),
                                LegacySettings.Rules.OWN);
                LegacyStack stack =
                        new LegacyStack(
                                settings,
                                homes.resolve(leads + member.replace(':', '_')),
                                new LoopbackClient(member, stacks, LoopbackClient.nobodyCutOff()),
                                new ManualWatch(JRAFT),
                                () -> MEMBERS,
                                Clockwork.MACHINE);
                stack.start();
                stacks.put(member, stack);
            }
            await().until(() -> stacks.values().stream().allMatch(one -> one.status().ready()));
            String leader = stacks.get(MEMBERS.get(0)).leader().orElseThrow();
            String runs =
                    MEMBERS.stream()
                            .filter(member -> member.equals(leader) == leads)
                            .findFirst()
                            .orElseThrow();
            String what = "into the 1.x store by " + (leads ? "its leader" : "a follower");
            new FirstCopy(stacks.get(runs)).measure(what, JRAFT.epoch());
        } finally {
            stacks.values().forEach(LegacyStack::close);
            stacks.clear();
        }
    }
}
