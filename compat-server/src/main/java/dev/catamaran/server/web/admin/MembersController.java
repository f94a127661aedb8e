package dev.catamaran.server.web.admin;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.ops.Callers;
import dev.catamaran.server.ops.Leadership;
import dev.catamaran.server.ops.OpsAnswer;
import dev.catamaran.server.ops.Reasons;
import dev.catamaran.server.ops.ScaleDesk;
import dev.catamaran.server.ops.ScaleJson;
import dev.catamaran.server.ops.SeatDesk;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Members come and go. */
@RestController
@RequestMapping("/catamaran/v1")
final class MembersController {

    private static final int MAX_ORDER_BYTES = 16_384;

    private final ScaleDesk desk;
    private final SeatDesk seat;

    MembersController(ScaleDesk desk, SeatDesk seat) {
        this.desk = requireNonNull(desk, "desk is null");
        this.seat = requireNonNull(seat, "seat is null");
    }

    @GetMapping("/" + ScaleDesk.PATH)
    CompletableFuture<ResponseEntity<String>> look() {
        return desk.look().thenApply(MembersController::json);
    }

    @PostMapping("/" + ScaleDesk.PATH)
    CompletableFuture<ResponseEntity<String>> order(HttpServletRequest request) throws IOException {
        return desk.order(body(request), Callers.of(request)).thenApply(MembersController::json);
    }

    @PostMapping("/internal/" + ScaleDesk.PATH)
    CompletableFuture<ResponseEntity<String>> orderHere(HttpServletRequest request)
            throws IOException {
        return desk.orderHere(body(request), Callers.told(request))
                .thenApply(MembersController::json);
    }

    @GetMapping("/internal/seat")
    ResponseEntity<String> seat() {
        return json(new OpsAnswer(OpsAnswer.OK, ScaleJson.seat(seat.seat()).toString()));
    }

    /** Another member has checked the order; this one does its part. */
    @PostMapping("/internal/seat")
    ResponseEntity<String> write(HttpServletRequest request) throws IOException {
        ScaleJson.Wanted wanted;
        try {
            wanted = ScaleJson.read(body(request));
        } catch (IllegalArgumentException illegal) {
            return json(Leadership.illegal(illegal));
        }
        Optional<String> trouble = seat.edit(wanted.member(), wanted.comes());
        return json(
                trouble.map(
                                why ->
                                        new OpsAnswer(
                                                OpsAnswer.REFUSED,
                                                Reasons.one(
                                                                "list-elsewhere",
                                                                why,
                                                                "change it there yourself")
                                                        .toString()))
                        .orElse(new OpsAnswer(OpsAnswer.OK, "{\"code\":200}")));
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
