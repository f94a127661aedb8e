package dev.catamaran.it.report;

import dev.catamaran.it.server.KeptLogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;
import org.opentest4j.TestAbortedException;

/**
 * Saves the logs of all servers of a failed test below {@code target/failed}. It also makes the
 * temporary folders of tests, because Catamaran members have their homes there. Registered in
 * {@code junit-platform.properties}.
 */
public final class LogsOfFailedTests
        implements AfterEachCallback, AfterAllCallback, TempDirFactory {

    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context)
            throws IOException {
        Path folder = Files.createTempDirectory("junit-");
        KeptLogs.watch(folder);
        return folder;
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        saveIfFailed(context);
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        saveIfFailed(context);
    }

    private static void saveIfFailed(ExtensionContext context) throws IOException {
        if (context.getExecutionException()
                .filter(thrown -> !(thrown instanceof TestAbortedException))
                .isPresent()) {
            String name =
                    "%s-%s-%08x"
                            .formatted(
                                    context.getRequiredTestClass().getSimpleName(),
                                    context.getTestMethod().map(m -> m.getName()).orElse("all"),
                                    context.getUniqueId().hashCode());
            Path target = Path.of("target", "failed", name).toAbsolutePath();
            if (KeptLogs.saveTo(target)) {
                System.err.println("LOGS of all servers, and leaders.txt: " + target);
            }
        }
        KeptLogs.discard();
    }
}
