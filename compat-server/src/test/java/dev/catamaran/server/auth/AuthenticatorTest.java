package dev.catamaran.server.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Callers that send a password with every call, as the Node SDK does. */
class AuthenticatorTest {
    private Instant now = Instant.now();
    private String password = "old";
    private Optional<Instant> passwordStored = Optional.empty();
    private boolean upstreamAnswers = true;
    private int logins;
    private final Authenticator authenticator = authenticator(false);

    private final class Users implements UserDirectory {
        @Override
        public Optional<Grants> grants() {
            return Optional.of(
                    new Grants(
                            new Grants.Tables(
                                    List.of(
                                            new Grants.Role("app", "ROLE_ADMIN"),
                                            new Grants.Role("APP", "guest"),
                                            new Grants.Role("ops", "ROLE_ADMIN")),
                                    List.of())));
        }

        @Override
        public void refresh() {}

        @Override
        public Optional<Duration> passwordAge(String username) {
            return passwordStored.map(at -> Duration.between(at, now));
        }

        @Override
        public String login(String username, String given) {
            logins++;
            if (!upstreamAnswers) {
                throw AccessDenied.notNow("no upstream");
            }
            if (!given.equals(password)) {
                throw AccessDenied.because("unknown user!");
            }
            return Tokens.of(username);
        }
    }

    private final class TestClock extends Clock {
        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return now;
        }
    }

    private Authenticator authenticator(boolean ignoresCase) {
        return new Authenticator(
                new AuthSettings(
                        true, List.of(Tokens.SECRET), false, Optional.empty(), ignoresCase, false),
                new Users(),
                new TestClock());
    }

    private String callAfter(int seconds, String user, String given) {
        now = now.plusSeconds(seconds);
        return authenticator.requireAdmin(new Credentials("", user, given));
    }

    @Test
    void aPasswordIsCheckedEvery15SecondsSoAChangedOneStopsWorking() {
        callAfter(0, "app", "old");
        password = "new";
        callAfter(14, "app", "old");
        assertThat(logins).isEqualTo(1);

        assertThatThrownBy(() -> callAfter(1, "app", "old")).hasMessage("unknown user!");
        upstreamAnswers = false;
        assertThatThrownBy(() -> callAfter(0, "app", "old")).hasMessageContaining("no upstream");
    }

    @Test
    void aChangedPasswordStopsWorkingAsSoonAsNacosHasReloadedItsUsers() {
        passwordStored = Optional.of(now.minusSeconds(60));
        callAfter(0, "app", "old");
        passwordStored = Optional.of(now.plusSeconds(10));
        callAfter(15, "app", "old");

        password = "new";

        assertThatThrownBy(() -> callAfter(1, "app", "old")).hasMessage("unknown user!");
    }

    @Test
    void theRefusalOfAnUnchangedPasswordCountsOnlyWhenItIsRepeated() {
        passwordStored = Optional.of(now.minusSeconds(60));
        callAfter(0, "app", "old");
        password = "none, as Nacos has not loaded its users yet";
        assertThat(callAfter(15, "app", "old")).isEqualTo("app");
        password = "old";
        callAfter(5, "app", "old");
        callAfter(10, "app", "old");
        assertThat(logins).isEqualTo(3);

        password = "new";
        assertThat(callAfter(15, "app", "old")).isEqualTo("app");
        assertThatThrownBy(() -> callAfter(15, "app", "old")).hasMessage("unknown user!");
    }

    @Test
    void aPasswordInUseOutlastsTheUpstreamAndNoOtherDoes() {
        callAfter(0, "app", "old");
        callAfter(0, "ops", "old");
        upstreamAnswers = false;

        // longer than the token of the first login is valid
        for (int beat = 0; beat < 1_000; beat++) {
            assertThat(callAfter(5, "app", "old")).isEqualTo("app");
        }

        assertThatThrownBy(() -> callAfter(0, "app", "wrong")).hasMessageContaining("no upstream");
        assertThatThrownBy(() -> callAfter(0, "appo", "ld")).hasMessageContaining("no upstream");
        assertThatThrownBy(() -> callAfter(0, "ops", "old")).hasMessageContaining("no upstream");
    }

    @Test
    void theCaseOfANameIsIgnoredOnlyWhereNacosIgnoresIt() {
        Credentials typed = new Credentials(Tokens.of("Ops"), "", "");
        Credentials ownRoles = new Credentials(Tokens.of("APP"), "", "");

        assertThat(authenticator(true).requireAdmin(typed)).isEqualTo("Ops");
        assertThatThrownBy(() -> authenticator.requireAdmin(typed))
                .hasMessage("authorization failed!");
        assertThatThrownBy(() -> authenticator(true).requireAdmin(ownRoles))
                .hasMessage("authorization failed!");
    }
}
