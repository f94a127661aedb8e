package dev.catamaran.server.web;

import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.write.ReadView;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.tomcat.util.http.InvalidParameterException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;
import tools.jackson.databind.JsonNode;

/** Turns results into HTTP responses, the same way for all controllers. */
@RestControllerAdvice
public final class Responses {

    private static final Logger LOG = LoggerFactory.getLogger(Responses.class);

    /** Seconds after which a refused write is worth another try: elections and fences are short. */
    static final String RETRY_AFTER = "1";

    /** Where Tomcat names the parameter that it could not decode. */
    private static final Pattern UNDECODED = Pattern.compile("\\[([^\\]]*)] with value");

    private static final MediaType TEXT = new MediaType("text", "plain", StandardCharsets.UTF_8);
    private static final MediaType JSON =
            new MediaType("application", "json", StandardCharsets.UTF_8);

    public static ResponseEntity<String> text(int status, String text) {
        return ResponseEntity.status(status).contentType(TEXT).body(text);
    }

    public static ResponseEntity<String> json(JsonNode node) {
        return ResponseEntity.ok().contentType(JSON).body(node.toString());
    }

    public static ResponseEntity<String> json(int status, String json) {
        return ResponseEntity.status(status).contentType(JSON).body(json);
    }

    /** The answer to a write: an unknown outcome is never dressed up as a failure. */
    public static ResponseEntity<String> written(WriteResult result) {
        if (result instanceof WriteResult.Done) {
            return text(200, "ok");
        }
        if (result instanceof WriteResult.NotNow notNow) {
            return ResponseEntity.status(503)
                    .header(HttpHeaders.RETRY_AFTER, RETRY_AFTER)
                    .contentType(TEXT)
                    .body(failure(notNow));
        }
        if (result instanceof WriteResult.Unknown unknown) {
            return text(500, failure(unknown));
        }
        if (result instanceof WriteResult.Rejected rejected) {
            return text(400, "caused: " + rejected.because() + ";");
        }
        throw new AssertionError("no answer for " + result);
    }

    /** What is said of a write that was not done, or perhaps not. */
    public static String failure(WriteResult result) {
        if (result instanceof WriteResult.NotNow notNow) {
            return "not now: " + notNow.because();
        }
        return result instanceof WriteResult.Unknown unknown
                ? "outcome unknown: " + unknown.because()
                : String.valueOf(result);
    }

    @ExceptionHandler
    ResponseEntity<String> notLoaded(ReadView.NotLoaded early, HttpServletRequest request) {
        return Api.of(request).failed(503, "not now: " + early.getMessage());
    }

    @ExceptionHandler
    ResponseEntity<String> refused(BadRequest refusal, HttpServletRequest request) {
        return Api.of(request).refused(refusal);
    }

    @ExceptionHandler
    ResponseEntity<String> undecodable(
            InvalidParameterException failure, HttpServletRequest request) {
        if (failure.getErrorCode() == 413) {
            return Api.of(request)
                    .failed(413, "caused: the form has more than 4 MB; shorten 'metadata';");
        }
        Matcher name = UNDECODED.matcher(String.valueOf(failure.getMessage()));
        return name.find()
                ? refused(
                        BadRequest.illegal(
                                "Param '"
                                        + name.group(1)
                                        + "' cannot be decoded: escape it as UTF-8, and % as %25"),
                        request)
                : Api.of(request)
                        .failed(failure.getErrorCode(), "caused: " + failure.getMessage() + ";");
    }

    @ExceptionHandler
    ResponseEntity<String> mistyped(
            MethodArgumentTypeMismatchException failure, HttpServletRequest request) {
        return refused(
                BadRequest.illegal(
                        "Param '" + failure.getName() + "' cannot be '" + failure.getValue() + "'"),
                request);
    }

    @ExceptionHandler
    @Nullable ResponseEntity<String> failed(Exception failure, HttpServletRequest request) {
        if (failure instanceof org.springframework.web.ErrorResponse known) {
            return Api.of(request)
                    .failed(known.getStatusCode().value(), "caused: " + failure.getMessage() + ";");
        }
        if (failure instanceof org.springframework.http.converter.HttpMessageConversionException) {
            return text(400, "caused: the body cannot be read as what it should be;");
        }
        if (failure instanceof IOException) {
            // the client is gone; there is nobody to answer, and nothing is wrong here
            LOG.debug("client-gone because=\"{}\"", failure.getMessage());
            return null;
        }
        LOG.error("request-failed", failure);
        return Api.of(request).failed(500, "caused: " + failure.getMessage() + ";");
    }
}
