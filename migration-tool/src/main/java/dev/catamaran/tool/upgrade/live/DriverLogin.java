package dev.catamaran.tool.upgrade.live;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.companion.AuthSecretSeed;
import dev.catamaran.tool.companion.PrivateFile;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.nacos.Login.Accounts;
import dev.catamaran.tool.upgrade.process.GitIgnore;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The administrator's login of a run: the operator's, or else the one that a job has set up. That
 * one's password is in a private file, and in a pending one until every server takes it.
 */
public final class DriverLogin {

    private final Path file;
    private volatile Credentials credentials;

    private DriverLogin(Path file, Credentials credentials) {
        this.file = file;
        this.credentials = credentials;
    }

    /** For a run that sets up no administrator. */
    public static DriverLogin of(Credentials given) {
        return new DriverLogin(Path.of(SecuritySettings.PASSWORD_FILE), given);
    }

    /** Takes the folder of the jobs, which several clusters may share. */
    public static DriverLogin read(Path jobs, List<String> addresses, Credentials given)
            throws IOException {
        String cluster = Collections.min(addresses).replaceAll("[^\\w.-]", "-");
        DriverLogin login =
                new DriverLogin(
                        jobs.resolve(SecuritySettings.PASSWORD_FILE + "-" + cluster), given);
        if (login.isReplaceable() && login.isPending()) {
            // either password may be in force, and the servers need none yet
            login.credentials = Credentials.NONE;
        } else if (login.isReplaceable() && Files.exists(login.file)) {
            login.credentials =
                    new Credentials(Accounts.STOCK.user(), Files.readString(login.file).strip());
        }
        return login;
    }

    public Credentials credentials() {
        return credentials;
    }

    /** The file from which the credentials come, unless they are the operator's. */
    public Optional<Path> source(Credentials given) {
        return Optional.of(file).filter(any -> !credentials.isNone() && !credentials.equals(given));
    }

    private boolean isReplaceable() {
        return credentials.isNone() || credentials.equals(Accounts.STOCK);
    }

    private Path pending() {
        return file.resolveSibling(file.getFileName() + ".pending");
    }

    boolean isPending() {
        return Files.exists(pending());
    }

    String prepare() throws IOException {
        if (!isPending()) {
            GitIgnore.protect(file.toAbsolutePath().resolveSibling(".").normalize(), List.of());
            PrivateFile.replace(
                    pending(), AuthSecretSeed.random().substring(0, 32).getBytes(UTF_8));
        }
        return Files.readString(pending());
    }

    Path adopt(String password) throws IOException {
        GitIgnore.protect(file.toAbsolutePath().resolveSibling(".").normalize(), List.of());
        PrivateFile.replace(file, (password + "\n").getBytes(UTF_8));
        Files.deleteIfExists(pending());
        if (credentials.isNone() || credentials.user().equals(Accounts.STOCK.user())) {
            credentials = new Credentials(Accounts.STOCK.user(), password);
        }
        return file;
    }
}
