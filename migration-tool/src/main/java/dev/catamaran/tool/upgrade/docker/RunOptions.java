package dev.catamaran.tool.upgrade.docker;

import dev.catamaran.tool.upgrade.container.Container;
import dev.catamaran.tool.upgrade.traffic.Bash;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Derives the options of {@code docker run} from what {@code docker inspect} shows. Pure. */
final class RunOptions {

    /** The fields of HostConfig whose values are those of a flag, as FIELD=FLAG. */
    private static final String FLAGS =
            """
            Memory=memory MemorySwap=memory-swap MemoryReservation=memory-reservation ShmSize=shm-size
            MemorySwappiness=memory-swappiness OomKillDisable=oom-kill-disable OomScoreAdj=oom-score-adj
            CpuShares=cpu-shares CpuPeriod=cpu-period CpuQuota=cpu-quota CpusetCpus=cpuset-cpus
            CpusetMems=cpuset-mems PidsLimit=pids-limit BlkioWeight=blkio-weight CgroupParent=cgroup-parent
            Dns=dns DnsOptions=dns-option DnsSearch=dns-search ExtraHosts=add-host PublishAllPorts=publish-all
            Privileged=privileged CapAdd=cap-add CapDrop=cap-drop GroupAdd=group-add SecurityOpt=security-opt
            Init=init IpcMode=ipc UTSMode=uts UsernsMode=userns Runtime=runtime Sysctls=sysctl
            StorageOpt=storage-opt NetworkMode=network LogConfig/Type=log-driver LogConfig/Config=log-opt
            """;

    /** The same for Config, where the image does not set the value. */
    private static final String CONFIG_FLAGS =
            """
            User=user WorkingDir=workdir Domainname=domainname Tty=tty OpenStdin=interactive
            StopSignal=stop-signal StopTimeout=stop-timeout Healthcheck/Retries=health-retries
            """;

    private static final Set<String> DEFAULTS =
            Set.of(
                    "--shm-size=67108864",
                    "--ipc=private",
                    "--runtime=runc",
                    "--network=default",
                    "--network=bridge",
                    "--restart=no");

    /**
     * Values that a copy may show otherwise: they follow from its name or the engine's release, or
     * stand under Mounts too.
     */
    private static final Pattern NOT_COMPARED =
            Pattern.compile(
                    "/HostConfig/((Binds|VolumesFrom|Links|ConsoleSize|ContainerIDFile|MaskedPaths|ReadonlyPaths|CgroupnsMode|Mounts/(Type|Source|Target|ReadOnly|BindOptions))\\b.*|NetworkMode=(default|bridge)|Runtime=.*runc|.*=-1)");

    private final List<String> options = new ArrayList<>();

    private RunOptions() {}

    /** The definition of a container, without what its image sets by itself. */
    static ContainerDefinition definitionOf(Container container, JsonNode image) {
        RunOptions all = new RunOptions();
        JsonNode host = container.json().path("HostConfig");
        JsonNode config = container.json().path("Config");
        all.addFlags(FLAGS, host, MissingNode.getInstance());
        all.addFlags(CONFIG_FLAGS, config, image);
        all.addLimitsAndPorts(host);
        all.addMounts(container.json());
        all.addHealthCheck(config.path("Healthcheck"), image.path("Healthcheck"));
        String hostname = config.path("Hostname").asString("");
        if (!container.id().startsWith(hostname)
                && !host.path("UTSMode").asString("").equals("host")) {
            all.add("hostname", hostname);
        }
        for (Map.Entry<String, JsonNode> label : config.path("Labels").properties()) {
            String key = label.getKey();
            if (!label.getValue().equals(image.path("Labels").path(key))
                    && !key.equals(ContainerDefinition.LABEL)) {
                all.add("label", key + "=" + label.getValue().asString());
            }
        }
        Map<String, String> variables = new TreeMap<>(container.variables());
        Set<String> ofImage =
                image.path("Env").valueStream().map(JsonNode::asString).collect(Collectors.toSet());
        variables.entrySet().removeIf(variable -> ofImage.contains(variable.toString()));
        Map<String, List<String>> networks = all.addNetworks(container);
        return new ContainerDefinition(
                container.name(), container.imageName(), all.options, variables, networks);
    }

    private void add(String flag, String value) {
        String option = "--" + flag + "=" + value;
        if (!isUnset(value) && !DEFAULTS.contains(option) && !options.contains(option)) {
            options.add(option);
        }
    }

    private static boolean isUnset(String value) {
        return value.matches("|0|false");
    }

    private static String text(JsonNode node, String field) {
        return node.at("/" + field).asString("");
    }

    private void addFlags(String table, JsonNode fields, JsonNode defaults) {
        for (String entry : table.strip().split("\\s+", -1)) {
            String[] names = entry.split("=", 2);
            JsonNode value = fields.at("/" + names[0]);
            if (value.isObject()) {
                value.forEachEntry((key, one) -> add(names[1], key + "=" + one.asString()));
            } else if (value.isArray()) {
                value.forEach(one -> add(names[1], one.asString()));
            } else if (!value.isNull() && !value.equals(defaults.at("/" + names[0]))) {
                add(names[1], value.asString(""));
            }
        }
    }

