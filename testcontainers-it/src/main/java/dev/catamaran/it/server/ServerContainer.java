package dev.catamaran.it.server;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Frame;
import dev.catamaran.testcontainers.NacosContainer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.testcontainers.containers.startupcheck.StartupCheckStrategy;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;
import org.testcontainers.utility.DockerImageName;

/** One run of a server under Testcontainers. It never pulls, and does not wait for the server. */
final class ServerContainer extends NacosContainer {

    private final Path console;
    private final List<Bind> mounts = new ArrayList<>();
    private final CountDownLatch ended = new CountDownLatch(1);

    ServerContainer(String image, Path console) {
        super(DockerImageName.parse(image).asCompatibleSubstituteFor("nacos/nacos-server"));
        this.console = console;
        withImagePullPolicy(name -> false);
        // told of mounts, Testcontainers would pull an image to check that they work
        withCreateContainerCmdModifier(create -> create.getHostConfig().withBinds(mounts));
        // the input closes when this JVM is gone, however it went; the launcher ends on that
        withCreateContainerCmdModifier(create -> create.withStdinOpen(true).withStdInOnce(true));
        // no member is up before a majority is started; ServerNode.awaitUp waits, and tells why not
        withStartupCheckStrategy(
                new StartupCheckStrategy() {
                    @Override
                    public StartupStatus checkStartupState(DockerClient client, String id) {
                        return StartupStatus.SUCCESSFUL;
                    }
                });
        waitingFor(
                new AbstractWaitStrategy() {
                    @Override
                    protected void waitUntilReady() {}
                });
    }

    /** The harness reaches servers on their bridge network, so no port is mapped. */
    @Override
    protected void configure() {}

    /** Mounts {@code here:there}, or {@code here:there:ro}. */
    void mount(String volume) {
        mounts.add(Bind.parse(volume));
    }

    /** Attaches before the start, so that no output is missed. */
    @Override
    protected void containerIsCreated(String id) {
        try {
            getDockerClient()
                    .attachContainerCmd(id)
                    .withStdIn(new Silence())
                    .withStdOut(true)
                    .withStdErr(true)
                    .withFollowStream(true)
                    .exec(new Output())
                    .awaitStarted(1, TimeUnit.MINUTES);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while attaching to " + id, e);
        }
    }

    boolean hasEnded() {
        return ended.getCount() == 0;
    }

    /** Whether it ends within this time. */
    boolean awaitEnd(Duration limit) {
        try {
            return ended.await(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** An input that stays open and empty as long as the container runs. */
    private final class Silence extends InputStream {
        @Override
        public int read() {
            awaitEnd(Duration.ofMillis(Long.MAX_VALUE));
            return -1;
        }

        @Override
        public int read(byte[] into, int offset, int length) {
            return read();
        }
    }

    private final class Output extends ResultCallback.Adapter<Frame> {
        @Override
        public void onNext(Frame frame) {
            try {
                Files.write(
                        console,
                        frame.getPayload(),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            } catch (IOException e) {
                System.err.println("output is missing from " + console + ": " + e);
            }
        }

        @Override
        public void close() throws IOException {
            ended.countDown();
            super.close();
        }
    }
}
