package dev.catamaran.server.web.cluster;

import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.naming.Params;
import dev.catamaran.server.web.Responses;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Changes what this member logs, until its next start. The names are those of real servers; a name
 * of which nothing is logged here is refused, and not answered with {@code ok}.
 */
@RestController
final class LogController {

    private static final Logger LOG = LoggerFactory.getLogger(LogController.class);
    private static final String OURS = "dev.catamaran.server";

    /** What writes here what real servers write into the log of that name. */
    private static final Map<String, String> NAMES =
            new TreeMap<>(
                    Map.of(
                            "naming-main",
                            OURS,
                            "naming-raft",
                            OURS + ".stack",
                            "naming-push",
                            OURS + ".client",
                            "naming-distro",
                            OURS + ".lease",
                            "naming-rt",
                            OURS + ".health"));

    @PutMapping({"/nacos/v1/ns/operator/log", "/nacos/v1/ns/ops/log"})
    ResponseEntity<String> level(HttpServletRequest request) {
        Params params = new Params(request);
        String name = params.required("logName");
        String written = NAMES.get(name);
        if (written == null) {
            throw BadRequest.illegal(
                    "Param 'logName': no log '"
                            + name
                            + "' is written here, but "
                            + NAMES.keySet());
        }
        String text = params.required("logLevel");
        LogLevel level =
                Arrays.stream(LogLevel.values())
                        .filter(known -> known.name().equals(text.toUpperCase(Locale.ROOT)))
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        BadRequest.illegal(
                                                "Param 'logLevel': level '"
                                                        + text
                                                        + "' is none of "
                                                        + Arrays.toString(LogLevel.values())));
        LoggingSystem.get(getClass().getClassLoader()).setLogLevel(written, level);
        LOG.info("log-level of={} is={}", written, level);
        return Responses.text(200, "ok");
    }
}
