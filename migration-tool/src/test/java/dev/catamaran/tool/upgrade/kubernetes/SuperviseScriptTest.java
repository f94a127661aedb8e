package dev.catamaran.tool.upgrade.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.tool.upgrade.container.DockerEngine;
import dev.catamaran.tool.upgrade.process.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script of a transitional pod's containers, with its folders moved into a temporary one. */
@EnabledOnOs(OS.LINUX)
class SuperviseScriptTest {

    @TempDir Path folder;
    private Process supervisor;

    /** The ConfigMap has one choice for each pod, and the first is this pod's. */
    private void supervise(String chosenByConfigMap, String server) throws IOException {
        Path choices = Files.createDirectories(folder.resolve("choices"));
        String[] pods = chosenByConfigMap.split(" ", -1);
        for (int i = 0; i < pods.length; i++) {
            Files.writeString(choices.resolve("nacos-" + i), pods[i]);
        }
        Path data = Files.createDirectories(folder.resolve("data"));
        Path entry =
                Files.writeString(
                        folder.resolve("entry"), "#!/bin/sh\ncd " + folder + "\n" + server);
        assertThat(entry.toFile().setExecutable(true)).isTrue();
        String script =
                Resources.text("kubernetes/supervise.sh")
                        .replace("/run/catamaran", folder.toString())
                        .replace("/etc/catamaran-servers", choices.toString())
                        .replace("$HOSTNAME", "nacos-0")
                        .replace("/home/nacos/data", data.toString())
                        .replace("/home/nacos/bin/docker-startup.sh", entry.toString());
        supervisor =
                shell("-c", script, "supervise", "nacos1", "1")
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("log").toFile())
                        .start();
    }

    ProcessBuilder shell(String... arguments) {
        return new ProcessBuilder(DockerEngine.join(List.of("sh"), arguments));
    }

    private void choose(String choice) throws IOException {
        Files.move(
                Files.writeString(folder.resolve("next"), choice + "\n"),
                folder.resolve("choice"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(30)).ignoreExceptions().until(condition);
    }

    @AfterEach
    void end() {
        if (supervisor == null) {
            return;
        }
        supervisor.descendants().forEach(ProcessHandle::destroyForcibly);
        supervisor.destroyForcibly();
    }

    @Test
    void aNewPodRunsItsChosenServerAndKillsItWhenItIgnoresTheStop() throws IOException {
        supervise("nacos1", "trap '' TERM; echo $$ >pid; exec sleep 600");
        until(() -> !Files.readString(folder.resolve("pid")).isBlank());
        long pid = Long.parseLong(Files.readString(folder.resolve("pid")).strip());

        choose("none 1");

        until(() -> !Files.exists(folder.resolve("nacos1.running")));
        assertThat(ProcessHandle.of(pid)).isEmpty();
        assertThat(supervisor.isAlive()).isTrue();
        assertThat(folder.resolve("log")).content().doesNotContain("by itself");
    }

    @Test
    void theLastNacosServerReturnsAsAMemberIfItsDataIsGone() throws IOException {
        supervise("nacos1 catamaran none", "touch started");

        until(() -> Files.readString(folder.resolve("choice")).equals("catamaran\n"));
        assertThat(folder.resolve("started")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "nacos1 catamaran catamaran, true",
        "nacos1 nacos1 catamaran, false",
        "nacos1 none none, false"
    })
    void anyOtherNacosServerReturnsAsItself(String choices, boolean hasData) throws IOException {
        if (hasData) {
            Files.createDirectories(folder.resolve("data/protocol"));
        }

        supervise(choices, "touch started; exec sleep 600");

        until(() -> Files.exists(folder.resolve("started")));
        assertThat(folder.resolve("choice")).doesNotExist();
    }

    @Test
    void theEndOfAServerIsLoggedWithItsStartAndTheContainerLivesOn() throws IOException {
        supervise("catamaran", "echo bad settings; exit 1");

        choose("nacos1 a1b2");

        until(() -> Files.readString(folder.resolve("log")).contains("(start a1b2)"));
        assertThat(folder.resolve("log")).content().containsOnlyOnce("bad settings");
        assertThat(supervisor.isAlive()).isTrue();
    }
}
