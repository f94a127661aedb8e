package dev.catamaran.it.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** How a server is had and run. It follows from its kind, its address and what Docker can get. */
public enum ServerSource {
    /** The image that was named, for example by {@code -Dserver.image}. */
    GIVEN_IMAGE("given image"),
    /** {@code nacos/nacos-server:vX}, or that tag of another repository. */
    OFFICIAL_IMAGE("official image"),
    /** An image of this machine's Java and the server's jars. */
    LOCAL_IMAGE("locally built image"),
    /** A process in a network namespace of its own. */
    ISOLATED_PROCESS("process in a network namespace"),
    /** A process on loopback. */
    PROCESS("process");

    private final String title;

    ServerSource(String title) {
        this.title = title;
    }

    static ServerSource of(ServerKind kind, String address) {
        if (kind instanceof SuppliedServer && Containers.has(address)) {
            throw new IllegalArgumentException(
                    kind.title()
                            + " runs as a process only; use -D"
                            + ServerMode.PROPERTY
                            + "=process");
        }
        if (kind instanceof ImageServer || Containers.has(address)) {
            return inContainer(kind, Images::isAvailable);
        }
        return Namespaces.HERE.has(address) ? ISOLATED_PROCESS : PROCESS;
    }

    static ServerSource inContainer(ServerKind kind, Predicate<String> isAvailable) {
        if (kind instanceof ImageServer) {
            return GIVEN_IMAGE;
        }
        return kind instanceof NacosServer real
                        && real.isAsReleased()
                        && isAvailable.test(Images.official(real))
                ? OFFICIAL_IMAGE
                : LOCAL_IMAGE;
    }

    /** As a report calls it; an image from another repository is not passed off as official. */
    String title(ServerKind kind) {
        if (this != OFFICIAL_IMAGE) {
            return title;
        }
        String image = Images.official((NacosServer) kind);
        return (image.startsWith(Images.OFFICIAL + ":") ? title : "image") + " " + image;
    }

    boolean hasOfficialLayout() {
        return this == GIVEN_IMAGE || this == OFFICIAL_IMAGE;
    }

    RunningServer start(ServerKind kind, Seat seat, Map<String, String> environment, Path console)
            throws IOException {
        Files.createDirectories(console.getParent());
        if (this == LOCAL_IMAGE
                && kind instanceof NacosServer real
                && !Images.official(real).startsWith(Images.OFFICIAL + ":")) {
            System.err.printf(
                    "NOT YOUR IMAGE: published jars play %s, since %s %s%n",
                    real.title(),
                    Images.official(real),
                    real.isAsReleased() ? "is not there" : "cannot be set up as this suite needs");
        }
        ServerKind started =
                this == OFFICIAL_IMAGE ? ImageServer.playing((NacosServer) kind, seat) : kind;
        started.prepare(seat);
        List<String> command = started.command(seat);
        return switch (this) {
            case GIVEN_IMAGE, OFFICIAL_IMAGE ->
                    Containers.here().start((ImageServer) started, seat, console);
            case LOCAL_IMAGE -> Containers.here().start(kind, command, environment, seat, console);
            case ISOLATED_PROCESS ->
                    ServerProcess.start(
                            Commands.inNetworkOf(Namespaces.HERE.renew(seat.address()), command),
                            environment,
                            seat.home(),
                            console);
            case PROCESS -> ServerProcess.start(command, environment, seat.home(), console);
        };
    }
}
