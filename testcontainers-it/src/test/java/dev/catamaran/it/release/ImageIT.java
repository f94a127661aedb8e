package dev.catamaran.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Dockerfile and the Compose file, on a base image made of this machine's Java and shell. */
@InSuite(Suite.TOOLS)
@Tag("full")
class ImageIT {

    private static final String NAME = "catamaran-it-" + ProcessHandle.current().pid();
    private static final String BASE = NAME + "-base";
    private static final List<String> NODES = List.of("nacos1", "nacos2", "nacos3");
    private static final String INSTANCES = "http://localhost:8848/nacos/v1/ns/instance";
    private static final Path CHECKOUT = UnpackedRelease.checkout();

    @Test
    void threeContainersServeAndKeepTheirRecordsWhenReplaced() throws Exception {
        assumeTrue(
                Boolean.getBoolean("require.programs")
                        || Output.of("sh", "-c", "docker version && docker compose version").exit()
                                == 0,
                "needs a Docker engine and Compose");
        try {
            buildImage();
            compose("up", "--wait").succeeded();
            assertThat(
                            curl(
                                    "nacos1",
                                    "-X",
                                    "POST",
                                    INSTANCES
                                            + "?serviceName=db&ip=127.0.0.9&port=1&ephemeral=false"))
                    .isEqualTo("ok");
            awaitListedEverywhere();
            assertThat(curl("nacos2", "http://localhost:8848/nacos/actuator/health"))
                    .contains("UP");
            compose("exec", "-T", "nacos3", "catamaran", "status", "--member", "nacos1:8848")
                    .succeeded();
            assertThat(
                            compose("exec", "-T", "nacos3", "grep", "classes.jsa", "/proc/1/maps")
                                    .succeeded())
                    .contains("/libexec/server/");

            compose("down").succeeded();
            compose("up", "--wait").succeeded();
            awaitListedEverywhere();
        } finally {
            System.err.println(compose("logs", "--tail", "40").text());
            compose("down", "--volumes");
            Output.of("docker", "rmi", NAME, BASE);
        }
    }

    private static void buildImage() throws Exception {
        List<String> base = new ArrayList<>(List.of("sh"));
        base.add(
                CHECKOUT.resolve(
                                "testcontainers-it/src/main/resources/dev/catamaran/it/server/java-image.sh")
                        .toString());
        base.addAll(List.of(System.getProperty("java.home"), BASE, "/bin/sh"));
        Stream.of(
                        "curl",
                        "dirname",
                        "env",
                        "grep",
                        "hostname",
                        "ip",
                        "ln",
                        "nft",
                        "readlink",
                        "sed")
                .forEach(name -> base.add(UnpackedRelease.program(name).toString()));
        Output.of(new ProcessBuilder(base)).succeeded();
        Output.of(
                        "docker",
                        "build",
                        "--network=none",
                        "--build-arg",
                        "BASE=" + BASE,
                        "-t",
                        NAME,
                        CHECKOUT.toString())
                .succeeded();
    }

    private static void awaitListedEverywhere() {
        for (String node : NODES) {
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(
                            () ->
                                    assertThat(curl(node, INSTANCES + "/list?serviceName=db"))
                                            .contains("127.0.0.9"));
        }
    }

    private static String curl(String node, String... arguments) throws Exception {
        return compose(
                        Stream.concat(
                                        Stream.of("exec", "-T", node, "curl", "-sS"),
                                        Stream.of(arguments))
                                .toArray(String[]::new))
                .succeeded();
    }

    private static Output compose(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("docker", "compose", "-p", NAME, "-f"));
        command.add(CHECKOUT.resolve("release/compose.yaml").toString());
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("CATAMARAN_IMAGE", NAME);
        return Output.of(builder);
    }
}
