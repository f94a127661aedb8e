package dev.catamaran.it.server;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * A server of a distribution that the user supplies, started with {@code java -jar} as its own
 * start script does. It keeps the defaults of its jar, so health checks are on. Get one from {@link
 * SuppliedNacos#on}.
 *
 * @param nacos the distribution and its Java
 * @param settings for its {@code application.properties}, the database's among them
 * @param heapMb its {@code -Xmx} in MiB, at least 192
 */
public record SuppliedServer(SuppliedNacos nacos, Map<String, String> settings, int heapMb)
        implements ServerKind {

    private static final int HEAP_MB = 384;

    public SuppliedServer {
        settings = Map.copyOf(settings);
    }

    /** A server with a heap that is enough for a few clients. */
    public SuppliedServer(SuppliedNacos nacos, Map<String, String> settings) {
        this(nacos, settings, HEAP_MB);
    }

    /** The same with another heap, in MiB. */
    public SuppliedServer heap(int megabytes) {
        return new SuppliedServer(nacos, settings, megabytes);
    }

    /** The same with one more setting of {@code application.properties}. */
    public SuppliedServer setting(String key, String value) {
        Map<String, String> more = new HashMap<>(settings);
        more.put(key, value);
        return new SuppliedServer(nacos, more, heapMb);
    }

    @Override
    public String title() {
        return nacos + " as supplied";
    }

    @Override
    public void prepare(Seat seat) throws IOException {
        Properties all = new Properties();
        // the console of 3.x would take server.port too
        all.setProperty(
                nacos.distribution().is("3") ? "nacos.server.main.port" : "server.port",
                Integer.toString(Addresses.port(seat.address())));
        all.setProperty("server.address", Addresses.host(seat.address()));
        all.setProperty("server.tomcat.basedir", seat.home().resolve("tomcat").toString());
        all.setProperty("server.tomcat.accesslog.enabled", "false");
        all.putAll(settings);
        Path conf = Files.createDirectories(seat.home().resolve("conf"));
        try (Writer out =
                Files.newBufferedWriter(
                        conf.resolve("application.properties"), StandardCharsets.UTF_8)) {
            all.store(out, null);
        }
        MemberList.write(seat);
    }

    @Override
    public List<String> command(Seat seat) throws IOException {
        Path home = seat.home();
        List<String> command =
                new ArrayList<>(
                        List.of(
                                nacos.java().toString(),
                                "-Xms192m",
                                "-Xmx" + heapMb + "m",
                                "-Xss512k",
                                "-XX:+UseSerialGC",
                                "-XX:MetaspaceSize=128m",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UnlockDiagnosticVMOptions",
                                "-XX:-BytecodeVerificationRemote",
                                // Java 8 does not know --add-opens
                                "-XX:+IgnoreUnrecognizedVMOptions",
                                "-Djava.net.preferIPv4Stack=true",
                                "-Djava.io.tmpdir=" + Files.createDirectories(home.resolve("tmp")),
                                "-Duser.home=" + home,
                                "-Dnacos.home=" + home,
                                "-Dnacos.logs.path=" + home.resolve("logs"),
                                "-Dnacos.server.ip=" + Addresses.host(seat.address()),
                                "-Dnacos.standalone=" + seat.isStandalone()));
        if (nacos.distribution().is("3")) {
            // from 3.2 on, the distribution's plugins have the database and authentication
            command.add(
                    "-Dloader.path="
                            + nacos.distribution().jar().resolveSibling("../plugins").normalize()
                            + ","
                            + home.resolve("plugins"));
        }
        NacosServer.opens().stream()
                .filter(word -> !word.equals("--add-opens"))
                .forEach(opened -> command.add("--add-opens=" + opened));
        command.addAll(
                List.of(
                        "-jar",
                        nacos.distribution().jar().toString(),
                        // 1.3 reads its login switch only from the last of these locations
                        (nacos.distribution().is("1.3")
                                        ? "--spring.config.location=classpath:/,file:"
                                        : "--spring.config.additional-location=file:")
                                + home.resolve("conf")
                                + "/"));
        return ChildCommand.endingWithThisJvm(command);
    }

    @Override
    public Optional<String> whyNotUp(Seat seat, NacosApi api) {
        if (!isOf1x()) {
            return NacosReadiness.whyNotUp(seat, api, false).or(() -> whyNotServing(api));
        }
        return whyNotServing(api);
    }

    /** The status is {@code UP} once the store of persistent instances has a leader. */
    private static Optional<String> whyNotServing(NacosApi api) {
        try {
            NacosApi.Reply metrics = api.getAsMember("/v1/ns/operator/metrics");
            return metrics.isOk() && metrics.text().contains("\"status\":\"UP\"")
                    ? Optional.empty()
                    : Optional.of("metrics answered " + metrics);
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Whether it is a 1.x, which has none of the raft groups of 2.x. */
    public boolean isOf1x() {
        return nacos.distribution().is("1");
    }

    /** Leaves out the settings, which hold the database's password. */
    @Override
    public String toString() {
        return title();
    }
}
