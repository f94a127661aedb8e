package dev.catamaran.tool.command.home;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.command.WrongInputTest;
import dev.catamaran.tool.command.WrongWorld;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the rebuild's verbs say is left to do before the servers may start. */
@Tag("slow")
class RebuildAdviceTest {

    private static final String BEFORE_THE_START = "Before you start a server, change by hand: ";

    @TempDir Path folder;

    private WrongWorld world;

    @BeforeEach
    void unpack(@TempDir Path template) throws IOException {
        WrongWorld.template(template);
        world = WrongWorld.copyOf(template, folder);
    }

    @Test
    void everyVerbNamesAnOldAddressInTheSettingsUntilItIsCorrected() throws IOException {
        Path settings = world.home(1).resolve("conf/application.properties");
        world.text(settings, "nacos.inetutils.ip-address=127.0.0.1\n");
        List<String> verify = List.of("rebuild", "verify", world.home(1).toString());

        assertThat(output(world.plan()))
                .contains("warning [settings-name-old-address]", "nacos.inetutils.ip-address");
        assertThat(output(apply(1))).contains(BEFORE_THE_START + settings);
        assertThat(output(apply(1))).contains("was rebuilt before", BEFORE_THE_START + settings);
        assertThat(output(verify)).contains("warning [change-by-hand]", settings.toString());

        world.text(settings, "nacos.inetutils.ip-address=10.9.0.1\n");

        assertThat(output(apply(1))).doesNotContain(BEFORE_THE_START);
        assertThat(output(verify)).doesNotContain("warning");
    }

    @Test
    void applyNamesTheOtherHomesWithoutClaimingThatTheyAreNotRebuilt() {
        output(world.plan());
        output(apply(1));

        assertThat(output(apply(2)))
                .contains(
                        "Other homes of the plan: %s, %s. Apply it to each that is not rebuilt yet."
                                .formatted(world.home(1), world.home(3)));
    }

    private List<String> apply(int node) {
        return List.of(
                "rebuild",
                "apply",
                folder.resolve("plan.json").toString(),
                world.home(node).toString(),
                "--journal",
                folder.resolve("journal").toString());
    }

    private static String output(List<String> arguments) {
        WrongInputTest.Answer answer = WrongInputTest.run(arguments);
        assertThat(answer.exit()).as(answer.text()).isZero();
        return answer.text();
    }
}
