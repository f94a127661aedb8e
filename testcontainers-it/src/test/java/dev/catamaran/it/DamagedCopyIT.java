package dev.catamaran.it;

import static dev.catamaran.it.MemberCluster.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.live.admin.ClusterStatus;
import dev.catamaran.tool.live.admin.MemberApi;
import dev.catamaran.tool.members.LocalCluster;
import dev.catamaran.tool.members.MemberProcess;
import dev.catamaran.tool.members.PortAllocator;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * One member's copy of the primary is wrong in a way that no checksum shows. It must not become the
 * truth of all, and the repairs under {@code copy-differs} in docs/members/decisions.md must work.
 */
@InSuite(Suite.FAULTS)
@Tag("full")
class DamagedCopyIT {

    private static final String SERVICE = "public##DEFAULT_GROUP@@kept";
    private static final String LIST = "/nacos/v1/ns/instance/list?serviceName=kept";

    /** Unhealthy from the start, because a health check's write would repair the damage. */
    private static final String INSTANCE =
            "/nacos/v1/ns/instance?serviceName=kept&port=80&ephemeral=false&healthy=false";

    private static final String DECIDING = "catamaran_transition";

    @TempDir Path folder;

    private final HttpClient http = HttpClient.newHttpClient();
    private final MemberApi api = new MemberApi();
    private final MemberCluster cluster = new MemberCluster(api);
    private LocalCluster fleet;
    private MemberProcess odd;
    private String sound;

    @BeforeEach
    void mirroring() throws IOException {
        fleet =
                LocalCluster.prepare(
                        Distribution.here().server(), folder, PortAllocator.choose(3), List.of());
        for (MemberProcess member : fleet.members()) {
            member.start();
        }
        fleet.members().forEach(cluster::awaitReady);
        sound = fleet.addresses().get(0);
        odd = fleet.members().get(2);
        write(1);
        cluster.climb(fleet.addresses(), Phase.MIRRORING);
    }

    @AfterEach
    void end() {
        fleet.close();
        api.close();
    }

    @Test
    void anEditedFileOfTheDecidingMemberDoesNotBecomeTheTruthOfAll() throws Exception {
        MemberCluster.terminate(odd);
        Path list =
                odd.home()
                        .resolve(
                                "data/naming/data/public/com.alibaba.nacos.naming.iplist."
                                        + SERVICE);
        Files.writeString(list, Files.readString(list).replace("\"weight\":1.0", "\"weight\":7.0"));
        startOdd();
        assertThat(weightAt(odd.address())).isEqualTo(7);
        long epoch = cluster.statusOf(sound).epoch();

        command(DECIDING, "transferLeader");
        await("a fence")
                .atMost(SOON)
                .until(() -> api.order(odd.address(), Phase.JRAFT, false).isOk());
        await("its end").atMost(SOON).until(() -> cluster.statusOf(sound).epoch() == epoch + 2);
        assertThat(cluster.statusOf(sound).phase()).isEqualTo(Phase.MIRRORING);

        await("another member decides, and has undone what the odd one mirrored")
                .atMost(SOON)
                .until(() -> !decider().equals(odd.address()) && cluster.statusOf(sound).equal());
        awaitRefusal("JRAFT");

        MemberCluster.terminate(odd);
        Files.move(odd.home().resolve("data/naming/data"), folder.resolve("files"));
        Files.move(odd.home().resolve("data/catamaran/legacy"), folder.resolve("journal"));
        startOdd();
        cluster.climb(fleet.addresses(), Phase.JRAFT);
        awaitEverywhere(1);
    }

    @Test
    void anOldSnapshotKeepsTheLegacyStackAliveUntilTheRecordIsWrittenAgain() throws Exception {
        cluster.climb(fleet.addresses(), Phase.JRAFT);
        awaitEverywhere(1);
        Path old = folder.resolve("old");
        copyFiles(snapshotOfOdd(), Files.createDirectory(old));
        write(7);
        Path newest = snapshotOfOdd();
        odd.kill();
        putInPlace(old, newest);
        startOdd();
        assertThat(weightAt(odd.address())).isEqualTo(1);

        awaitRefusal("FINALIZED");

        write(2);
        write(7);
        cluster.climb(fleet.addresses(), Phase.MIRRORING);
        awaitEverywhere(7);
    }

