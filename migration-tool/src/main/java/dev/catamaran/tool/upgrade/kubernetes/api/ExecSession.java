package dev.catamaran.tool.upgrade.kubernetes.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.upgrade.process.CommandProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** One command in a container, over a WebSocket. The first byte of a message names its stream. */
public final class ExecSession implements WebSocket.Listener {

    private static final int STDIN = 0;
    private static final int STDOUT = 1;
    private static final int STDERR = 2;
    private static final int BETWEEN_MESSAGES = -1;
    private static final int CHUNK_BYTES = 16 << 10;

    private final OutputStream out;
    private final Duration limit;
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final ByteArrayOutputStream status = new ByteArrayOutputStream();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private int stream = BETWEEN_MESSAGES;

    public ExecSession(OutputStream out, Duration limit) {
        this.limit = limit;
        this.out = out;
    }

    /** Returns only if the command has ended with exit code 0. */
    public void run(WebSocket.Builder builder, URI uri, Optional<Path> input)
            throws IOException, InterruptedException {
        try {
            WebSocket socket =
                    builder.subprotocols("v4.channel.k8s.io").buildAsync(uri, this).get();
            try {
                if (input.isPresent()) {
                    send(socket, input.get());
                }
                closed.get(limit.toSeconds(), TimeUnit.SECONDS);
            } finally {
                socket.abort();
            }
        } catch (ExecutionException e) {
            // the status is the last message, so with it nothing is missing
            if (status.size() == 0) {
                throw new IOException(
                        e.getCause() instanceof WebSocketHandshakeException refused
                                ? "exec is refused: " + refused.getCause()
                                : "exec was cut off: " + e.getCause(),
                        e);
            }
        } catch (TimeoutException e) {
            throw new IOException(
                    "a command did not end within %d s".formatted(limit.toSeconds()), e);
        }
        JsonNode result = Json.parse(status.toString(UTF_8));
        if (!Json.text(result, "/status").equals("Success")) {
            String code = result.at("/details/causes/0/message").asString("unknown");
            String error = new CommandProcess.Output(1, "", err.toString(UTF_8)).error();
            throw new IOException("a command failed (exit code %s): %s".formatted(code, error));
        }
    }

    private void send(WebSocket socket, Path file)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        byte[] message = new byte[1 + CHUNK_BYTES];
        message[0] = STDIN;
        try (InputStream in = Files.newInputStream(file)) {
            for (int n; !closed.isDone() && (n = in.read(message, 1, CHUNK_BYTES)) > 0; ) {
                socket.sendBinary(ByteBuffer.wrap(message, 0, 1 + n), true)
                        .get(limit.toSeconds(), TimeUnit.SECONDS);
            }
        }
    }

    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
        if (stream == BETWEEN_MESSAGES && data.hasRemaining()) {
            stream = data.get();
        }
        byte[] bytes = new byte[data.remaining()];
        data.get(bytes);
        try {
            (stream == STDOUT ? out : stream == STDERR ? err : status).write(bytes);
            socket.request(1);
        } catch (IOException e) {
            closed.completeExceptionally(e);
        }
        if (last) {
            stream = BETWEEN_MESSAGES;
        }
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
        closed.complete(true);
        return null;
    }

    @Override
    public void onError(WebSocket socket, Throwable error) {
        closed.completeExceptionally(error);
    }
}
