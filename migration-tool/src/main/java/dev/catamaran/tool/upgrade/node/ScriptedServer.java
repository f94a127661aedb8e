package dev.catamaran.tool.upgrade.node;

import dev.catamaran.tool.companion.Nacos3Settings;
import dev.catamaran.tool.companion.TrialHeapFlags;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A Nacos server that its own {@code startup.sh} started, and that cannot outlive this process. */
record ScriptedServer(Process supervisor) implements AutoCloseable {

    /**
     * Runs {@code startup.sh}, which leaves the server in the background, as a process group, and
     * kills that group when standard input ends. That also happens if this JVM is killed, so the
     * script itself deletes the copy's secrets and cached configs. Nacos's {@code shutdown.sh} is
     * no alternative: it finds servers by name, and would stop the real one.
     *
     * <p>The later JVM flags win. The small young generation keeps the server from taking memory
     * that the node's running server needs.
     */
    private static final String SUPERVISOR =
            """
            set -a
            given_options=$JAVA_OPT
            [ ! -f conf/catamaran.env ] || . conf/catamaran.env
            JAVA_OPT="$JAVA_OPT $given_options -XX:TieredStopAtLevel=1 $*"
            CUSTOM_NACOS_MEMORY="$CUSTOM_NACOS_MEMORY $TRIAL_HEAP"
            [ -z "$_JAVA_OPTIONS" ] || _JAVA_OPTIONS="$_JAVA_OPTIONS $TRIAL_HEAP"
            set +a -m
            bash bin/startup.sh -m "$TRIAL_MODE" </dev/null &
            group=$!
            set +m
            alive() {
              kill -0 -- -$group 2>/dev/null || return 1
              # where nothing reaps orphans, an ended server stays as a zombie
              [ -e /proc/self/stat ] || return 0
              # a search misses the server if startup.sh forks it and ends meanwhile
              for _ in 1 2 3; do
                grep -qs ") [^Z] [0-9]* $group " /proc/[0-9]*/stat && return 0
              done
              return 1
            }
            stop() {
              kill -KILL -- -$group 2>/dev/null
              for _ in {1..50}; do alive || break; sleep 0.1; done
              rm -rf ./conf ./data
            }
            trap stop EXIT
            while alive; do read -r -t 1; [ $? -gt 128 ] || exit; done
            wait $group
            """;

    /** Any other variable could override a setting, and the real server will not have it. */
    private static final List<String> INHERITED =
            List.of("PATH", "HOME", "LANG", "LC_ALL", "LC_CTYPE", "TZ");

    static ScriptedServer start(ScratchCopy copy, Path javaHome, Map<String, String> environment)
            throws IOException {
        String portKey = copy.isNacos3() ? Nacos3Settings.PORT : "server.port";
        ProcessBuilder builder =
                new ProcessBuilder(
                                "bash",
                                "-c",
                                SUPERVISOR,
                                "nacos2-trial",
                                "-Dnacos.server.ip=" + copy.host(),
                                "-Dserver.address=" + copy.host(),
                                "-D" + portKey + "=" + copy.port(),
                                "-Dnacos.core.member.lookup.type=file",
                                "-Dnacos.logs.path=" + copy.logs())
                        .directory(copy.folder().toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(copy.logs().resolve(StartupLog.SCRIPT_OUTPUT).toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        builder.environment().keySet().retainAll(INHERITED);
        builder.environment().putAll(copy.inherited());
        builder.environment().put("JAVA_HOME", javaHome.toAbsolutePath().toString());
        builder.environment().put("TRIAL_MODE", copy.isStandalone() ? "standalone" : "cluster");
        builder.environment().put("TRIAL_HEAP", TrialHeapFlags.flags(copy.heapMb()));
        return new ScriptedServer(builder.start());
    }

    boolean isAlive() {
        return supervisor.isAlive();
    }

    /** Of {@code startup.sh}, once nothing is alive. No process can learn that of the server. */
    int exitCode() {
        return supervisor.exitValue();
    }

    @Override
    public void close() throws IOException {
        supervisor.getOutputStream().close();
        supervisor.onExit().join();
    }
}
