package dev.catamaran.it.upgrade;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Searches the servers' log files, and what {@code git add .} would take, for secrets. */
final class SecretSearch {
    /** The password that {@code kubernetes.sh} gives the chart. */
    private static final String CHART_PASSWORD = "password-of-the-chart";

    /** How Nacos 3.x prints its secrets, whatever their values. */
    private static final Pattern PRINTED =
            Pattern.compile("serverIdentityValue='|token\\.secret\\.key=\\w");

    private static final Pattern HASH_OR_DUMP =
            Pattern.compile(
                    "\\$2[aby]\\$\\d\\d\\$[./\\w]{53}|INSERT INTO `?(users|config_info)|kind:"
                            + " Secret");
    private static final String DATA_COPY =
            ".*(\\.(sql|tar|gz|zip)|/(before|carried|configs)\\.jsonl|/content\\.json)";

    /** A secret in a properties file, in variables as JSON or YAML, or in a Secret. */
    private static final Pattern SAVED =
            Pattern.compile(
                    "(?:AUTH_TOKEN|IDENTITY_VALUE|secret\\.key|identity\\.value)\"?[=:]"
                            + " ?\"?([\\w+/]{32,})");

    private final ClusterRun run;
    private final Set<String> secrets =
            new TreeSet<>(Set.of(ClusterRun.TOKEN_SECRET, CHART_PASSWORD));
    private final List<String> leaks = new ArrayList<>();
    private String summary = "";

    SecretSearch(ClusterRun run) {
        this.run = run;
    }

    /** Learns the secrets that the driver has generated, from the places where it keeps them. */
    private void learn(String settings) {
        SAVED.matcher(settings)
                .results()
                .map(found -> found.group(1))
                .forEach(this::learnWithDecoded);
    }

    private void learnWithDecoded(String value) {
        secrets.add(value);
        if (value.matches("[A-Za-z0-9+/]+")) {
            String decoded =
                    new String(
                            Base64.getDecoder().decode(value.substring(0, value.length() / 4 * 4)),
                            ISO_8859_1);
            if (decoded.matches("[\\w+/=]+")) {
                secrets.add(decoded);
            }
        }
    }

    List<String> leaks() throws IOException {
        for (Path file : ClusterRun.filesIn(run.driver.folder())) {
            if (file.endsWith("catamaran-admin-token")) {
                secrets.add(Files.readString(file).strip());
            } else if (file.toString()
                    .matches(".*/" + ContainerSetup.WORKSPACE + "/.*\\.(json|yaml|env)")) {
                learn(Files.readString(file, ISO_8859_1));
            }
        }
        for (Map.Entry<String, String> secret : run.secrets().entrySet()) {
            // some clients put their password into the URL, and so into the access log
            if (!secret.getValue().equals(Logins.PASSWORD)) {
                secrets.add(secret.getValue());
            }
        }
        List<Path> logs = new ArrayList<>(ClusterRun.filesIn(run.logs()));
        // the chart keeps its servers' logs on their volumes
        Path volumes = run.folder.resolve("volumes");
        logs.addAll(Files.isDirectory(volumes) ? ClusterRun.filesIn(volumes) : List.of());
        logs.removeIf(file -> !isLogFile(file));
        for (Path log : logs) {
            search(log, PRINTED);
        }
        if (logs.stream().noneMatch(log -> log.endsWith("nacos.log"))) {
            leaks.add("no nacos.log was found to search");
        }
        List<Path> added = takenByGit();
        for (Path file : added) {
            search(file, HASH_OR_DUMP);
            if (file.toString().matches(DATA_COPY)) {
                leaks.add("a copy of data in " + run.folder.relativize(file));
            }
        }
        summary =
                "searched %d log files and the %d files that Git would take for %d secrets"
                        .formatted(logs.size(), added.size(), secrets.size());
        return leaks;
    }

    String summary() {
        return summary;
    }

    /** The output of containers and of the harness has a search of its own. */
    private boolean isLogFile(Path file) {
        return !file.getParent().equals(run.logs())
                && Files.exists(file.resolveSibling("nacos.log"));
    }

    private List<Path> takenByGit() throws IOException {
        String script =
                "export GIT_DIR=$0 GIT_WORK_TREE=.; git init -q; git ls-files --others"
                        + " --exclude-standard";
        Path folder = run.driver.folder();
        return Hosts.execute(
                        new ProcessBuilder(
                                        "sh", "-ec", script, run.folder.resolve("git").toString())
                                .directory(folder.toFile()))
                .lines()
                .map(folder::resolve)
                .toList();
    }

    private void search(Path file, Pattern forbidden) throws IOException {
        String text = Files.readString(file, ISO_8859_1);
        if (secrets.stream().anyMatch(text::contains) || forbidden.matcher(text).find()) {
            leaks.add("a secret in " + run.folder.relativize(file));
        }
    }
}
