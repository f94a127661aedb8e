package dev.catamaran.it.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.MariaDb;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.model.config.ContentKey;
import dev.catamaran.tool.schema.ContentDigests;
import dev.catamaran.tool.schema.NacosDatabase;
import dev.catamaran.tool.upgrade.live.HttpCluster;
import dev.catamaran.tool.upgrade.plan.Content;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Prints the time and memory of the driver's content comparison, beside the time that Nacos takes
 * to list the configs.
 */
@InSuite(Suite.FIGURES)
@Tag("figures")
class ContentFiguresIT {
    private static final int CONFIGS = Integer.getInteger("catamaran.it.configs", 20_000);
    private static final int PAGE = 500;

    @Test
    void comparisonBesideABareListing() throws Exception {
        try (MariaDb database = MariaDb.start();
                ConfigNacos nacos = ConfigNacos.start(1, database, ConfigNacos.ADMIN)) {
            ManyConfigs.seed(nacos, CONFIGS, "G");
            // a process of its own with the launcher's flags, so that its memory is the
            // comparison's
            Process comparison =
                    new ProcessBuilder(
                                    System.getProperty("java.home") + "/bin/java",
                                    "-XX:TieredStopAtLevel=1",
                                    "-XX:+UseSerialGC",
                                    "-cp",
                                    System.getProperty("java.class.path"),
                                    getClass().getName(),
                                    nacos.url().replace("http://", ""),
                                    nacos.database("db.url.0"),
                                    nacos.database("db.user"),
                                    nacos.database("db.password"))
                            .redirectErrorStream(true)
                            .start();
            String output = new String(comparison.getInputStream().readAllBytes(), UTF_8);
            System.out.print(output);
            assertThat(output)
                    .contains(
                            "%d configs, %d betas".formatted(CONFIGS, CONFIGS / 100),
                            " 0 differences");

            Map<String, String> token = nacos.logIn(nacos.admin(), nacos.password());
            long start = System.nanoTime();
            for (int page = 1; (page - 1) * PAGE < CONFIGS; page++) {
                Map<String, String> query =
                        Map.of(
                                "search",
                                "blur",
                                "dataId",
                                "",
                                "group",
                                "",
                                "tenant",
                                "*",
                                "pageNo",
                                "" + page,
                                "pageSize",
                                "" + PAGE);
                assertThat(nacos.api().send("GET", "/v1/cs/configs", query, token).isOk()).isTrue();
            }
            System.out.printf("bare listing: %.1f s%n", secondsSince(start));
        }
    }

    /** Reads the server at an address as the first gate does, and then as a later one. */
    public static void main(String[] args) throws IOException {
        try (HttpCluster cluster =
                new HttpCluster(
                        "/nacos", new Credentials(ConfigNacos.ADMIN, ConfigNacos.PASSWORD), "")) {
            long start = System.nanoTime();
            Content first =
                    cluster.content()
                            .read(
                                    args[0],
                                    Content.betaCandidates(
                                            ContentDigests.of(
                                                    NacosDatabase.of(args[1], args[2], args[3]))));
            System.out.printf("with the search for betas: %.1f s%n", secondsSince(start));
            start = System.nanoTime();
            Content later =
                    cluster.content()
                            .read(
                                    args[0],
                                    config ->
                                            first.items()
                                                    .containsKey(
                                                            new ContentKey(
                                                                    ContentKey.Type.BETA,
                                                                    config.indexKey())));
            int differences = first.differingIn(later, false).size();
            System.out.printf(
                    "a later gate: %.1f s, %d differences in %s%n",
                    secondsSince(start),
                    differences,
                    first.counts(later, Set.of(ContentKey.Type.values())));
        }
        Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(line -> line.startsWith("VmHWM"))
                .forEach(System.out::println);
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
