package dev.catamaran.it.server;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;

/** A time of day for one process: a preloaded library adds an offset that is kept in its home. */
public final class ProcessClock {

    /** The file of the offset, in the home. */
    public static final String FILE = "clock";

    private ProcessClock() {}

    /**
     * Compiles the library into a folder and returns it.
     *
     * @throws IOException where there is no C compiler
     */
    public static Path compile(Path folder) throws IOException {
        Path source = folder.resolve("clock.c");
        Path library = folder.resolve("clock.so");
        try (InputStream in = requireNonNull(ProcessClock.class.getResourceAsStream("clock.c"))) {
            Files.write(source, in.readAllBytes());
        }
        Commands.run("gcc", "-O2", "-shared", "-fPIC", "-o" + library, source.toString(), "-ldl");
        return library;
    }

    /** Sets the clock of the process in this home ahead by so much; negative is behind. */
    public static void set(Path home, long seconds) throws IOException {
        ByteBuffer offset = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder());
        // the process has the file mapped: it must stay the same one
        try (RandomAccessFile file = new RandomAccessFile(home.resolve(FILE).toFile(), "rw")) {
            file.write(offset.putLong(seconds).array());
        }
    }
}
