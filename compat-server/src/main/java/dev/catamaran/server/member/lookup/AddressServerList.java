package dev.catamaran.server.member.lookup;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.member.ListSource;
import dev.catamaran.server.member.MemberClient.MemberResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionException;

/** The list of an address server, asked as often as real servers do (spec: jraft-groups 6.1). */
public final class AddressServerList implements ListSource {

    private static final Duration PAUSE = Duration.ofSeconds(5);
    private static final Duration LIMIT = Duration.ofSeconds(3);
    private static final int OK = 200;
    private static final int HTTP_PORT = 80;
    private static final byte[] NO_BODY = {};

    /** A list of many thousand members is none, and must not cost the memory of all members. */
    private static final int MAX_BYTES = 1 << 20;

    private final URI url;
    private final HttpMemberClient client;

    /**
     * A source.
     *
     * @param url where the list is, with {@code http}
     */
    public AddressServerList(URI url) {
        this.url = requireNonNull(url, "url is null");
        // it is no member: it gets no secret, and is reached from whatever address leads there
        this.client =
                new HttpMemberClient(
                        new InetSocketAddress(0).getAddress(), Map.of(), () -> "", MAX_BYTES);
    }

    @Override
    public String read() throws IOException {
        int port = url.getPort() < 0 ? HTTP_PORT : url.getPort();
        String query = url.getRawQuery() == null ? "" : "?" + url.getRawQuery();
        String path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
        client.start();
        MemberResponse answer;
        try {
            answer =
                    client.send(
                                    "GET",
                                    url.getHost() + ":" + port,
                                    path + query,
                                    "text/plain",
                                    NO_BODY,
                                    LIMIT)
                            .join();
        } catch (CompletionException failed) {
            throw new IOException("it does not answer: " + failed.getCause(), failed);
        }
        if (answer.status() != OK) {
            throw new IOException("it answers with status " + answer.status());
        }
        return SavedText.decode(answer.body());
    }

    @Override
    public Duration pause() {
        return PAUSE;
    }

    @Override
    public void close() {
        client.close();
    }

    @Override
    public String toString() {
        return url.toString();
    }
}