    private void addLimitsAndPorts(JsonNode host) {
        int retries = host.at("/RestartPolicy/MaximumRetryCount").asInt(0);
        add("restart", text(host, "RestartPolicy/Name") + (retries > 0 ? ":" + retries : ""));
        BigDecimal cpus = BigDecimal.valueOf(host.path("NanoCpus").asLong(0), 9);
        add("cpus", cpus.stripTrailingZeros().toPlainString());
        for (JsonNode limit : host.path("Ulimits")) {
            String range = text(limit, "Soft") + ":" + text(limit, "Hard");
            add("ulimit", text(limit, "Name") + "=" + range);
        }
        for (JsonNode link : host.path("Links")) {
            add("link", link.asString().replaceFirst("^/(.*):.*/", "$1:"));
        }
        for (Map.Entry<String, JsonNode> port : host.path("PortBindings").properties()) {
            for (JsonNode binding : port.getValue()) {
                String ip = text(binding, "HostIp");
                String outside =
                        (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + text(binding, "HostPort");
                add("publish", (outside + ":" + port.getKey()).replaceAll("^:+|/tcp$", ""));
            }
        }
    }

    /** An anonymous volume is named too, so that the next container gets its files. */
    private void addMounts(JsonNode container) {
        Comparator<JsonNode> byTarget = Comparator.comparing(one -> text(one, "Destination"));
        for (JsonNode mount : container.path("Mounts").valueStream().sorted(byTarget).toList()) {
            String target = text(mount, "Destination");
            boolean bind = text(mount, "Type").equals("bind");
            String mode = bind ? text(mount, "Mode") : "";
            if (mode.isEmpty() && !mount.path("RW").asBoolean(true)) {
                mode = "ro";
            }
            if (text(mount, "Type").equals("tmpfs")) {
                add("mount", "type=tmpfs,target=" + target);
            } else {
                String source = text(mount, bind ? "Source" : "Name");
                add("volume", source + ":" + target + (mode.isEmpty() ? "" : ":" + mode));
            }
        }
        container
                .at("/HostConfig/Tmpfs")
                .forEachEntry((path, mode) -> add("tmpfs", path + ":" + mode.asString()));
    }

    private void addHealthCheck(JsonNode check, JsonNode ofImage) {
        List<String> test = check.path("Test").valueStream().map(JsonNode::asString).toList();
        if (test.size() > 1 && !check.equals(ofImage)) {
            boolean isWords = test.get(0).equals("CMD");
            add("health-cmd", isWords ? Bash.line(test.subList(1, test.size())) : test.get(1));
            for (String field : List.of("Interval", "Timeout", "StartPeriod")) {
                if (check.has(field)) {
                    String flag =
                            "health" + field.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
                    add(flag, check.path(field).asLong() / 1_000_000 + "ms");
                }
            }
        }
    }

    /** Adds the options of the first network, and returns those of the others. */
    private Map<String, List<String>> addNetworks(Container container) {
        String first =
                text(container.json(), "HostConfig/NetworkMode")
                        .replaceFirst("^default$", "bridge");
        Map<String, List<String>> others = new TreeMap<>();
        for (Map.Entry<String, JsonNode> entry : container.networks().properties()) {
            String name = entry.getKey();
            JsonNode network = entry.getValue();
            boolean isFirst =
                    name.equals(first)
                            || (first.length() >= 12
                                    && text(network, "NetworkID").startsWith(first));
            RunOptions own = isFirst ? this : new RunOptions();
            own.add("ip", text(network, "IPAMConfig/IPv4Address"));
            own.add("ip6", text(network, "IPAMConfig/IPv6Address"));
            network.path("Links").forEach(link -> own.add("link", link.asString()));
            for (JsonNode value : network.path("Aliases")) {
                String alias = value.asString();
                if (alias.length() != 12 || !container.id().startsWith(alias)) {
                    own.add(isFirst ? "network-alias" : "alias", alias);
                }
            }
            if (!isFirst) {
                others.put(name, own.options);
            }
        }
        return others;
    }

    /** The fields and variables of a container that its copy lacks, without their values. */
    static Set<String> lostIn(Container copy, Container original) {
        Set<String> lost = new TreeSet<>();
        Set<String> kept = facts(copy).collect(Collectors.toSet());
        facts(original)
                .filter(fact -> !kept.contains(fact) && !NOT_COMPARED.matcher(fact).matches())
                .forEach(fact -> lost.add(fact.substring(1, fact.indexOf('='))));
        return lost;
    }

    private static Stream<String> facts(Container container) {
        List<String> facts = new ArrayList<>();
        for (String path : List.of("/HostConfig", "/Config/Entrypoint", "/Config/Cmd")) {
            leaves(path, container.json().at(path)).forEach(facts::add);
        }
        container.variables().forEach((name, value) -> facts.add("/Env/" + name + "=" + value));
        for (Container.Mount mount : container.mounts()) {
            facts.add("/Mounts" + mount.target() + "=" + Path.of(mount.source()));
        }
        return facts.stream();
    }

    private static Stream<String> leaves(String path, JsonNode node) {
        if (node.isObject()) {
            return node.propertyStream()
                    .flatMap(field -> leaves(path + "/" + field.getKey(), field.getValue()));
        }
        if (node.isArray()) {
            return node.valueStream().flatMap(entry -> leaves(path, entry));
        }
        return node.isNull() || isUnset(node.asString(""))
                ? Stream.empty()
                : Stream.of(path + "=" + node.asString().replaceFirst("^CAP_", ""));
    }
}
