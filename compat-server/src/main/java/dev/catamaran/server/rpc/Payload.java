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

    /** Types are repeated in answers and logs, and tokens are parsed. */
    private static final int MAX_TEXT_BYTES = 64 << 10;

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
                return read(CodedInputStream.newInstance(stream));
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

    /** Reads a length-delimited field from the stream, or returns false to have it skipped. */
    private interface Field {
        boolean take(int number) throws IOException;
    }

    private static void each(CodedInputStream in, Field field) throws IOException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            boolean delimited =
                    WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED;
            if (!delimited || !field.take(WireFormat.getTagFieldNumber(tag))) {
                in.skipField(tag);
            }
        }
    }

    /** Reads a nested message in place: a copy at each level would multiply a large one. */
    private static boolean nested(CodedInputStream in, Field field) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        each(in, field);
        if (in.getBytesUntilLimit() != 0) {
            throw new IOException("a field is cut off");
        }
        in.popLimit(outer);
        return true;
    }

    private static Payload read(CodedInputStream in) throws IOException {
        Map<Integer, String> texts = new HashMap<>();
        Map<String, String> headers = new HashMap<>();
        byte[][] json = {new byte[0]};
        Field metadata = number -> metadata(in, number, texts, headers);
        Field body =
                number -> {
                    if (number == VALUE) {
                        json[0] = in.readByteArray();
                    }
                    return number == VALUE;
                };
        each(
                in,
                part -> part == METADATA ? nested(in, metadata) : part == BODY && nested(in, body));
        return new Payload(
                texts.getOrDefault(TYPE, ""), headers, json[0], texts.getOrDefault(CLIENT_IP, ""));
    }

    private static boolean metadata(
            CodedInputStream in,
            int number,
            Map<Integer, String> texts,
            Map<String, String> headers)
            throws IOException {
        if (number == TYPE || number == CLIENT_IP) {
            texts.put(number, text(in));
        } else if (number == HEADERS) {
            String[] pair = {"", ""};
            nested(
                    in,
                    place -> {
                        if (place == 1 || place == 2) {
                            pair[place - 1] = text(in);
                        }
                        return place == 1 || place == 2;
                    });
            headers.put(pair[0], pair[1]);
            if (headers.size() > MAX_HEADERS) {
                throw new IOException("more than " + MAX_HEADERS + " headers");
            }
        }
        return number == TYPE || number == CLIENT_IP || number == HEADERS;
    }

    private static String text(CodedInputStream in) throws IOException {
        int length = in.readRawVarint32();
        if (length > MAX_TEXT_BYTES) {
            throw new IOException("a type or header is longer than " + MAX_TEXT_BYTES + " bytes");
        }
        return new String(in.readRawBytes(length), StandardCharsets.UTF_8);
    }
}
