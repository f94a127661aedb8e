package dev.catamaran.tool.command.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.command.CatamaranTool;
import dev.catamaran.tool.upgrade.Git;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What Git takes beside an upgrade file, once any verb has opened that file. */
class SecretsInGitTest {
    private static final String COMPOSE =
            """
            platform: compose
            compose: {project: p, files: [c.yaml], dir: work, image: "cat:1", nacos2-image: "nacos:2"}
            companion: 127.0.0.4:8848
            nodes:
              - {address: "127.0.0.1:8848", service: nacos1}
              - {address: "127.0.0.2:8848", service: nacos2}
              - {address: "127.0.0.3:8848", service: nacos3}
            """;
    private static final String KUBERNETES =
            """
            platform: kubernetes
            companion: nacos-companion:8848
            kubernetes: {context: none, namespace: n, statefulset: nacos, container: nacos, dir: work, image: "cat:1", nacos2-image: "nacos:2"}
            nodes:
              - {address: "nacos-0.hs.n.svc.cluster.local:8848"}
              - {address: "nacos-1.hs.n.svc.cluster.local:8848"}
              - {address: "nacos-2.hs.n.svc.cluster.local:8848"}
            """;

    private final StringWriter said = new StringWriter();
    private Git git;

    @BeforeEach
    void createTheCheckout(@TempDir Path folder) throws Exception {
        git = Git.init(folder);
    }

    private void open(String text) throws Exception {
        UpgradeOptions options = new UpgradeOptions();
        PrintWriter writer = new PrintWriter(said, true);
        var line = new CommandLine(options).setOut(writer).setErr(writer);
        line.parseArgs(git.write("upgrade.yaml", text).toString());
        options.open(line.getCommandSpec()).close();
    }

    @Test
    void takesNothingFromTheFoldersOfAnEarlierRun() throws Exception {
        git.write("work/.gitignore", "!*.sql");
        git.write("work/backup/database.sql", "hash");
        git.write("work/nacos1.settings.json", "secret");
        git.write("upgrade-jobs/1/content.json", "hash");

        open(COMPOSE);
        open(COMPOSE);

        assertThat(git.untracked()).containsExactly("upgrade.yaml");
        assertThat(git.root().resolve("work/.gitignore"))
                .content()
                .startsWith("!*.sql\n")
                .containsOnlyOnce("catamaran");
    }

    @Test
    void takesNothingThatARunWritesLater() throws Exception {
        open(COMPOSE);
        git.write("work/secrets.env", "secret");

        assertThat(git.untracked()).containsExactly("upgrade.yaml");
    }

    @Test
    void takesOnlyTheFilesOfTheHandoverThatHoldNoSecret() throws Exception {
        String variable = "- name: PRIVATE_NACOS_AUTH_TOKEN\n  value: %s\n";
        git.write("work/final/nacos2-secret.yaml", "secret");
        git.write("work/final/nacos2.yaml", "secret");
        git.write("work/final/git/manifest.yaml", "mysql.password: secret");
        git.write("work/final/git/from-2.5.2/kustomization.yaml", variable.formatted("secret"));
        git.write(
                "work/final/git/from-2.2.3/kustomization.yaml",
                variable.formatted("$(NACOS_AUTH_TOKEN)"));
        git.write("work/final/git/helm/values.yaml", "image: nacos");
        git.write("work/jobs/1/report.html", "addresses");

        open(KUBERNETES);

        assertThat(git.untracked())
                .containsExactly(
                        "upgrade.yaml",
                        "work/final/git/from-2.2.3/kustomization.yaml",
                        "work/final/git/helm/values.yaml");
    }

    @Test
    void theOperatorsOwnFolderIsNeverIgnored() throws Exception {
        Path file = git.write("upgrade.yaml", COMPOSE.replace("dir: work", "dir: ."));
        PrintWriter writer = new PrintWriter(said, true);

        assertThat(
                        CatamaranTool.commandLine()
                                .setOut(writer)
                                .setErr(writer)
                                .execute("upgrade", "check", file.toString()))
                .isEqualTo(2);

        assertThat(said.toString()).contains("a folder of its own");
        assertThat(git.untracked()).containsExactly("upgrade.yaml");
    }
}
