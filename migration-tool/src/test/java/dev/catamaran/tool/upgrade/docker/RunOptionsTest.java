package dev.catamaran.tool.upgrade.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.container.Container;
import dev.catamaran.tool.upgrade.container.DockerEngine;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunOptionsTest {
    private static final String IMAGE =
            "{\"Env\": [\"MODE=cluster\", \"JAVA=/old/java\"], \"Labels\": {\"maintainer\":"
                    + " \"x\"}}";
    private static final String INSPECTED =
"""
{"Id": "0123456789abcdef", "Name": "/nacos",
 "Config": {"Image": "nacos", "Hostname": "0123456789ab", "Labels": {"maintainer": "x", "team": "a b"},
   "Env": ["MODE=standalone", "JAVA=/old/java", "PASSWORD=hidden"]},
 "HostConfig": {"NetworkMode": "front", "Memory": 1024, "NanoCpus": 1500000000, "PidsLimit": null,
   "AutoRemove": false, "RestartPolicy": {"Name": "on-failure", "MaximumRetryCount": 3},
   "PortBindings": {"8848/tcp": [{"HostIp": "127.0.0.1", "HostPort": "18848"}]}, "Devices": []},
 "Mounts": [{"Type": "bind", "Source": "/srv/conf", "Destination": "/home/nacos/conf", "Mode": "Z"},
   {"Type": "volume", "Name": "logs", "Destination": "/home/nacos/logs", "Mode": "z"}],
 "NetworkSettings": {"Networks": {
   "front": {"IPAMConfig": {"IPv4Address": "127.0.0.5"}, "Aliases": ["0123456789ab"]},
   "back": {"IPAddress": "127.0.0.6", "Aliases": ["registry"]}}}}
""";

    private static Container container(String json) throws IOException {
        return new Container(DockerEngine.json(json));
    }

    private static ContainerDefinition definition() throws IOException {
        return RunOptions.definitionOf(container(INSPECTED), DockerEngine.json(IMAGE));
    }

    @Test
    void theLineHasTheOperatorsOptionsAndNothingOfTheOldImage() throws IOException {
        assertThat(definition().runLine(Path.of("/e")))
                .isEqualTo(
                        "docker run --detach --name=nacos --env-file=/e --memory=1024"
                            + " --network=front --restart=on-failure:3 --cpus=1.5"
                            + " --publish=127.0.0.1:18848:8848"
                            + " --volume=/srv/conf:/home/nacos/conf:Z"
                            + " --volume=logs:/home/nacos/logs '--label=team=a b' --ip=127.0.0.5"
                            + " nacos && docker network connect --alias=registry back nacos");
        assertThat(definition().envFile()).isEqualTo("MODE=standalone\nPASSWORD=hidden\n");
        assertThat(definition().missingPorts(8848, List.of(1000)))
                .containsExactly("127.0.0.1:19848:9848");
    }

    @Test
    void aTrialTakesNoAddressPortOrWrittenFolder() throws IOException {
        assertThat(definition().helper("trial").runLine(Path.of("/e")))
                .contains("--network=front", "connect back trial", "conf/application.properties")
                .doesNotContain("127.0.0", "logs", "conf:", "registry");
    }

    @Test
    void whatACopyLacksIsNamedWithoutItsValue() throws IOException {
        Container richer =
                container(
                        INSPECTED
                                .replace("[]", "[{\"PathOnHost\": \"/dev/a\"}]")
                                .replace("hidden", "other"));
        assertThat(RunOptions.lostIn(container(INSPECTED), richer))
                .containsExactly("Env/PASSWORD", "HostConfig/Devices/PathOnHost");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
false            | true                        | supervisor
team             | com.docker.swarm.task       | supervisor
/home/nacos/logs | /home/nacos/bin             | unsupported
127.0.0.6        | 127.0.0.5                   | address
"Devices": []    | "Links": ["/nacos:/app/n"]  | linked-container
""")
    void aContainerThatCannotBeReplacedIsNamed(String right, String wrong, String check)
            throws IOException {
        Container container = container(INSPECTED.replace(right, wrong));
        assertThat(
                        DockerCheck.obstacles(
                                new Member("127.0.0.5", 8848), container, List.of(container)))
                .extracting(Finding::check)
                .containsExactly(check);
    }

    @ParameterizedTest
    @CsvSource({"catamaran-filter-8780, 0", "sidecar, 1"})
    void onlyAnotherProgramsContainerInTheServersNetworkIsAnObstacle(String name, int findings)
            throws IOException {
        Container server = container(INSPECTED);
        Container other =
                container(
                        INSPECTED
                                .replace("\"/nacos\"", "\"/" + name + "\"")
                                .replace("Mode\": \"front", "Mode\": \"container:nacos"));

        assertThat(DockerCheck.obstacles(new Member("127.0.0.5", 8848), server, List.of(other)))
                .hasSize(findings);
    }

    @Test
    void aHelperIsPublishedNoWiderThanItsServer() throws IOException {
        assertThat(definition().publishLike(18848, 8868))
                .containsExactly("--publish=127.0.0.1:8868:8868");
    }

    @Test
    void aVolumeFromBeforeARollbackStaysAmongTheChanges() throws IOException {
        ContainerDefinition returned =
                definition().with(List.of("--volume=nacos-data-01234567:/home/nacos/data"));
        assertThat(
                        new SavedContainer("id", returned, "", "", List.of(), new byte[0])
                                .driversVolume())
                .contains("nacos-data-01234567");
    }
}
