package dev.catamaran.it.calls;

import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.upgrade.port.Ticker;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Sends sequences to servers. Nacos shows a write up to a second late, so many sequences advance
 * together and share that wait.
 */
public final class Runner {
    /** Small enough that a sequence ends before Nacos cleans up empty services and old edits. */
    private static final int BATCH = 1500;

    private static final int THREADS = 12;

    /** A sequence at one server. */
    record Run(String server, Sequence sequence) {}

    private record Progress(Run run, int id, List<Answer> answers) {}

    private final Map<String, Server> servers;
    private final Duration settle;

    /** Numbers the namespaces and addresses. A random start keeps two searches apart. */
    private int nextId = ThreadLocalRandom.current().nextInt(1 << 16, 1 << 23);

    private long sent;

    public Runner(Map<String, Server> servers, Duration settle) {
        this.servers = servers;
        this.settle = settle;
    }

    public long callsSent() {
        return sent;
    }

    /** The answers of each run. They end early where a server lacks an operation. */
    Map<Run, List<Answer>> run(Collection<Run> runs) throws IOException, InterruptedException {
        List<Progress> all =
                runs.stream()
                        .distinct()
                        .map(run -> new Progress(run, nextId++, new ArrayList<>()))
                        .toList();
        for (int first = 0; first < all.size(); first += BATCH) {
            List<Progress> open = all.subList(first, Math.min(all.size(), first + BATCH));
            while (!open.isEmpty()) {
                sent += Parallel.map(open, THREADS, this::advance).size();
                open = open.stream().filter(one -> !hasEnded(one)).toList();
                if (!open.isEmpty()) {
                    // there is no condition to await, since the next answer is what is measured
                    Ticker.SYSTEM.pause(settle);
                }
            }
        }
        Map<Run, List<Answer>> answers = new HashMap<>();
        all.forEach(one -> answers.put(one.run, one.answers));
        return answers;
    }

    private static boolean hasEnded(Progress one) {
        return one.answers.size() == one.run.sequence.calls().size()
                || one.answers.contains(Answer.NO_ROUTE);
    }

    private boolean advance(Progress one) throws IOException {
        Call call = one.run.sequence.calls().get(one.answers.size());
        String namespace = "ns" + one.id;
        String ip = "127.%d.%d.%d".formatted(one.id >> 16, one.id >> 8 & 255, one.id & 255);
        Map<String, String> parameters = call.parameters();
        parameters.replaceAll((name, value) -> value.replace("$NS", namespace).replace("$IP", ip));
        try {
            Server.Reply reply = servers.get(one.run.server).send(call.operation(), parameters);
            String body = reply.body().replace(namespace, "$NS").replace(ip, "$IP");
            return one.answers.add(
                    Answer.of(call.operation(), reply.status(), reply.contentType(), body));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } catch (IOException e) {
            throw new IOException(one.run + " failed at " + call, e);
        }
    }
}
