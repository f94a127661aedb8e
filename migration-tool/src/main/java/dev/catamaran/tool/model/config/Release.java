package dev.catamaran.tool.model.config;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/** A content that is published under a key: for all clients, or as a beta for some. */
public sealed interface Release extends Item permits Config, Beta {

    ConfigKey key();

    String content();

    String appName();

    /** The MD5 of the content, as Nacos and its clients compute it. */
    default String md5() {
        return md5Of(content());
    }

    @Override
    default List<String> identity() {
        return List.of(key().namespace(), key().group(), key().dataId());
    }

    /** The hexadecimal MD5 of a text in UTF-8. */
    static String md5Of(String text) {
        try {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java has MD5", e);
        }
    }
}
