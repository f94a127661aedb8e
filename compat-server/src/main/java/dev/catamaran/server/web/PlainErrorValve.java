package dev.catamaran.server.web;

import java.io.IOException;
import java.io.Writer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ErrorReportValve;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * Answers in plain text what Tomcat refuses before any handler sees it, such as a malformed URL.
 */
public final class PlainErrorValve extends ErrorReportValve {
    /** Tomcat quotes the request target in its message. */
    private static final Pattern TARGET =
            Pattern.compile("request target \\[(.*?) ?]\\. ", Pattern.DOTALL);

    /** Tomcat quotes a byte beyond ASCII as {@code 0xe5}. */
    private static final Pattern UNESCAPED =
            Pattern.compile(
                    "[?&]([\\w.-]{1,64})=[^&]*?([\"<>\\[\\\\\\]^`{|}#]|0x[0189a-f][0-9a-f])");

    private static final String ESCAPE =
            "escape it as UTF-8 with %XX, as curl --data-urlencode does";

    @Override
    protected void report(Request request, Response response, @Nullable Throwable failure) {
        if (response.getStatus() < 400
                || response.getContentWritten() > 0
                || !response.setErrorReported()) {
            return;
        }
        String said = failure == null ? response.getMessage() : failure.getMessage();
        try {
            response.setContentType("text/plain;charset=UTF-8");
            Writer writer = response.getReporter();
            if (writer != null) {
                writer.write(
                        "caused: " + reason(response.getStatus(), said == null ? "" : said) + ";");
                response.finishResponse();
            }
        } catch (IOException | IllegalStateException clientGone) {
            // there is nobody to answer
        }
    }

    /** Tomcat's messages quote the request, which may hold a token, so the quotes are left out. */
    private static String reason(int status, String said) {
        Matcher target = TARGET.matcher(said);
        if (target.find()) {
            Matcher parameter = UNESCAPED.matcher(target.group(1));
            return (parameter.find() ? "Param '" + parameter.group(1) + "'" : "the path")
                    + " has a character that a URL cannot hold: "
                    + ESCAPE;
        }
        if (said.contains("HTTP protocol")) {
            return "the URL has a space, or this is no HTTP/1.1 request: write a space as %20";
        }
        if (said.contains("header is too large")) {
            return "the URL and the headers are too long: send the parameters as a form";
        }
        if (said.contains("Invalid URI")) {
            return "the path cannot be decoded: "
                    + ESCAPE
                    + ", and send names with / or \\ as parameters";
        }
        HttpStatus known = HttpStatus.resolve(status);
        return status < 500 && !said.isEmpty()
                ? said.replaceAll("(?s) ?\\[.*]", "")
                : known == null ? "status " + status : known.getReasonPhrase();
    }
}
