package dev.catamaran.server.auth;

import java.time.Duration;
import java.util.Optional;

/** Where users, roles and permissions are kept. */
public interface UserDirectory {

    /** The latest copy of the grants; empty while there is none. */
    Optional<Grants> grants();

    /** Copies the grants again now unless that was just done. It may block for some seconds. */
    void refresh();

    /**
     * Logs a user in. It may block for some seconds.
     *
     * @return the user's token
     * @throws AccessDenied if the password is wrong or nobody can check it
     */
    String login(String username, String password);

    /**
     * For how long the user's stored password is known to be unchanged; empty if none is known, as
     * for a user of LDAP.
     */
    default Optional<Duration> passwordAge(String username) {
        return Optional.empty();
    }
}
