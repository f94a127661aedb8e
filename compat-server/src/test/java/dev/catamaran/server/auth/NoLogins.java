package dev.catamaran.server.auth;

import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** The directory of a cluster whose logins are off. */
public final class NoLogins implements UserDirectory {

    private NoLogins() {}

    public static Authenticator authenticator() {
        return new Authenticator(
                new AuthSettings(false, List.of(), false, Optional.empty()),
                new NoLogins(),
                Clock.systemUTC());
    }

    @Override
    public Optional<Grants> grants() {
        return Optional.empty();
    }

    @Override
    public void refresh() {}

    @Override
    public String login(String username, String password) {
        throw new AssertionError("nobody logs in");
    }
}
