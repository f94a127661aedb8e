package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.model.Member;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An application that uses the servers.
 *
 * @param sdk as it names itself; {@link #UNKNOWN} if the server does not record that
 * @param grpc whether it speaks gRPC; otherwise it uses the HTTP API of 1.x
 */
public record Client(String address, String sdk, String version, boolean grpc) {

    public static final String UNKNOWN = "unknown";

    /** From a name such as {@code Nacos-Java-Client:v2.5.2}. */
    public static Client of(String address, String agent, boolean grpc) {
        String[] parts = SavedText.visible(agent.strip()).split(":v?", 2);
        return new Client(
                SavedText.visible(address),
                parts[0].isEmpty() ? UNKNOWN : parts[0],
                parts.length == 2 ? parts[1] : "",
                grpc);
    }

    /** Whether it runs on the machine of one of these servers. */
    public boolean runsBeside(List<String> servers) {
        return address.equals("127.0.0.1")
                || servers.stream()
                        .flatMap(server -> Member.parse(server).stream())
                        .anyMatch(server -> server.host().equals(address));
    }

    /** One line for each SDK and version, with its addresses. */
    public static List<String> describe(Collection<Client> clients) {
        Map<String, Set<String>> addresses = new TreeMap<>();
        for (Client client : clients) {
            String name =
                    client.sdk.equals(UNKNOWN)
                            ? "an unknown SDK"
                            : (client.sdk + " " + client.version).strip();
            name += client.grpc ? " over gRPC" : " over HTTP";
            addresses.computeIfAbsent(name, key -> new TreeSet<>()).add(client.address);
        }
        List<String> lines = new ArrayList<>();
        for (Map.Entry<String, Set<String>> sdk : addresses.entrySet()) {
            Set<String> all = sdk.getValue();
            String line =
                    "%s at %d addresses: %s"
                            .formatted(sdk.getKey(), all.size(), Baseline.some(all));
            lines.add(line.replace(" 1 addresses", " 1 address"));
        }
        return lines;
    }
}
