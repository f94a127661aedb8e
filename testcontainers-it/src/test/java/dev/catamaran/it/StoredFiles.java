package dev.catamaran.it;

import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.ServerCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** An unpacked copy of the files that the released build wrote; see ORIGIN.md beside the zip. */
record StoredFiles(Path folder) {

    private static final Path ZIPS = Path.of("src/test/resources/released");
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** A stored home. It belongs to its member's address, so the ports are fixed. */
    enum Home {
        LEGACY("legacy", "127.0.0.1:4868"),
        JRAFT("jraft", "127.0.0.1:4878");

        /** The name of the home's folder, and of its primary stack. */
        final String stack;

        final String address;

        Home(String stack, String address) {
            this.stack = stack;
            this.address = address;
        }

        HttpResponse<String> get(String path) throws IOException, InterruptedException {
            return HTTP.send(
                    HttpRequest.newBuilder(URI.create("http://" + address + path))
                            .timeout(Duration.ofSeconds(30))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    static StoredFiles unpack(Path folder) throws IOException {
        return unpack("stored.zip", folder);
    }

    static StoredFiles unpack(String zip, Path folder) throws IOException {
        return new StoredFiles(GoldenHomes.unpack(ZIPS.resolve(zip), folder));
    }

    /** The absolute path of an entry, as an argument for the tool. */
    String path(String entry) {
        return folder.resolve(entry).toString();
    }

    String read(String entry) throws IOException {
        return Files.readString(folder.resolve(entry));
    }

    /** A lone member of the given build on a stored home, not yet started. */
    ServerCluster member(Distribution build, Home home) throws IOException {
        // nothing listens at the stored instances, so health checks would change the records
        return member(build, home.stack, home.address, "catamaran.health-checks", "off");
    }

    /** The member on the home with logins of the second release; its upstream never answers. */
    ServerCluster memberWithLogins(Distribution build) throws IOException {
        return member(
                build,
                "logins",
                "127.0.0.1:4858",
                "catamaran.config.upstream",
                "http://127.0.0.1:9");
    }

    private ServerCluster member(
            Distribution build, String home, String address, String key, String value)
            throws IOException {
        CatamaranServer server = new CatamaranServer(build.server(), List.of()).setting(key, value);
        return ClusterPlan.of(server, 1)
                .onHomes(List.of(folder.resolve(home)))
                .at(List.of(address))
                .prepare();
    }
}
