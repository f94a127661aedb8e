package dev.catamaran.it.server;

import static java.util.Objects.requireNonNull;

import com.github.dockerjava.api.exception.DockerException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A server in a container, which is removed when the server is stopped or killed. */
final class ContainerServer implements RunningServer {

    private static final Duration KILL_LIMIT = Duration.ofSeconds(10);

    private final ServerContainer container;
    private final String id;
    private final Runnable afterEnd;

    ContainerServer(ServerContainer started, Runnable afterEnd) {
        this.container = started;
        this.id = started.getContainerId();
        this.afterEnd = afterEnd;
    }

    @Override
    public boolean isAlive() {
        return !container.hasEnded();
    }

    @Override
    public long pid() {
        long pid = requireNonNull(container.getCurrentContainerInfo().getState().getPidLong());
        try {
            // where the tests run in a container themselves, the number may be somebody else's
            if (Files.readString(Path.of("/proc/" + pid + "/cgroup")).contains(id)) {
                return pid;
            }
        } catch (IOException unseen) {
            // told below
        }
        if (!container.isRunning()) {
            throw new IllegalStateException("container " + id + " has ended");
        }
        throw FaultUnsupported.announce("process id", "the engine's processes are not visible");
    }

    @Override
    public boolean stop(Duration limit) {
        try {
            container.getDockerClient().killContainerCmd(id).withSignal("TERM").exec();
        } catch (DockerException e) {
            // it may have ended by itself in this moment
        }
        boolean ended = container.awaitEnd(limit);
        if (ended) {
            kill();
        }
        return ended;
    }

    @Override
    public synchronized void kill() {
        if (container.getContainerId() != null) {
            // to Testcontainers, stopping is SIGKILL and removal
            container.stop();
            container.awaitEnd(KILL_LIMIT);
            afterEnd.run();
        }
    }

    @Override
    public void pause() {
        container.getDockerClient().pauseContainerCmd(id).exec();
    }

    @Override
    public void resume() {
        container.getDockerClient().unpauseContainerCmd(id).exec();
    }

    void copy(Path file, String target) throws IOException {
        Commands.docker("cp", file.toString(), id + ":" + target);
    }
}
