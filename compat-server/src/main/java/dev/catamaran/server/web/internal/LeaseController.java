package dev.catamaran.server.web.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.server.lease.HttpLeaseTransport;
import dev.catamaran.server.lease.LeaseReplicator;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.distro.HttpDistroExporter;
import dev.catamaran.server.lease.distro.HttpDistroImporter;
import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.naming.Params;
import dev.catamaran.server.web.Responses;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.core.JacksonException;

/** The routes on which servers exchange ephemeral instances. The member filter guards them. */
@RestController
final class LeaseController {
    private static final String DISTRO = HttpDistroImporter.PATH;

    private final LeaseService leases;
    private final LeaseReplicator replicator;
    private final HttpDistroImporter importer;
    private final HttpDistroExporter exporter;

    LeaseController(
            LeaseService leases,
            LeaseReplicator replicator,
            HttpDistroImporter importer,
            HttpDistroExporter exporter) {
        this.leases = leases;
        this.replicator = replicator;
        this.importer = importer;
        this.exporter = exporter;
    }

    @PostMapping(HttpLeaseTransport.PATH)
    ResponseEntity<byte[]> batch(HttpServletRequest request) throws IOException {
        try {
            return json(HttpLeaseTransport.answer(body(request), replicator::receive));
        } catch (JacksonException malformed) {
            throw BadRequest.illegal(
                    "the body is no lease batch: "
                            + malformed.getOriginalMessage()
                            + " at "
                            + malformed.getPathReference());
        }
    }

    @PutMapping(DISTRO + "/datum")
    ResponseEntity<String> receive(HttpServletRequest request) throws IOException {
        byte[] body = body(request);
        if (new String(body, 0, Math.min(body.length, 64), UTF_8).isBlank()
                || importer.receive(body) == 0) {
            throw BadRequest.illegal("receive empty entity!");
        }
        return Responses.text(200, "ok");
    }

    @PutMapping(DISTRO + "/checksum")
    ResponseEntity<String> verify(HttpServletRequest request) throws IOException {
        byte[] body = body(request);
        String source = new Params(request).required("source");
        // what the table lacks while it loads says nothing; the server repeats this in seconds
        if (leases.status() != LeaseService.Status.LOADING) {
            importer.verify(source, body);
        }
        return Responses.text(200, "ok");
    }

    @GetMapping(DISTRO + "/datum")
    ResponseEntity<byte[]> some(HttpServletRequest request) throws IOException {
        requireLoaded();
        return json(exporter.some(body(request)));
    }

    @GetMapping(DISTRO + "/datums")
    ResponseEntity<byte[]> all() {
        requireLoaded();
        return json(exporter.all());
    }

    /** A starting Nacos server takes the first answer for the whole truth. */
    private void requireLoaded() {
        if (!leases.isLoaded()) {
            throw BadRequest.notNow("this member has not loaded its ephemeral instances yet");
        }
    }

    @ExceptionHandler
    ResponseEntity<String> malformed(DecodeException refusal) {
        return Responses.text(400, "caused: " + refusal.getMessage() + ";");
    }

    private static byte[] body(HttpServletRequest request) throws IOException {
        return request.getInputStream().readAllBytes();
    }

    private static ResponseEntity<byte[]> json(byte[] body) {
        return ResponseEntity.ok()
                .contentType(new MediaType(MediaType.APPLICATION_JSON, UTF_8))
                .body(body);
    }
}
