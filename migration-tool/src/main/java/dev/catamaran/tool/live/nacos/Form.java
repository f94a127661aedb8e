package dev.catamaran.tool.live.nacos;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The form of a publish. A large one escapes only what the format needs: Chinese text would
 * otherwise triple, and Tomcat drops a form of more than 2 MB.
 */
final class Form {

    /** Up to this many characters, a fully escaped form stays below nginx's default of 1 MB. */
    static final int SMALL = 100_000;

    private static final String HEX = "0123456789ABCDEF";

    private final Map<String, String> fields = new LinkedHashMap<>();

    Form with(String name, String value) {
        fields.put(name, value);
        return this;
    }

    ServerCall postTo(String path) {
        ServerCall call = ServerCall.of("POST", path);
        if (fields.values().stream().allMatch(value -> value.length() < SMALL)) {
            fields.forEach(call::with);
            return call;
        }
        return call.body(compact(), "application/x-www-form-urlencoded; charset=UTF-8");
    }

    byte[] compact() {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        fields.forEach(
                (name, value) -> {
                    body.writeBytes(((body.size() == 0 ? "" : "&") + name + "=").getBytes(UTF_8));
                    escape(value.getBytes(UTF_8), body);
                });
        return body.toByteArray();
    }

    private static void escape(byte[] value, ByteArrayOutputStream body) {
        int start = 0;
        for (int i = 0; i < value.length; i++) {
            byte b = value[i];
            // an = needs no escape after the first of its field
            if (b == '%' || b == '&' || b == '+') {
                body.write(value, start, i - start);
                body.write('%');
                body.write(HEX.charAt(b >> 4));
                body.write(HEX.charAt(b & 0xf));
                start = i + 1;
            }
        }
        body.write(value, start, value.length - start);
    }
}
