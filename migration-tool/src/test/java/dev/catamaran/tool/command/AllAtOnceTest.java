package dev.catamaran.tool.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.command.WrongInputTest.Answer;
import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.home.HomeCopy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who made several mistakes hears of all of them in one refusal. */
class AllAtOnceTest {

    private static final String A = "127.0.0.1:8848";
    private static final String B = "127.0.0.2:8848";
    private static final String C = "127.0.0.3:8848";

    @TempDir static Path template;

    @TempDir Path folder;

    private WrongWorld world;

    @BeforeAll
    static void unpack() throws IOException {
        WrongWorld.template(template);
    }

    @BeforeEach
    void copy() throws IOException {
        world = WrongWorld.copyOf(template, folder);
    }

    private static void refusedFor(Answer answer, String... codes) {
        assertThat(answer.exit()).as(answer.text()).isEqualTo(ExitCodes.REFUSED);
        assertThat(
                        answer.text()
                                .lines()
                                .filter(line -> line.startsWith("refused ["))
                                .map(line -> line.substring(9, line.indexOf(']')))
                                .distinct())
                .as(answer.text())
                .containsExactlyInAnyOrder(codes);
    }

    @Test
    void aMapThatIsNoneKeepsNothingOfTheHomesBack() throws IOException {
        HomeCopy.remove(world.group(2));

        Answer answer =
                WrongInputTest.run(
                        world.planOf(
                                List.of(world.home(1), world.home(2)),
                                "--map",
                                A + "=x:8848",
                                "--map",
                                B + "=x:8848",
                                "--map",
                                "127.0.0.4:8848=0.0.0.0:8848"));

        refusedFor(
                answer,
                "map-not-injective",
                "map-names-nobody",
                "name-not-in-map",
                "address-is-none",
                "missing-group",
                "home-missing");
        assertThat(answer.text())
                .as("the map speaks of these two")
                .doesNotContain("names member " + A)
                .doesNotContain("names member " + B);
    }

    @Test
    void aPairThatCannotBeReadStillSpeaksOfItsMember() {
        refusedFor(
                WrongInputTest.run(
                        world.plan("--map", A, "--map", B + "=b:80", "--map", C + "=c:8848")),
                "map-form");
    }

    @Test
    void aHomeThatIsNotThereKeepsNothingOfTheMapBack() throws IOException {
        world.text(world.folder().resolve("plan.json"), "shopping list");

        refusedFor(
                WrongInputTest.run(
                        world.planOf(
                                List.of(world.home(1), world.home(2), world.home(7)),
                                "--map",
                                A + "=a:8848",
                                "--map",
                                "127.0.0.2:8849=b:8848",
                                "--map",
                                C + "=c:8848")),
                "no-home",
                "name-not-in-map",
                "map-names-nobody",
                "file-exists");
    }

    @Test
    void modesThatCompareOldAndNewMembersWaitForAMapThatIsOne() {
        refusedFor(
                WrongInputTest.run(
                        world.plan(
                                "--map",
                                A + "=x:8848",
                                "--map",
                                B + "=x:8848",
                                "--map",
                                C + "=y:8848",
                                "--mode",
                                "shrink",
                                "--members",
                                "y:8848")),
                "map-not-injective",
                "member-without-home");
    }
}
