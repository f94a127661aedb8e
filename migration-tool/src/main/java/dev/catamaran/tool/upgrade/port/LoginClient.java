package dev.catamaran.tool.upgrade.port;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** The calls that concern tokens and the administrator. Each may be repeated. */
public interface LoginClient extends ClusterReader.LoginReader {
    /**
     * Has a server verify and cache every token of this secret that any user may hold, now or in
     * the next minutes. Returns how many those were.
     */
    long cacheTokens(String address, String secret, Duration lifetime)
            throws IOException, InterruptedException;

    /** Whether an earlier run has begun to give the user nacos a password. */
    boolean hasPendingPassword();

    /** Generates a password and saves it, or returns the pending one. */
    String preparePassword() throws IOException;

    /**
     * Gives the user nacos this password, at a server without authentication. Where there is no
     * administrator, it creates that user as one.
     */
    void setPassword(String address, String password) throws IOException;

    /** Keeps the password of the user nacos for this and later runs, and returns its file. */
    Path adoptPassword(String password) throws IOException;
}
