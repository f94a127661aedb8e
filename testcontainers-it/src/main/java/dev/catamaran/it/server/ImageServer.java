package dev.catamaran.it.server;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A server in an image of the official layout: its home is {@code /home/nacos}, and it is told by
 * environment variables who its members are. The data lies in the home of the seat, so another kind
 * of server can go on with it.
 *
 * @param image name of a local image, or of one that the engine can pull
 * @param database settings of its external database; empty for the embedded one
 */
public record ImageServer(String image, Map<String, String> database) implements ServerKind {

    /** System property: the image that suites are to try. */
    public static final String PROPERTY = "server.image";

    static final String HOME = "/home/nacos";

    public ImageServer {
        requireNonNull(image, "image is null");
        database = Map.copyOf(database);
    }

    /** With the embedded database. */
    public ImageServer(String image) {
        this(image, Map.of());
    }

    /** The official image in the place of a server that {@link NacosServer#isAsReleased}. */
    static ImageServer playing(NacosServer real, Seat seat) throws IOException {
        return new ImageServer(
                Images.official(real),
                real.hasOnlyAnotherDatabase()
                        ? ExternalDatabase.forImage(real, seat.home())
                        : Map.of());
    }

    /** The image that this JVM was told to try. */
    public static Optional<ImageServer> given() {
        return Optional.ofNullable(System.getProperty(PROPERTY)).map(ImageServer::new);
    }

    @Override
    public String title() {
        return "image " + image;
    }

    @Override
    public void prepare(Seat seat) throws IOException {
        Files.createDirectories(seat.home().resolve("data"));
        Files.createDirectories(seat.home().resolve("logs"));
    }

    /** None: the image has its entry point. */
    @Override
    public List<String> command(Seat seat) {
        return List.of();
    }

    /** The variables of the official image that differ from those of {@code NacosContainer}. */
    Map<String, String> environment(Seat seat) {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("MODE", seat.isStandalone() ? "standalone" : "cluster");
        all.put("NACOS_SERVERS", String.join(" ", seat.members()));
        all.put("PREFER_HOST_MODE", "ip");
        all.put("NACOS_SERVER_IP", Addresses.host(seat.address()));
        all.put("NACOS_APPLICATION_PORT", Integer.toString(Addresses.port(seat.address())));
        if (database.isEmpty()) {
            all.put("EMBEDDED_STORAGE", "embedded");
        }

        // as in application.properties: a service without instances outlives any test
        all.put(
                "JAVA_OPT",
                "-Dnacos.naming.empty-service.auto-clean=false"
                        + " -Dnacos.naming.clean.empty-service.expired-time=3600000");
        database.forEach(
                (key, value) -> all.merge("JAVA_OPT", " -D" + key + "=" + value, String::concat));

        return all;
    }

    @Override
    public Optional<String> whyNotUp(Seat seat, NacosApi api) {
        return NacosReadiness.whyNotUp(seat, api, false);
    }
}
