package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.command.CatamaranTool;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.file.TargetPlugins;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.route.NewRoute;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A release that only the table names is known to {@code plan}, {@code init} and the check. */
class InventedReleaseTest {

    private static final String TABLE = "dev/catamaran/tool/release/releases.yaml";
    private static final String ENTRY =
            """
              - patches: 3.9.0 3.9.1
                from: {rolling: 3.2.0, single: 3.0.0, offline: 3.0.0}
                supported: 3.9.1
            """;

    /** Returns what each of the three says about a cluster of 2.2.3 that shall reach 3.9.1. */
    public static final class Questions implements Callable<List<String>> {
        @Override
        public List<String> call() throws Exception {
            StringWriter plan = new StringWriter();
            CatamaranTool.commandLine()
                    .setOut(new PrintWriter(plan))
                    .setErr(new PrintWriter(plan))
                    .execute("plan", "--from", "2.2.3", "--to", "3.9.1");

            List<Finding> findings = new ArrayList<>();
            NewRoute route =
                    new NewRoute(List.of(new TargetPlugins("nacos:v3.9.1", List.of())), List.of());
            route.plan(Strategy.ROLLING, "2.2.3", NacosReleases::inName, findings);

            Simulation run = SwapTest.cluster(1, "2.2.3", "2.5.5", "3.2.4", "3.9.1");
            run.accepted = Set.of("clients-cut-off");
            Driver.Result result = run.upgradeToTheEnd();
            return List.of(
                    plan.toString(),
                    route.notes() + " " + findings,
                    result.outcome() + " " + result.message());
        }
    }

    @Test
    void withoutAnEntryItIsUnknown() throws Exception {
        assertThat(new Questions().call())
                .allMatch(answer -> answer.contains("does not know Nacos 3.9.1"));
    }

    @Test
    void oneEntryIsEnough(@TempDir Path folder) throws Exception {
        String table = Files.readString(Path.of("src/main/resources", TABLE));
        Files.createDirectories(folder.resolve(TABLE).getParent());
        Files.writeString(
                folder.resolve(TABLE),
                table.replace("\n# The releases that have each trait", ENTRY + "\n#"));
        List<URL> path = new ArrayList<>(List.of(folder.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(":", -1)) {
            path.add(Path.of(entry).toUri().toURL());
        }

        try (URLClassLoader loader =
                new URLClassLoader(
                        path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Callable<?> questions =
                    (Callable<?>)
                            loader.loadClass(Questions.class.getName())
                                    .getConstructor()
                                    .newInstance();
            List<?> answers = (List<?>) questions.call();

            assertThat(answers.get(0))
                    .asString()
                    .contains(
                            "--to nacos-server-2.5.5.tar.gz --then nacos-server-3.2.4.tar.gz --then"
                                    + " nacos-server-3.9.1.tar.gz");
            assertThat(answers.get(1))
                    .isEqualTo("[The route: Nacos 2.2.3 to 2.5.5 to 3.2.4 to 3.9.1.] []");
            assertThat(answers.get(2)).isEqualTo("UPGRADED ");
        }
    }
}
