package dev.catamaran.tool.upgrade.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.Setup;
import dev.catamaran.tool.upgrade.container.FakeImages;
import dev.catamaran.tool.upgrade.container.FakeVolume;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The containers of one pod of a {@link FakeKubernetes}. */
final class FakePod {

    static final String DIGEST = "@sha256:0123";

    private static final Pattern CHOICE = Pattern.compile("echo (\\w+) \\w+ >next");

    final ObjectNode json;
    final FakeVolume data;
    boolean peerFinderPaused;

    /**
     * What {@code supervise.sh} reads: the driver's file, or else the ConfigMap as it was at first.
     */
    private String choice;

    private final FakeImages images;

    /** The init container that waits for the driver; empty once the other containers run. */
    private String awaiting;

    private boolean terminated;
    private boolean crashed;
    private boolean backedUp;
    private int starts;
    private String formerAddresses = "";

    FakePod(ObjectNode json, FakeVolume data, JsonNode choices, FakeImages images) {
        this.json = json;
        this.data = data;
        this.choice = choices.path(Json.name(json)).asString("none");
        this.images = images;
        awaiting =
                Json.list(json, "/spec/initContainers").stream()
                        .filter(one -> waits(one, choices.path(Json.name(json) + ".release")))
                        .map(one -> Json.text(one, "/name"))
                        .findFirst()
                        .orElse("");
        showStatus();
    }

    private static boolean waits(JsonNode init, JsonNode release) {
        return Json.text(init, "/command/3").equals("await-release")
                ? !release.isMissingNode() && !release.equals(init.at("/command/4"))
                : Json.text(init, "/command/2").startsWith("until ");
    }

    private void showStatus() {
        ObjectNode status = json.withObject("/status");
        status.putArray("containerStatuses");
        status.putArray("initContainerStatuses");
        for (String name : Json.names(json, "/spec/initContainers")) {
            Json.addNamed(status, "initContainerStatuses", name)
                    .set(
                            "state",
                            Fixtures.yaml(
                                    name.equals(awaiting)
                                            ? "running: {}"
                                            : "terminated: {exitCode: 0}"));
        }
        for (String name : Json.names(json, "/spec/containers")) {
            ObjectNode container = Json.addNamed(status, "containerStatuses", name);
            if (crashed && name.equals("server")) {
                container
                        .put("restartCount", 5)
                        .withObject("/state/waiting")
                        .put("reason", "CrashLoopBackOff");
            } else if (hasStarted()) {
                container.withObject("/state/running").put("startedAt", "2020-01-01T00:00:00Z");
            } else {
                container.withObject("/state/waiting").put("reason", "PodInitializing");
            }
        }
    }

    /** From now on, the server's container ends whenever it starts. Its volumes stay. */
    void crash() {
        crashed = true;
        terminated = true;
        showStatus();
    }

    boolean hasStarted() {
        return awaiting.isEmpty();
    }

    boolean isIdleWithoutProbe() {
        JsonNode container = Json.container(json, "server");
        return Json.text(container, "/command/0").equals("sleep")
                && !container.has("readinessProbe");
    }

    Optional<Setup.Server> server() {
        return json.at("/spec/containers")
                .valueStream()
                .filter(
                        one ->
                                one.has("command")
                                        ? one.path("command").path(4).asString("").equals(choice)
                                        : Json.text(one, "/image").startsWith("nacos:"))
                .filter(
                        one ->
                                hasStarted()
                                        && !terminated
                                        && !Json.text(one, "/image").endsWith(InPlaceStop.SUFFIX))
                .findFirst()
                .map(
                        one ->
                                new Setup.Server(
                                        new Pod(json).uid() + "/" + starts,
                                        FakeImages.release(image(one)),
                                        data));
    }

    byte[] exec(String container, String script, String input) throws IOException {
        JsonNode ephemeral = Json.named(json.at("/spec/ephemeralContainers"), container);
        if (ephemeral.has("volumeMounts")) {
            JsonNode mount = ephemeral.at("/volumeMounts/0");
            JsonNode own =
                    Json.list(Json.container(json, "server"), "/volumeMounts").stream()
                            .filter(one -> Workload.mountPath(one).equals(Workload.DATA))
                            .findAny()
                            .orElseThrow();
            assertThat(mount.path("name")).isEqualTo(own.path("name"));
            assertThat(script)
                    .contains(
                            Path.of(Workload.mountPath(mount), Json.text(own, "/subPath"))
                                    .toString());
            return images.read(FakeImages.CATAMARAN, data, script);
        }
        if (!ephemeral.isMissingNode()) {

            formerAddresses = input.contains("_former") ? input : formerAddresses;
            return "nftables".getBytes(UTF_8);
        }
        String image =
                image(
                        Json.named(
                                json.at(hasStarted() ? "/spec/containers" : "/spec/initContainers"),
                                container));
        if (image.isEmpty() || crashed) {
            throw new IOException("the pod has no running container " + container);
        }
        if (script.contains("-newer") && !backedUp) {
            throw new IOException("the container has no backup to compare with");
        }
        terminated |= script.contains("'java' 'TERM'");
        backedUp |= script.contains("touch " + Workload.DATA + "/.catamaran-backed-up");
        Matcher chosen = CHOICE.matcher(script);
        String out = "";
        if (chosen.find()) {
            starts += chosen.group(1).equals(choice) ? 0 : 1;
            choice = chosen.group(1);
        } else if (script.contains("cat /run/catamaran/choice")) {
            out = choice;
        } else if (script.contains("'peer-finder'")) {
            peerFinderPaused = script.contains("'STOP'");
        } else if (script.contains("echo frozen")) {
            // in later images Java is process 1, which ignores that signal
            if (FakeImages.release(image).startsWith("1.")) {
                terminated = true;
                out = "frozen";
            }
        } else if (!hasStarted() && script.startsWith("touch ")) {
            awaiting = "";
            showStatus();
        } else if (script.contains("echo lost")) {
            out = backedUp ? "" : "lost";
        } else if (script.contains(" 01 ")) {
            // the connection that PodNetworks looks for
            out = "established";
        } else if (script.equals("bash -s")) {
            // the answer of timer.sh
            out = "running";
        } else if (script.equals(Workload.PRINT_VARIABLES)) {
            out =
                    Json.named(json.at("/spec/containers"), container)
                            .path("env")
                            .valueStream()
                            .map(one -> Json.text(one, "/name") + "=" + Json.text(one, "/value"))
                            .collect(Collectors.joining("\0"));
        } else if (script.contains("tar -x") || script.contains(" -xf -")) {
            if (script.contains("replaced-")) {
                data.clear();
            }
            images.requireSpace();
            data.unpack(input);
        } else if (script.contains("catamaran 'upgrade'")) {
            assertThat(image).isEqualTo(FakeImages.CATAMARAN);
            out =
                    images.home(
                            List.of(script.split("'", -1)).stream()
                                    .filter(word -> !word.isBlank())
                                    .toList(),
                            data,
                            input);
        } else {
            return images.read(image, data, script);
        }
        return out.getBytes(UTF_8);
    }

    /** The image of a container, without the digest that admission has added. */
    static String image(JsonNode container) {
        return Json.text(container, "/image").replace(DIGEST, "");
    }

    /** Whether this pod's calls to an address are refused at once. */
    boolean refuses(String ip) {
        return formerAddresses.contains("daddr " + ip + " ");
    }
}
