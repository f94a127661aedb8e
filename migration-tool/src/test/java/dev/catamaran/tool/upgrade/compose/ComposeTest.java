package dev.catamaran.tool.upgrade.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.tool.upgrade.Git;
import dev.catamaran.tool.upgrade.compose.Workspace.Stage;
import dev.catamaran.tool.upgrade.container.Container;
import dev.catamaran.tool.upgrade.container.ContainerLog;
import dev.catamaran.tool.upgrade.container.DockerEngine;
import dev.catamaran.tool.upgrade.container.EngineCheck;
import dev.catamaran.tool.upgrade.container.EnginePlatform;
import dev.catamaran.tool.upgrade.container.FakeContainer;
import dev.catamaran.tool.upgrade.file.Compose;
import dev.catamaran.tool.upgrade.file.InvalidFileException;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.UpgradeFileReader;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The platform's decisions, from what Docker reports. ScenarioIT runs it on an engine. */
class ComposeTest {

    private static final String SERVICE =
            """
            "nacos#": {"image": "nacos:1.4.2", "container_name": "nacos#", "restart": "always",
              "environment": {"PASSWORD": "a$$b", "MASK": "0o17"},
              "networks": {"net": {"ipv4_address": "127.0.0.#"}},
              "ports": [{"target": 8848, "published": "885#"}],
              "volumes": [{"type": "bind", "source": "/srv/logs#", "target": "/home/nacos/logs"},
                {"type": "bind", "source": "/srv/c", "target": "/home/nacos/init.d/c"}]}
            """;
    private static final String PROJECT =
            Stream.of("1", "2", "3")
                    .map(n -> SERVICE.replace("#", n))
                    .collect(Collectors.joining(",", "{\"name\": \"p\", \"services\": {", "}}"));
    private static final String CONTAINER =
            """
            {"Name": "/nacos#", "Image": "sha256:1", "State": {"Status": "running"},
             "Config": {"Image": "nacos:1.4.2", "User": "",
               "Env": ["PASSWORD=a$b", "MASK=0o17", "NACOS_AUTH_TOKEN=long-secret",
                 "NACOS_SERVERS=nacos1:8848 127.0.0.2:8848 nacos3"],
               "Labels": {"com.docker.compose.project": "p", "com.docker.compose.service": "nacos#"}},
             "Mounts": [{"Source": "/srv/logs#", "Destination": "/home/nacos/logs"},
               {"Source": "/srv/c", "Destination": "/home/nacos/init.d/c"}],
             "NetworkSettings": {"Networks": {"net": {"IPAddress": "127.0.0.#"}}}}
            """;
    private static final String FILE =
            """
            platform: compose
            compose: {project: p, files: [c.yaml], dir: work, image: "cat:1", nacos2-image: "nacos:2"}
            companion: nacos-companion:8848
            nodes:
              - {address: "nacos1:8848", service: nacos1}
              - {address: "nacos2:8848", service: nacos2}
              - {address: "nacos3:8848", service: nacos3}
            """;

    @TempDir Path folder;

    private static Container container(String json, int number) throws IOException {
        return new Container(DockerEngine.json(json.replace("#", "" + number)));
    }

    private static List<String> checks(String project, String container) throws IOException {
        return ComposeFindings.ofNode(
                        ComposeModel.parse(project),
                        EnginePlatform.member("127.0.0.1:8848"),
                        container(container, 1),
                        Optional.of("sha256:1"))
                .stream()
                .map(Finding::check)
                .distinct()
                .toList();
    }

