package dev.catamaran.tool.explain.vitals;

import dev.catamaran.tool.live.ClusterAccess;
import dev.catamaran.tool.live.HttpClientFactory;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/** One question by HTTP; its answer is kept whatever its status, with the server's time. */
public final class HttpLook implements AutoCloseable {

    private static final Timeout CONNECT_LIMIT = Timeout.ofSeconds(2);
    private static final Timeout ANSWER_LIMIT = Timeout.ofSeconds(10);

    /** The metrics of a large 2.0 cluster name every service that differs. */
    private static final int MAX_ANSWER = 16 * 1024 * 1024;

    private final CloseableHttpClient http =
            new HttpClientFactory(CONNECT_LIMIT, ANSWER_LIMIT)
                    .http1()
                    .setUserAgent("Catamaran-Doctor")
                    .disableRedirectHandling()
                    .build();

    private final ClusterAccess access;

    public HttpLook(ClusterAccess access) {
        this.access = access;
    }

    /**
     * An answer.
     *
     * @param at the server's clock when it answered, to the second
     */
    public record Answer(int status, String text, Optional<Instant> at) {
        public boolean ok() {
            return status == 200;
        }

        /** Whether a login is wanted. */
        public boolean shut() {
            return status == 401 || status == 403;
        }
    }

    /**
     * Asks.
     *
     * @throws IOException if there is no answer, or one that is too large
     */
    public Answer get(URI base, String path) throws IOException {
        return access.token().isEmpty()
                ? anonymous(base, path)
                : get(base, path, "Authorization", "Bearer " + access.token());
    }

    /** Asks without the token. */
    Answer anonymous(URI base, String path) throws IOException {
        return get(base, path, "", "");
    }

    /** Asks with this header, which replaces one of that name, and without the token. */
    Answer get(URI base, String path, String header, String value) throws IOException {
        HttpGet get = new HttpGet(URI.create(base + access.path(path)));
        if (!header.isEmpty()) {
            get.setHeader(header, value);
        }
        return http.execute(get, HttpLook::read);
    }

    private static Answer read(ClassicHttpResponse response) throws IOException {
        String text = "";
        if (response.getEntity() != null) {
            try (InputStream body = response.getEntity().getContent()) {
                byte[] bytes = body.readNBytes(MAX_ANSWER + 1);
                if (bytes.length > MAX_ANSWER) {
                    throw new IOException("its answer is larger than " + MAX_ANSWER + " bytes");
                }
                text = new String(bytes, StandardCharsets.UTF_8);
            }
        }
        return new Answer(response.getCode(), text, time(response.getFirstHeader("Date")));
    }

    private static Optional<Instant> time(@Nullable Header date) {
        if (date == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    ZonedDateTime.parse(date.getValue(), DateTimeFormatter.RFC_1123_DATE_TIME)
                            .toInstant());
        } catch (DateTimeException noDate) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        http.close(CloseMode.IMMEDIATE);
    }
}
