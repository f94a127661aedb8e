package dev.catamaran.tool.upgrade.docker;

import static dev.catamaran.tool.upgrade.container.DockerEngine.join;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.upgrade.container.MountPoints;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.process.Resources;
import dev.catamaran.tool.upgrade.traffic.Bash;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What {@code docker run} was given. Every change returns a copy. Holds secrets.
 *
 * @param options each as {@code --flag=value}
 * @param networks for each further network, the options of {@code docker network connect}
 */
record ContainerDefinition(
        String name,
        String image,
        List<String> options,
        Map<String, String> variables,
        Map<String, List<String>> networks) {

    /** The label that tells which definition a container was made from. */
    static final String LABEL = "catamaran.definition";

    /** What a companion or trial needs to reach the database and read its files. */
    private static final String SHARED =
            "--(network|add-host|dns.*|link|security-opt|ulimit|privileged)=.*";

    ContainerDefinition named(String other) {
        return new ContainerDefinition(other, image, options, variables, networks);
    }

    ContainerDefinition with(List<String> more) {
        return new ContainerDefinition(name, image, join(options, more), variables, networks);
    }

    /** Publishes the console, and moves a health check to the route of Nacos 3.x. */
    ContainerDefinition forNacos3(List<String> consolePorts) {
        List<String> moved = new ArrayList<>(options);
        moved.replaceAll(
                one -> one.startsWith("--health-cmd=") ? ServerApi.healthPathOn3x(one) : one);
        return new ContainerDefinition(name, image, moved, variables, networks)
                .with(consolePorts.stream().map(port -> "--publish=" + port).toList());
    }

    /** Lays variables over its own. */
    ContainerDefinition withImage(String other, Map<String, String> more) {
        Map<String, String> all = new TreeMap<>(variables);
        all.putAll(more);
        return new ContainerDefinition(name, other, options, all, networks);
    }

    List<String> values(String flag) {
        return options.stream()
                .filter(one -> one.startsWith(flag + "="))
                .map(one -> one.substring(flag.length() + 1))
                .toList();
    }

    boolean usesHostNetwork() {
        return options.contains("--network=host");
    }

    /**
     * A container that is set up like this one, but has none of its names, addresses, ports, limits
     * or data.
     */
    ContainerDefinition helper(String helperName) {
        List<String> shared = options.stream().filter(one -> one.matches(SHARED)).toList();
        Map<String, List<String>> plain = new TreeMap<>();
        networks.keySet().forEach(network -> plain.put(network, List.of()));
        return new ContainerDefinition(
                helperName, image, join(shared, sharedMounts()), variables, plain);
    }

    /** The mounts that another container may have too. */
    List<String> sharedMounts() {
        List<String> mounts = new ArrayList<>();
        for (String volume : values("--volume")) {
            String[] parts = volume.split(":", 3);
            if (!MountPoints.isWritten(parts[1])) {
                // the mode Z would label the files for this container alone
                mounts.add("--volume=" + volume.replaceFirst("(?<=[:,])Z(?=,|$)", "z"));
            } else if (parts[1].equals(MountPoints.CONF) && parts[0].startsWith("/")) {
                for (String file : MountPoints.CONF_FILES) {
                    mounts.add("--volume=%s/%s:%s/%2$s:ro".formatted(parts[0], file, parts[1]));
                }
            }
        }
        return mounts;
    }

    /**
     * The values of {@code --publish} that open these offsets wherever the HTTP port is published,
     * and they are not.
     */
    List<String> missingPorts(int httpPort, List<Integer> offsets) {
        List<String> published = usesHostNetwork() ? List.of() : values("--publish");
        List<String> missing = new ArrayList<>();
        for (String entry : published) {
            Matcher http = Pattern.compile("(.*:|)(\\d+):" + httpPort).matcher(entry);
            for (int offset : offsets) {
                String inside = ":" + (httpPort + offset);
                if (http.matches() && published.stream().noneMatch(one -> one.endsWith(inside))) {
                    missing.add(
                            http.group(1) + (Integer.parseInt(http.group(2)) + offset) + inside);
                }
            }
        }
        return missing;
    }

    /**
     * The options that publish these ports at the addresses at which this port of the machine is
     * published.
     */
    List<String> publishLike(int machinePort, int... ports) {
        return values("--publish").stream()
                .map(Pattern.compile("(.*:|)" + machinePort + ":\\d+")::matcher)
                .filter(Matcher::matches)
                .map(own -> "--publish=" + own.group(1))
                .flatMap(at -> IntStream.of(ports).mapToObj(port -> at + port + ":" + port))
                .toList();
    }

    boolean mayHaveSecretOptions() {
        String secret =
                "(?is)--(health-cmd|log-opt|label)=.*(pass|token|secret|auth|key|user|@| -u).*";
        return options.stream().anyMatch(one -> one.matches(secret));
    }

    String envFile() {
        return new TreeMap<>(variables)
                .entrySet().stream().map(one -> one + "\n").collect(Collectors.joining());
    }

    /** A part is enough to tell definitions apart, and too little to confirm a guessed secret. */
    String digest() {
        return UUID.nameUUIDFromBytes((image + options + envFile()).getBytes(UTF_8))
                .toString()
                .substring(0, 8);
    }

    /** The command that makes the container, from {@link #createInput}. */
    List<String> createCommand() {
        return join(
                List.of("sh", "-c", Resources.text("docker/create.sh"), "create", name, digest()),
                join(options, image));
    }

    CommandProcess.Input createInput() {
        return out -> out.write((envFile() + "#end\n").getBytes(UTF_8));
    }

    List<String> connectCommand(String network) {
        List<String> own = networks.getOrDefault(network, List.of());
        return join(join(List.of("docker", "network", "connect"), own), network, name);
    }

    /** The line with which an operator makes the same container. */
    String runLine(Path envFile) {
        List<String> start =
                List.of("docker", "run", "--detach", "--name=" + name, "--env-file=" + envFile);
        List<String> run = join(start, join(options, image));
        return Stream.concat(Stream.of(run), networks.keySet().stream().map(this::connectCommand))
                .map(ContainerDefinition::shellLine)
                .collect(Collectors.joining(" && "));
    }

    private static String shellLine(List<String> words) {
        return words.stream()
                .map(word -> word.matches("[\\w=:/.,@-]+") ? word : Bash.quoted(word))
                .collect(Collectors.joining(" "));
    }

    @Override
    public String toString() {
        return name;
    }
}
