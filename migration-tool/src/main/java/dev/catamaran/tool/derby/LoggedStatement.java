package dev.catamaran.tool.derby;

import com.caucho.hessian.io.Deserializer;
import com.caucho.hessian.io.Hessian2Input;
import com.caucho.hessian.io.SerializerFactory;
import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An SQL statement in the raft log of a cluster on Derby, which Nacos calls a ModifyRequest.
 *
 * @param mustChangeRow whether the transaction fails if no row matches, as in a compare-and-set
 */
record LoggedStatement(String sql, List<?> arguments, boolean mustChangeRow) {

    /** Other statements could make Derby write files or load code. */
    private static final Pattern DML = Pattern.compile("(?i)\\s*(INSERT|UPDATE|DELETE)\\s");

    /** Reads every object as a map and every array as a list, so that no named class is loaded. */
    private static final SerializerFactory UNTYPED =
            new SerializerFactory() {
                @Override
                public @Nullable Deserializer getDeserializer(String type) {
                    return null;
                }
            };

    /** The statements of one log entry, which form a transaction. */
    static List<LoggedStatement> decode(InputStream hessian) throws IOException {
        Hessian2Input input = new Hessian2Input(hessian);
        input.setSerializerFactory(UNTYPED);
        Object value;
        try {
            value = input.readObject();
        } catch (RuntimeException e) {
            // on malformed bytes, Hessian throws whatever its casts and array accesses throw
            throw new IOException("the entry is not Hessian 2", e);
        }
        if (!(value instanceof List<?> requests)) {
            throw new IOException("the entry is not a list of statements");
        }
        List<LoggedStatement> statements = new ArrayList<>();
        for (Object request : requests) {
            if (!(request instanceof Map<?, ?> fields
                    && fields.get("sql") instanceof String sql
                    && DML.matcher(sql).lookingAt())) {
                throw new IOException("the entry holds more than INSERT, UPDATE and DELETE");
            }
            statements.add(
                    new LoggedStatement(
                            sql,
                            fields.get("args") instanceof List<?> args ? args : List.of(),
                            Boolean.TRUE.equals(fields.get("rollBackOnUpdateFail"))));
        }
        return statements;
    }

    /** Returns the number of changed rows. Derby stores times as the server's zone shows them. */
    int execute(Connection derby, ZoneId zone) throws SQLException {
        try (PreparedStatement statement = derby.prepareStatement(sql)) {
            for (int i = 0; i < arguments.size(); i++) {
                Object argument = arguments.get(i);
                if (argument instanceof Map<?, ?> time && time.get("value") instanceof Date date) {
                    argument = Timestamp.valueOf(LocalDateTime.ofInstant(date.toInstant(), zone));
                }
                statement.setObject(i + 1, argument);
            }
            return statement.executeUpdate();
        }
    }
}
