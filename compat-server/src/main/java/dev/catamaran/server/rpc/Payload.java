package dev.catamaran.server.rpc;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * The envelope of every message of 2.x over gRPC (spec: jraft-groups 7.1).
 *
 * @param type simple name of the message
 * @param headers sent beside it
 * @param json the message
 * @param clientIp the address that a client gives for itself; empty if it gives none
 */
public record Payload(String type, Map<String, String> headers, byte[] json, String clientIp) {

    private static final int METADATA = 2;
    private static final int BODY = 3;
    private static final int TYPE = 3;
    private static final int HEADERS = 7;
    private static final int CLIENT_IP = 8;
    private static final int VALUE = 2;

    /** Clients send about ten. */
    private static final int MAX_HEADERS = 1_000;

    /** How it travels. */
    public static final Marshaller<Payload> FORM = new Form();

    public Payload {
        requireNonNull(type, "type is null");
        headers = Map.copyOf(headers);
    }

    /** A message of a server. */
    public Payload(String type, Map<String, String> headers, byte[] json) {
        this(type, headers, json, "");
    }

    /** A message without headers. */
    public static Payload of(String type, String json) {
        return new Payload(type, Map.of(), bytes(json));
    }

    private static final class Form implements Marshaller<Payload> {

        @Override
        public InputStream stream(Payload payload) {
            ByteArrayOutputStream metadata = new ByteArrayOutputStream();
            metadata.writeBytes(field(TYPE, bytes(payload.type())));
            payload.headers()
                    .forEach(
                            (name, value) ->
                                    metadata.writeBytes(field(HEADERS, pair(name, value))));
            if (!payload.clientIp().isEmpty()) {
                metadata.writeBytes(field(CLIENT_IP, bytes(payload.clientIp())));
            }
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            all.writeBytes(field(METADATA, metadata.toByteArray()));
            all.writeBytes(field(BODY, field(VALUE, payload.json())));
            return new ByteArrayInputStream(all.toByteArray());
        }

        /** The transport has bounded what comes in. */
        @Override
        public Payload parse(InputStream stream) {
            try {
                return read(CodedInputStream.newInstance(stream.readAllBytes()));
            } catch (IOException e) {
                throw Status.INVALID_ARGUMENT
                        .withDescription("no payload of 2.x: " + e.getMessage())
                        .asRuntimeException();
            }
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** An entry of a map. */
    private static byte[] pair(String name, String value) {
        ByteArrayOutputStream pair = new ByteArrayOutputStream();
        pair.writeBytes(field(1, bytes(name)));
        pair.writeBytes(field(2, bytes(value)));
        return pair.toByteArray();
    }

    private static byte[] field(int number, byte[] value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            CodedOutputStream out = CodedOutputStream.newInstance(bytes);
            out.writeByteArray(number, value);
            out.flush();
        } catch (IOException e) {
            throw new AssertionError("memory does not fail", e);
        }
        return bytes.toByteArray();
    }

    /** What is done with one field; anything else is passed over. */
    private interface Field {
        void take(int number, byte[] value) throws IOException;
    }

    private static void each(CodedInputStream in, Field field) throws IOException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                field.take(WireFormat.getTagFieldNumber(tag), in.readByteArray());
            } else {
                in.skipField(tag);
            }
        }
    }

    private static Payload read(CodedInputStream in) throws IOException {
        Map<Integer, String> texts = new HashMap<>();
        Map<String, String> headers = new HashMap<>();
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        each(
                in,
                (part, value) -> {
                    CodedInputStream inner = CodedInputStream.newInstance(value);
                    if (part == METADATA) {
                        each(inner, (number, text) -> metadata(number, text, texts, headers));
                    } else if (part == BODY) {
                        each(inner, (number, text) -> body(number, text, json));
                    }
                });
        return new Payload(
                texts.getOrDefault(TYPE, ""),
                headers,
                json.toByteArray(),
                texts.getOrDefault(CLIENT_IP, ""));
    }

    private static void metadata(
            int number, byte[] value, Map<Integer, String> texts, Map<String, String> headers)
            throws IOException {
        if (number == TYPE || number == CLIENT_IP) {
            texts.put(number, new String(value, StandardCharsets.UTF_8));
        } else if (number == HEADERS) {
            String[] pair = {"", ""};
            each(
                    CodedInputStream.newInstance(value),
                    (place, text) -> {
                        if (place == 1 || place == 2) {
                            pair[place - 1] = new String(text, StandardCharsets.UTF_8);
                        }
                    });
            headers.put(pair[0], pair[1]);
            if (headers.size() > MAX_HEADERS) {
                throw new IOException("more than " + MAX_HEADERS + " headers");
            }
        }
    }

    private static void body(int number, byte[] value, ByteArrayOutputStream json) {
        if (number == VALUE) {
            json.writeBytes(value);
        }
    }
}
