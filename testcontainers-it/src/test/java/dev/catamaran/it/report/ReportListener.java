package dev.catamaran.it.report;

import dev.catamaran.it.upgrade.Scenario;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Puts every test that belongs to a suite into the report, as soon as it has ended. */
public final class ReportListener implements TestExecutionListener {

    private static final int REASON_CHARS = 8_000;
    private static final Pattern CALL = Pattern.compile("(\\w+)\\(.*");

    private final Map<String, Long> begunNs = new ConcurrentHashMap<>();
    private volatile boolean hasReported;

    @Override
    public void executionStarted(TestIdentifier test) {
        begunNs.put(test.getUniqueId(), System.nanoTime());
        if (test.isTest()) {
            // what another one left behind
            Witness.take();
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        boolean passed = result.getStatus() == TestExecutionResult.Status.SUCCESSFUL;
        Long begun = begunNs.remove(test.getUniqueId());
        if (!test.isTest() && passed) {
            return;
        }
        long seconds = begun == null ? 0 : (System.nanoTime() - begun) / 1_000_000_000L;
        String because = result.getThrowable().map(ReportListener::text).orElse("");
        report(
                test,
                switch (result.getStatus()) {
                    case SUCCESSFUL -> Trial.Result.PASSED;
                    case ABORTED -> Trial.Result.NOT_RUN;
                    case FAILED -> Trial.Result.FAILED;
                },
                seconds,
                because);
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        if (!PassedBefore.isToBeKept(id(test))) {
            Optional<Trial> earlier = Build.pages().find(id(test) + Build.options());
            report(test, Trial.Result.NOT_RUN, 0, skipReason(reason, earlier));
        }
    }

    /** The time limit must not hide what an earlier attempt lacked. */
    static String skipReason(String reason, Optional<Trial> earlier) {
        return reason.equals(TimeLimit.REASON)
                ? earlier.map(Trial::because).orElse(reason)
                : reason;
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        if (hasReported) {
            // with several forks, each class is a test plan of its own
            hasReported = false;
            try {
                System.out.println("COMPATIBILITY: " + Build.pages().summary());
            } catch (IOException e) {
                System.err.println("no report: " + e.getMessage());
            }
        }
    }

    private void report(TestIdentifier test, Trial.Result result, long seconds, String because) {
        Optional<Suite> suite =
                test.getSource()
                        .flatMap(source -> annotation(source, InSuite.class))
                        .map(InSuite::value);
        if (suite.isEmpty()) {
            return;
        }
        hasReported = true;
        test.getSource()
                .flatMap(source -> annotation(source, Upgrades.class))
                .ifPresent(ReportListener::recordUpgrades);
        Scenario.named(test.getDisplayName())
                .ifPresent(
                        row ->
                                row.upgrades()
                                        .forEach(
                                                upgrade ->
                                                        Witness.way(row.platform().way(upgrade))));
        String id = id(test) + Build.options();
        Trial trial =
                new Trial(
                        id,
                        suite.get(),
                        name(test) + Build.options(),
                        result,
                        seconds,
                        result == Trial.Result.PASSED
                                ? earlierFailure(id)
                                : withoutFolders(because),
                        Witness.take(),
                        Build.pages().build(),
                        Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        try {
            Build.pages().add(trial);
        } catch (IOException e) {
            // the test has its result without a page
            System.err.println("not in the report: " + trial.test() + ": " + e.getMessage());
        }
    }

    private static String id(TestIdentifier test) {
        return PassedBefore.id(test.getUniqueId(), test.getDisplayName());
    }

    private static void recordUpgrades(Upgrades upgrades) {
        for (String upgrade : upgrades.value()) {
            Witness.way(upgrades.on().way(upgrade));
        }
    }

    /** A report is published; where things lay on the machine that made it is not. */
    static String withoutFolders(String text) {
        String left = without(text, "catamaran.it.cache", "target/real-servers");
        left = without(left, "catamaran.root", ".");
        left = without(left, "java.io.tmpdir", "$TMPDIR");
        return without(left, "user.home", "~");
    }

    private static String without(String text, String property, String name) {
        String folder = System.getProperty(property, "");
        return folder.isEmpty()
                ? text
                : text.replaceAll(
                        "(?<![\\w.])" + Pattern.quote(Path.of(folder) + "/"),
                        Matcher.quoteReplacement(name + "/"));
    }

    /** A resumed run repeats what failed, and a pass must not hide that it took two attempts. */
    private static String earlierFailure(String id) {
        return Build.pages()
                .find(id)
                .filter(earlier -> earlier.result() != Trial.Result.NOT_RUN)
                .map(Trial::because)
                .orElse("");
    }

    private static <A extends Annotation> Optional<A> annotation(TestSource source, Class<A> type) {
        if (source instanceof MethodSource method) {
            return AnnotationSupport.findAnnotation(method.getJavaMethod(), type)
                    .or(() -> AnnotationSupport.findAnnotation(method.getJavaClass(), type));
        }
        return source instanceof ClassSource whole
                ? AnnotationSupport.findAnnotation(whole.getJavaClass(), type)
                : Optional.empty();
    }

    /** For example {@code HandoverIT#realServersTakeOver [2] "2.4.3"}. */
    private static String name(TestIdentifier test) {
        String shown = test.getDisplayName();
        if (test.getSource().orElse(null) instanceof MethodSource method) {
            Matcher plain = CALL.matcher(shown);
            boolean isPlain = plain.matches() && plain.group(1).equals(method.getMethodName());
            return method.getJavaClass().getSimpleName()
                    + "#"
                    + method.getMethodName()
                    + (isPlain ? "" : " " + shown);
        }
        return shown;
    }

    private static String text(Throwable thrown) {
        String whole = thrown.getMessage() == null ? thrown.toString() : thrown.getMessage();
        return whole.substring(0, Math.min(whole.length(), REASON_CHARS)).strip();
    }
}
