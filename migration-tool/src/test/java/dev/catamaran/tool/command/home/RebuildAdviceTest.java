package dev.catamaran.tool.command.home;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.command.WrongInputTest;
import dev.catamaran.tool.command.WrongWorld;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the rebuild's verbs say is left to do before the servers may start. */
@Tag("slow")
class RebuildAdviceTest {

    private static final String WARNING = "warning [settings-name-old-address]";
    private static final String BEFORE_THE_START = "Before you start a server, change by hand: ";

    @TempDir Path folder;

    private WrongWorld world;
    private Path settings;

    @BeforeEach
    void unpack(@TempDir Path template) throws IOException {
        WrongWorld.template(template);
        world = WrongWorld.copyOf(template, folder);
        settings = world.home(1).resolve("conf/application.properties");
    }

    @Test
    void everyVerbNamesAnOldAddressInTheSettingsUntilItIsCorrected() throws IOException {
        world.text(settings, "nacos.inetutils.ip-address=127.0.0.1\n");
        String home = world.home(1).toString();
        List<List<String>> verbs =
                List.of(
                        apply(1),
                        List.of("rebuild", "verify", home),
                        List.of("rebuild", "status", home));

        assertThat(output(world.plan())).contains(WARNING, "nacos.inetutils.ip-address");
        assertThat(output(changing("apply", plan(), home, "--dry-run"))).contains(WARNING);
        assertThat(output(apply(1)))
                .containsOnlyOnce(WARNING)
                .contains(BEFORE_THE_START + settings);
        verbs.forEach(verb -> assertThat(output(verb)).containsOnlyOnce(WARNING));

        world.text(settings, "nacos.inetutils.ip-address=127.0.0.1\nunrelated=edit\n");
        verbs.forEach(
                verb -> assertThat(output(verb)).contains(WARNING).doesNotContain("Nothing to do"));

        world.text(settings, "nacos.inetutils.ip-address=10.9.0.1\n");
        verbs.forEach(verb -> assertThat(output(verb)).doesNotContain("warning", "by hand"));

        assertThat(output(changing("undo", home)))
                .contains(settings.toString(), "Put the old addresses back");
    }

    @Test
    void anOldAddressIsFoundInEverySyntaxAndNoValueIsPrinted() throws IOException {
        world.text(
                settings,
                """
                ! comment=127.0.0.1
                a.colon: jdbc:mysql://nacos:s3cret@127.0.0.1:3306/nacos?a=b
                b.continued=\\
                    127.0.0.2:8848
                c.space 127.0.0.3
                d.other=127.0.0.10
                """);

        assertThat(output(world.plan()))
                .contains("the settings [a.colon, b.continued, c.space] name an old address")
                .doesNotContain("s3cret");
    }

    @Test
    void aCorrectedSettingMayNameTheHostThatAnotherMemberHad() throws IOException {
        world.text(settings, "nacos.inetutils.ip-address=127.0.0.1\n");
        output(
                world.plan(
                        "--map=127.0.0.1:8848=127.0.0.2:8848",
                        "--map=127.0.0.2:8848=127.0.0.1:8848",
                        "--keep-others"));
        output(apply(1));
        assertThat(output(apply(1))).contains(WARNING);

        world.text(settings, "nacos.inetutils.ip-address=127.0.0.2\n");

        assertThat(output(apply(1))).doesNotContain(WARNING);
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

    private String plan() {
        return folder.resolve("plan.json").toString();
    }

    private List<String> apply(int node) {
        return changing("apply", plan(), world.home(node).toString());
    }

    private List<String> changing(String... arguments) {
        List<String> all = new ArrayList<>(List.of("rebuild"));
        all.addAll(List.of(arguments));
        all.addAll(List.of("--journal", folder.resolve("journal").toString()));
        return all;
    }

    private static String output(List<String> arguments) {
        WrongInputTest.Answer answer = WrongInputTest.run(arguments);
        assertThat(answer.exit()).as(answer.text()).isZero();
        return answer.text();
    }
}
