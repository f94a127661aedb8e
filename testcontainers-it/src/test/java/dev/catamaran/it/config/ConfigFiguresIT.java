package dev.catamaran.it.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.MariaDb;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * How fast {@code migrate} carries configs from a supplied Nacos 1.x to a supplied 2.x, in a 256 MB
 * heap. Prints its figures; {@code -Dcatamaran.it.configs=N} sets the number of configs.
 */
@InSuite(Suite.FIGURES)
@Tag("figures")
class ConfigFiguresIT {

    private static final int CONFIGS = Integer.getInteger("catamaran.it.configs", 10_000);
    private static final int ROUNDS = Integer.getInteger("catamaran.it.rounds", 2);
    private static final int PARALLEL = 8;
    private static final String DATABASES = " FROM_DB TO_DB";
    private static final Pattern FULL_GC = Pattern.compile("Pause Full.*->(\\d+)M");

    /** Writes per second: while writing, and over the whole process. */
    private record Rates(double writing, double overall) {}

    @TempDir Path folder;

    private MariaDb database;
    private ConfigNacos source;
    private ConfigNacos target;
    private int runs;

    @BeforeEach
    void startAndWarmUp() throws Exception {
        database = MariaDb.start();
        source = ConfigNacos.start(1, database, ConfigNacos.ADMIN);
        target = ConfigNacos.start(2, database, ConfigNacos.ADMIN);
        bare(2_000);
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable started : new AutoCloseable[] {target, source, database}) {
            if (started != null) {
                started.close();
            }
        }
    }

    /** A new group each time, so that the target's cache knows none of the configs. */
    private void reset(int configs) throws Exception {
        ManyConfigs.seed(source, configs, "G" + ++runs);
        ManyConfigs.clear(target);
    }

    private double bare(int configs) throws Exception {
        reset(configs);
        double rate = BarePublishes.perSecond(source, target, PARALLEL);
        System.out.printf("bare loop, %d configs: %.0f/s%n", configs, rate);
        return rate;
    }

    private Rates migrate(int configs, String options, String... jvmOptions) throws Exception {
        reset(configs);
        ConfigTool tool = new ConfigTool(folder, source, target, jvmOptions);
        long start = System.nanoTime();
        JsonNode report =
                tool.migrate("--include configs,namespaces --json --parallel " + PARALLEL + options)
                        .json(0)
                        .path("configuration");
        double seconds = (System.nanoTime() - start) / 1e9;
        assertThat(ManyConfigs.count(target, "config_info")).isEqualTo(configs);
        assertThat(ManyConfigs.lines(target, true)).isEqualTo(ManyConfigs.lines(source, false));
        double written = report.path("written").asDouble();
        Rates rates =
                new Rates(
                        1000 * written / report.path("writingMillis").asLong(), written / seconds);
        System.out.printf(
                "migrate by %s, %d configs: %.0f/s while writing; %.1f s in all, %.0f/s%n",
                options.isEmpty() ? "the API alone" : "API and databases",
                configs,
                rates.writing(),
                seconds,
                rates.overall());
        return rates;
    }

    @Test
    void rateBesideABareLoop() throws Exception {
        double bare = bare(CONFIGS) / (ROUNDS + 1);
        double writing = 0;
        double overall = 0;
        for (int round = 0; round < ROUNDS; round++) {
            Rates rates = migrate(CONFIGS, DATABASES);
            writing += rates.writing() / ROUNDS;
            overall += rates.overall() / ROUNDS;
            bare += bare(CONFIGS) / (ROUNDS + 1);
        }
        Rates byApi = migrate(CONFIGS, "");
        System.out.printf(
                "share of the bare loop: %.0f %% while writing, %.0f %% in all, %.0f %% in all by"
                        + " the API alone%n",
                100 * writing / bare, 100 * overall / bare, 100 * byApi.overall() / bare);
    }

    @Test
    void timeAndHeapAtTenTimesTheConfigs() throws Exception {
        // a heap that starts small is collected in full before it grows, which shows what is live
        Rates few = migrate(CONFIGS, DATABASES, "-Xms16m", "-Xlog:gc:file=few.log");
        int fewMb = liveMegabytes("few.log");
        Rates many = migrate(10 * CONFIGS, DATABASES, "-Xms16m", "-Xlog:gc:file=many.log");
        int manyMb = liveMegabytes("many.log");
        System.out.printf(
                "ten times the configs: %.1f times the time; live heap %d MB, then %d MB%n",
                10 * few.overall() / many.overall(), fewMb, manyMb);
    }

    private int liveMegabytes(String log) throws Exception {
        return FULL_GC.matcher(Files.readString(folder.resolve(log)))
                .results()
                .mapToInt(collection -> Integer.parseInt(collection.group(1)))
                .max()
                .orElseThrow();
    }
}
