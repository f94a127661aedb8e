package dev.catamaran.it.roll;

import dev.catamaran.it.server.NacosApi;
import java.io.IOException;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** The deletes that the mirror holds in quarantine, as an operator sees and confirms them. */
final class HeldDeletes {

    private HeldDeletes() {}

    static int count(NacosApi member) throws IOException {
        String status = member.get("/catamaran/v1/status", Map.of()).text();
        return JsonMapper.shared().readTree(status).at("/mirror/quarantined").asInt(0);
    }

    static void confirmAny(NacosApi member) throws IOException {
        int held = count(member);
        if (held > 0) {
            NacosApi.Reply reply =
                    member.post(
                            "/catamaran/v1/mirror/confirm-deletes",
                            "{\"confirm\":true,\"held\":%d}".formatted(held));
            System.out.printf("confirmed %d held deletes: %s%n", held, reply.text());
        }
    }
}
