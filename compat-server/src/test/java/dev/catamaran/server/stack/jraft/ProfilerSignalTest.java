package dev.catamaran.server.stack.jraft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ProfilerSignalTest {

    /** In a JVM of its own, because another test may have loaded JRaft into this one. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void theJvmHasItsSignalBackAfterJRaftCame() throws Exception {
        Process jvm =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                PrintHandler.class.getName())
                        .redirectErrorStream(true)
                        .start();

        String printed = new String(jvm.getInputStream().readAllBytes(), UTF_8);

        assertThat(printed).containsPattern("handler=\\S*NativeHandler");
    }

    /** Prints the signal's handler, which setting another one returns. */
    static final class PrintHandler {
        public static void main(String[] args) throws Exception {
            ProfilerSignal.keep();
            Class<?> signals = Class.forName("sun.misc.Signal");
            Class<?> handlers = Class.forName("sun.misc.SignalHandler");
            Object signal = signals.getConstructor(String.class).newInstance("USR2");
            Object none = handlers.getField("SIG_IGN").get(null);

            Object held = signals.getMethod("handle", signals, handlers).invoke(null, signal, none);

            System.out.println("handler=" + held);
        }
    }
}
