package dev.catamaran.server.web.admin;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.ops.Callers;
import dev.catamaran.server.ops.OpsAnswer;
import dev.catamaran.server.ops.ResyncDesk;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Orders to copy a record, a service or a namespace again. */
@RestController
@RequestMapping("/catamaran/v1")
final class ResyncController {

    private static final int MAX_ORDER_BYTES = 16_384;

    private final ResyncDesk desk;

    ResyncController(ResyncDesk desk) {
        this.desk = requireNonNull(desk, "desk is null");
    }

    @PostMapping("/" + ResyncDesk.PATH)
    CompletableFuture<ResponseEntity<String>> order(HttpServletRequest request) throws IOException {
        return desk.order(body(request), Callers.of(request)).thenApply(ResyncController::json);
    }

    @PostMapping("/internal/" + ResyncDesk.PATH)
    CompletableFuture<ResponseEntity<String>> orderHere(HttpServletRequest request)
            throws IOException {
        return desk.orderHere(body(request), Callers.told(request))
                .thenApply(ResyncController::json);
    }

    private static byte[] body(HttpServletRequest request) throws IOException {
        return request.getInputStream().readNBytes(MAX_ORDER_BYTES);
    }

    private static ResponseEntity<String> json(OpsAnswer answer) {
        return ResponseEntity.status(answer.status())
                .contentType(MediaType.APPLICATION_JSON)
                .body(answer.json());
    }
}
