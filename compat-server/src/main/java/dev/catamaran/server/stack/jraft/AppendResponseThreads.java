package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alipay.sofa.jraft.util.concurrent.DefaultFixedThreadsExecutorGroupFactory;
import com.alipay.sofa.jraft.util.concurrent.FixedThreadsExecutorGroup;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The threads that deliver followers' responses to the leader of one group. JRaft shares sixteen
 * threads among all groups of a process and pins each follower to one, so a blocked thread would
 * cut off followers of unrelated groups.
 */
final class AppendResponseThreads implements AutoCloseable {

    /** Followers of a large cluster; a thread lives only while it has answers. */
    private static final int FOLLOWERS = 8;

    private static final int MAX_WAITING = 32_768;
    private static final int IDLE_SECONDS = 30;

    private final List<ExecutorService> threads;

    AppendResponseThreads(String group) {
        requireNonNull(group, "group is null");
        this.threads = Stream.generate(() -> one(group)).limit(FOLLOWERS).toList();
    }

    private static ExecutorService one(String group) {
        ThreadPoolExecutor one =
                new ThreadPoolExecutor(
                        1,
                        1,
                        IDLE_SECONDS,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(MAX_WAITING),
                        task -> {
                            Thread thread = new Thread(task, "catamaran-answers-" + group);
                            thread.setDaemon(true);
                            return thread;
                        },
                        // no answer may be lost while the group runs; after its end all may
                        new ThreadPoolExecutor.CallerRunsPolicy());
        one.allowCoreThreadTimeOut(true);
        return one;
    }

    FixedThreadsExecutorGroup group() {
        return DefaultFixedThreadsExecutorGroupFactory.INSTANCE.newExecutorGroup(
                threads.toArray(ExecutorService[]::new));
    }

    @Override
    public void close() {
        threads.forEach(ExecutorService::shutdown);
    }
}
