package dev.catamaran.tool.upgrade.file;

import static java.util.Objects.requireNonNull;

import dev.catamaran.tool.model.Member;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The upgrade files that {@code upgrade init} writes, one for each way to run servers. */
public enum Example {
    SYSTEMD,
    COMPOSE,
    KUBECTL;

    private static final int PORT_STEP = 10;
    private static final List<Integer> PORT_OFFSETS = List.of(-1000, 0, 1000, 1001);

    /** The file for a cluster of these servers. */
    public String text(List<Member> members, String contextPath) throws IOException {
        StringBuilder nodes = new StringBuilder();
        for (int i = 0; i < members.size(); i++) {
            Member member = members.get(i);
            nodes.append("  - address: \"%s\"\n    %s\n".formatted(member, variable(member, i)));
        }
        Member first = members.get(0);
        String companion =
                this == SYSTEMD
                        ? "\n  address: \"%s\"\n  %s"
                                .formatted(companion(members), variable(first, 0))
                        : " \"nacos-companion:8848\"";
        return resource("header")
                        .replace("@NODES@\n", nodes)
                        .replace(" @COMPANION@", companion)
                        .replace("@CONTEXT@", contextPath.isEmpty() ? "/" : contextPath)
                + resource(name().toLowerCase(Locale.ROOT));
    }

    /** An address for the companion on the first server's host. */
    public static String companion(List<Member> members) {
        return members.get(0).host() + ":" + freePort(members);
    }

    private String variable(Member member, int index) {
        String host = member.host().replaceAll("[\\[\\]]", "");
        boolean named = !member.isIpv6() && !host.matches("[\\d.]+");
        String label = host.replaceAll("\\..*", "");
        return switch (this) {
            case SYSTEMD -> "host: \"" + host + "\"";
            case COMPOSE -> "service: \"" + (named ? label : "nacos" + (index + 1)) + "\"";
            case KUBECTL -> "pod: \"" + (named ? label : "nacos-" + index) + "\"";
        };
    }

    /** The first port above the first server's whose four ports no server uses. */
    private static int freePort(List<Member> members) {
        List<Integer> used = members.stream().flatMap(member -> ports(member.port())).toList();
        int port = members.get(0).port() + PORT_STEP;
        while (ports(port).anyMatch(used::contains)) {
            port += PORT_STEP;
        }
        return port;
    }

    private static Stream<Integer> ports(int http) {
        return PORT_OFFSETS.stream().map(offset -> http + offset);
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = requireNonNull(Example.class.getResourceAsStream(name + ".yaml"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