    @Test
    void aRecordThatOnlyOneMemberHasInTheSecondaryGoesWhenItIsRegisteredAndDeregistered()
            throws Exception {
        String extra = INSTANCE + "&ip=127.8.0.2";
        mirrored("POST", extra);
        Path old = folder.resolve("old");
        copyFiles(snapshotOfOdd(), Files.createDirectory(old));
        mirrored("DELETE", extra);
        Path newest = snapshotOfOdd();
        odd.kill();
        putInPlace(old, newest);
        startOdd();
        awaitRefusal("JRAFT");

        mirrored("POST", extra);
        mirrored("DELETE", extra);

        cluster.climb(fleet.addresses(), Phase.JRAFT);
        assertThat(send("GET", odd.address(), LIST, ""))
                .contains("127.8.0.1")
                .doesNotContain("127.8.0.2");
    }

    /** A call, and what it comes to in both stacks of all members. */
    private void mirrored(String method, String call) {
        await("an acknowledged call")
                .atMost(SOON)
                .until(() -> send(method, sound, call, "").equals("ok"));
        for (String member : fleet.addresses()) {
            await("equal stacks at " + member)
                    .atMost(SOON)
                    .during(Duration.ofSeconds(1))
                    .until(() -> cluster.statusOf(member).equal());
        }
    }

    /** The records of one snapshot under the index of another: the log says nothing is missing. */
    private static void putInPlace(Path old, Path newest) throws IOException {
        String meta = newest.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE).toString();
        LocalSnapshotMetaTable right = new LocalSnapshotMetaTable(new RaftOptions());
        LocalSnapshotMetaTable wrong = new LocalSnapshotMetaTable(new RaftOptions());
        assertThat(right.loadFromFile(meta)).isTrue();
        copyFiles(old, newest);
        assertThat(wrong.loadFromFile(meta)).isTrue();
        wrong.setMeta(right.getMeta());
        assertThat(wrong.saveToFile(meta)).isTrue();
    }

    private static void copyFiles(Path from, Path to) throws IOException {
        for (Path file : filesOf(from)) {
            Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static List<Path> filesOf(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }

    private Path snapshotOfOdd() throws IOException {
        command(ClusterStatus.JRAFT_GROUP, "doSnapshot");
        Path all =
                odd.home().resolve("data/protocol/raft/" + ClusterStatus.JRAFT_GROUP + "/snapshot");
        return await("one snapshot").until(() -> filesOf(all), found -> found.size() == 1).get(0);
    }

    private void startOdd() throws IOException {
        odd.start();
        cluster.awaitReady(odd);
    }

    /** By a dry run, so that nothing moves while the comparison is not sure yet. */
    private void awaitRefusal(String phase) {
        String order = "{\"to\":\"" + phase + "\",\"confirm\":true,\"dryRun\":true}";
        await("no move to " + phase)
                .atMost(SOON)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () ->
                                assertThat(send("POST", sound, "/catamaran/v1/phase", order))
                                        .contains("members-differ", odd.address(), SERVICE));
    }

    /** A command about the odd member. */
    private void command(String group, String name) {
        String[] address = odd.address().split(":", 2);
        String body =
                "{\"groupId\":\"%s\",\"command\":\"%s\",\"value\":\"%s:%d\"}"
                        .formatted(group, name, address[0], Integer.parseInt(address[1]) - 1000);
        await(name)
                .atMost(SOON)
                .untilAsserted(
                        () ->
                                assertThat(send("POST", sound, "/nacos/v1/core/ops/raft", body))
                                        .contains("\"code\":200"));
    }

    private void write(int weight) {
        String call = INSTANCE + "&ip=127.8.0.1&weight=";
        await("an acknowledged write")
                .atMost(SOON)
                .until(() -> send("POST", sound, call + weight, "").equals("ok"));
        awaitEverywhere(weight);
    }

    private void awaitEverywhere(int weight) {
        for (String member : fleet.addresses()) {
            await("weight " + weight + " at " + member)
                    .atMost(SOON)
                    .until(() -> weightAt(member) == weight);
        }
    }

    private double weightAt(String member) throws IOException, InterruptedException {
        String answer = send("GET", member, LIST, "");
        return answer.startsWith("{") ? json(answer).at("/hosts/0/weight").asDouble(0) : 0;
    }

    private String decider() throws IOException, InterruptedException {
        return json(send("GET", sound, "/catamaran/v1/status", ""))
                .path("transitionLeader")
                .asString("");
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text);
    }

    private String send(String method, String member, String path, String body)
            throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://" + member + path))
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .timeout(Duration.ofSeconds(20))
                        .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }
}
