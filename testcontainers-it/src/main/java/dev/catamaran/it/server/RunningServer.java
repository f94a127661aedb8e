package dev.catamaran.it.server;

import java.io.IOException;
import java.time.Duration;

/** A server that was started, wherever it runs. */
interface RunningServer {

    boolean isAlive();

    /** Its process id on this machine. */
    long pid();

    /** Asks it to end; tells whether it did in time. */
    boolean stop(Duration limit);

    /** Ends it at once. */
    void kill();

    /** Halts it where it is. */
    void pause() throws IOException;

    /** Lets it go on. */
    void resume() throws IOException;
}
