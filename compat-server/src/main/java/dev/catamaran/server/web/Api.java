package dev.catamaran.server.web;

import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.naming.ErrorCode;
import dev.catamaran.server.naming.Forms;
import dev.catamaran.server.naming.Generation;
import dev.catamaran.server.stack.WriteResult;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;

/**
 * The two versions of the naming API. They take much the same parameters, and differ in answers.
 */
public enum Api {
    V1,
    V2;

    public static Api of(HttpServletRequest request) {
        return String.valueOf(request.getRequestURI()).startsWith("/nacos/v2/ns/") ? V2 : V1;
    }

    /** Whose rules a call follows: the v2 API exists only in Nacos 2.x. */
    public Generation rules(Generation current) {
        return this == V2 ? Generation.V2 : current;
    }

    /** A successful answer with a record, a collection or a JSON tree. */
    public ResponseEntity<String> data(Object value) {
        String json = Forms.JSON.writeValueAsString(value);
        return this == V1 ? Responses.json(200, json) : Envelope.v2(json);
    }

    public ResponseEntity<String> written(WriteResult result) {
        if (this == V1) {
            return Responses.written(result);
        }
        if (result instanceof WriteResult.Done) {
            return data("ok");
        }
        return result instanceof WriteResult.Rejected
                ? refused(BadRequest.illegal(result.because()))
                : failed(
                        result instanceof WriteResult.NotNow ? 503 : 500,
                        Responses.failure(result));
    }

    public ResponseEntity<String> refused(BadRequest refusal) {
        return error(
                refusal.status(), refusal.code(), this == V1 ? refusal.text() : refusal.reason());
    }

    /** A failure that is not the caller's. */
    ResponseEntity<String> failed(int status, String text) {
        return error(status, ErrorCode.SERVER_ERROR, text);
    }

    private ResponseEntity<String> error(int status, ErrorCode code, String text) {
        ResponseEntity<String> answer =
                this == V1
                        ? Responses.text(status, text)
                        : Envelope.v2Failed(status, code.number(), code.summary(), text);
        return status == 503
                ? ResponseEntity.status(status)
                        .headers(answer.getHeaders())
                        .header(HttpHeaders.RETRY_AFTER, Responses.RETRY_AFTER)
                        .body(answer.getBody())
                : answer;
    }
}
