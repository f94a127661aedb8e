package dev.catamaran.tool.derby;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A checksum of rows that does not depend on their order: the sum of their SHA-256 hashes. */
record RowDigest(long rows, BigInteger sum) {

    static final RowDigest EMPTY = new RowDigest(0, BigInteger.ZERO);

    private static final BigInteger MODULUS = BigInteger.ONE.shiftLeft(256);

    RowDigest plus(List<@Nullable String> row) {
        MessageDigest hash;
        try {
            hash = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
        for (String value : row) {
            hash.update((value == null ? "null;" : value.length() + ";" + value).getBytes(UTF_8));
        }
        return plus(new RowDigest(1, new BigInteger(1, hash.digest())));
    }

    RowDigest plus(RowDigest other) {
        return new RowDigest(rows + other.rows, sum.add(other.sum).mod(MODULUS));
    }

    String hex() {
        return "%064x".formatted(sum);
    }
}
