package dev.catamaran.server.lease;

/**
 * How much a member accepts from clients. Sizes are estimates of the heap that leases take.
 *
 * @param instanceBytes size of one instance
 * @param connectionLeases instances that one gRPC connection holds
 * @param connectionBytes size of the instances that one gRPC connection holds
 * @param totalBytes size of the whole table, tombstones included
 */
public record LeaseLimits(
        long instanceBytes, int connectionLeases, long connectionBytes, long totalBytes) {
    /** The documented limits; the table may take a quarter of the heap. */
    public static LeaseLimits forHeap(long heapBytes) {
        return new LeaseLimits(256 << 10, 20_000, 32 << 20, heapBytes / 4);
    }

    /** A registration would pass a limit. Nothing was changed. */
    public static final class ExceededException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        ExceededException(String message) {
            super(message, null, false, false);
        }
    }
}