    @Test
    void aServiceLikeTheExamplesHasNoFinding() throws IOException {
        assertThat(checks(PROJECT, CONTAINER)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    "restart"          | "entrypoint"              | unsupported
                    "restart"          | "network_mode"            | unsupported
                    /home/nacos/init.d/c | /home/nacos/bin         | unsupported
                    /home/nacos/logs   | /home/nacos/data/protocol | unsupported
                    "bind", "source": "/srv/logs1", "target": "/home/nacos/logs" | "tmpfs", "target": "/home/nacos/data" | data-volatile
                    ipv4_address       | priority                  | address
                    a$$b               | edited                    | file-differs
                    /srv/logs1         | /srv/other                | file-differs
                    """)
    void aServiceThatCannotBeReplacedIsNamed(String right, String wrong, String check)
            throws IOException {
        assertThat(checks(PROJECT.replace(right, wrong), CONTAINER)).first().isEqualTo(check);
    }

    @Test
    void aContainerThatDiffersFromItsFileIsNamed() throws IOException {
        assertThat(checks(PROJECT, CONTAINER.replace("sha256:1", "sha256:2")))
                .containsExactly("file-differs");
        assertThat(checks(PROJECT, CONTAINER.replace("\"User\": \"\"", "\"User\": \"nacos\"")))
                .containsExactly("unsupported");
    }

    @Test
    void aProgramThatReplacesContainersIsNamedWhileItRuns() throws IOException {
        String updater = CONTAINER.replace("nacos:1.4.2", "containrrr/watchtower:1.7");
        List<Container> all =
                List.of(
                        container(CONTAINER, 1),
                        container(updater, 2),
                        container(updater.replace("running", "exited"), 3));

        assertThat(EngineCheck.controllers(all))
                .singleElement()
                .satisfies(one -> assertThat(one.remedy()).endsWith("docker stop nacos2"));
    }

    @Test
    void membersAreFoundByNameOrAddress() throws IOException {
        List<Container> all =
                List.of(container(CONTAINER, 1), container(CONTAINER, 2), container(CONTAINER, 3));
        List<Finding> findings = new ArrayList<>();

        assertThat(ComposeInit.services("p", all, findings))
                .isEqualTo(
                        Map.of(
                                "nacos1:8848", "nacos1",
                                "127.0.0.2:8848", "nacos2",
                                "nacos3:8848", "nacos3"));
        assertThat(findings).isEmpty();

        String commas = CONTAINER.replace("8848 ", "8848,");
        assertThat(commas).isNotEqualTo(CONTAINER);
        assertThat(
                        ComposeInit.services(
                                "p",
                                List.of(container(commas, 1), container(commas, 2), all.get(2)),
                                findings))
                .hasSize(3);
        ComposeInit.services("p", all.subList(0, 2), findings);
        ComposeInit.services("p", List.of(), findings);
        ComposeInit.services(
                "p", List.of(all.get(0), container(CONTAINER.replace("nacos3", "x"), 2)), findings);
        assertThat(findings)
                .extracting(Finding::check)
                .containsExactly("no-container", "member-list", "member-list");
    }

    @Test
    void aLogLineLosesItsSecrets() throws IOException {
        assertThat(
                        ContainerLog.tail(
                                "key long-secret, -Ddb.password.0=x y",
                                container(CONTAINER, 1).variables()))
                .isEqualTo("  | key ***, -Ddb.password.0=*** y");
    }

    private Workspace workspace() throws InvalidFileException {
        UpgradeFile file = UpgradeFileReader.parse("u", FILE);
        return new Workspace(
                folder, file.deployment(Compose.class).orElseThrow(), file.companion());
    }

    private Workspace saved(String project) throws Exception {
        Workspace workspace = workspace();
        workspace.saved().write(Workspace.MODEL, project);
        for (String service : workspace.compose().services().values()) {
            workspace.saved().save(service, new FakeContainer().read());
        }
        return workspace;
    }

    private static JsonNode written(Workspace workspace, Stage stage) throws IOException {
        workspace.compose(stage);
        Object yaml = new Yaml().load(Files.readString(workspace.file(stage)));
        return JsonMapper.shared().valueToTree(yaml);
    }

    @Test
    void everyStageKeepsTheDataOnTheSameExternalVolume() throws Exception {
        Workspace workspace = saved(PROJECT);
        for (Stage stage : Stage.values()) {
            JsonNode project = written(workspace, stage);
            JsonNode mount = project.at("/services/nacos2/volumes/2");

            assertThat(mount.path("source").asString()).isEqualTo("p_nacos2-data");
            assertThat(mount.path("target").asString()).isEqualTo("/home/nacos/data");
            assertThat(project.at("/volumes/p_nacos2-data/external").asBoolean()).isTrue();
        }
    }

    @Test
    void aServiceKeepsItsOwnMountForData() throws Exception {
        JsonNode project =
                written(saved(PROJECT.replace("nacos/logs", "nacos/data/")), Stage.NACOS2);

        assertThat(project.has("volumes")).isFalse();
        assertThat(project.at("/services/nacos1/volumes")).hasSize(2);
    }

    @Test
    void theFinalFilePublishesGrpcAndSurvivesInterpolation() throws Exception {
        Workspace workspace = saved(PROJECT);
        JsonNode service = written(workspace, Stage.NACOS2).at("/services/nacos1");

        assertThat(service.path("image").asString()).isEqualTo("nacos:2");
        assertThat(service.at("/ports/1").toString())
                .isEqualTo("{\"target\":9848,\"published\":\"9851\"}");
        assertThat(service.at("/environment/PASSWORD").asString()).isEqualTo("a$$b");
        assertThat(service.at("/environment/MYSQL_SERVICE_PASSWORD").asString())
                .isEqualTo(FakeContainer.PASSWORD.replace("$", "$$"));
        assertThat(workspace.file(Stage.NACOS2)).content().contains("MASK: '0o17'");
        assertThat(Files.getPosixFilePermissions(workspace.file(Stage.NACOS2)))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aMemberGetsItsAddressTheCompanionAndTheSavedSettings() throws Exception {
        ComposeModel members =
                ComposeModel.parse(written(saved(PROJECT), Stage.CATAMARAN).toString());

        assertThat(members.variables("nacos3"))
                .containsEntry("CATAMARAN_ADDRESS", "nacos3:8848")
                .containsEntry("CATAMARAN_CONFIG_UPSTREAM", "http://nacos-companion:8848");
        assertThat(members.mounts("nacos3"))
                .contains(members.variables("nacos3").get("CATAMARAN_SETTINGS"));
    }

    @Test
    void aHelperTakesNoNameAddressPortOrWrittenFolderOfANode() throws Exception {
        ComposeModel helpers = saved(PROJECT).helpers("nacos1");

        for (String helper : List.of("nacos-companion", Workspace.TRIAL, Workspace.TOOL)) {
            JsonNode service = helpers.service(helper);
            assertThat(service.propertyNames()).doesNotContain("container_name", "ports");
            assertThat(service.path("networks").toString()).isEqualTo("{\"net\":{}}");
            assertThat(helpers.mounts(helper))
                    .contains("/home/nacos/init.d/c")
                    .doesNotContain("/home/nacos/logs");
        }
    }

    @Test
    void aLostFolderIsNamed() throws InvalidFileException {
        Workspace empty = workspace();

        assertThatIOException()
                .isThrownBy(() -> empty.compose(Stage.NACOS2))
                .withMessageContaining("compose.dir");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    "cat:1"          | --privileged     | cannot be used
                    service: nacos2  | service: nacos1  | another node's service
                    ', service: nacos3' | ''            | service is missing
                    'dir: work, '    | ''               | dir is missing
                    project:         | projekt:         | unknown key
                    """)
    void aWrongUpgradeFileIsRefused(String right, String wrong, String message) {
        assertThatThrownBy(() -> UpgradeFileReader.parse("u", FILE.replace(right, wrong)))
                .isInstanceOf(InvalidFileException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aFloatingTagTheHostsNetworkAndAMountedConfAreOrdinary() throws Exception {
        String project =
                PROJECT.replace("nacos:1.4.2", "nacos")
                        .replace("\"restart\": \"always\"", "\"network_mode\": \"host\"")
                        .replace("init.d/c", "conf");
        assertThat(checks(project, CONTAINER.replace("init.d/c", "conf"))).isEmpty();

        ComposeModel helpers = saved(project).helpers("nacos1");
        assertThat(helpers.variables(Workspace.TRIAL))
                .containsEntry("NACOS_APPLICATION_PORT", "8868");
        assertThat(helpers.mounts(Workspace.TRIAL))
                .as("the trial would overwrite cluster.conf")
                .contains("/home/nacos/conf/application.properties")
                .doesNotContain("/home/nacos/conf");
    }

    @Test
    void theChangesToTheOperatorsFileHoldNoSecretAndNothingThatItHas() throws Exception {
        Workspace workspace = saved(PROJECT.replace("\"MASK\": \"0o17\"", "\"JVM_XMX\": \"700m\""));
        workspace.writeChanges(workspace.model(), false);

        assertThat(workspace.saved().read("compose.changes.yaml"))
                .contains(
                        "image: nacos:2",
                        "9851",
                        "p_nacos1-data",
                        "${NACOS_AUTH_TOKEN_OF_NACOS1?",
                        "$${NACOS_AUTH_TOKEN}")
                .doesNotContain(FakeContainer.TOKEN, " word", "one-of-us", "JVM_XMX", "restart");
        assertThat(workspace.saved().read("secrets.env"))
                .contains("MYSQL_SERVICE_PASSWORD_OF_NACOS1=\"pa\\$\\$ word\"");
    }

    @Test
    void theHandoverRefusesADotEnvWithSecretsThatGitWouldTake() throws Exception {
        Path variables = Files.writeString(folder.resolve(".env"), "NACOS_VERSION=v2.5.2\n");
        Git git = Git.init(folder);
        git.shell("git add .env");
        assertThat(ComposeHandover.secretsInGit(variables)).isEmpty();

        git.write(".env", "PRIVATE_NACOS_AUTH_TOKEN_OF_NACOS1=\"secret\"\n");
        git.write(".gitignore", ".env\n");
        String remedy = ComposeHandover.secretsInGit(variables).orElseThrow().remedy();

        git.shell(remedy.substring(remedy.indexOf("git rm")));
        assertThat(ComposeHandover.secretsInGit(variables)).isEmpty();
    }
}
