package dev.catamaran.server.stack.legacy;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A real server that leads, as who writes beside real servers needs it. */
interface RealLeader {

    /** The datums of these keys as they are there now; fails when that cannot be known. */
    CompletableFuture<List<Datum>> read(String leader, List<String> keys);

    /** Writes a datum, or deletes it; never fails. */
    CompletableFuture<WriteResult> write(String leader, WritePlan.Piece piece, WriteOrigin origin);
}
