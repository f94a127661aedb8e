package dev.catamaran.legacyraft.sim;

/** What a real server makes of the JSON of the switches. */
final class RealSwitches {

    private RealSwitches() {}

    static boolean isBeatOnly(String switches) {
        return RealPeer.MAPPER.readTree(switches).path("sendBeatOnly").asBoolean(false);
    }

    /** Switches that are fetched are read as a service, which has none of them (D7). */
    static String asService(String switches) {
        return RealPeer.MAPPER
                .createObjectNode()
                .put("name", RealPeer.MAPPER.readTree(switches).path("name").asString(""))
                .put("enabled", true)
                .toString();
    }
}
