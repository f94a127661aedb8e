package dev.catamaran.server.web.admin;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Phase;
import dev.catamaran.server.member.MemberDirectory;
import dev.catamaran.server.ops.RaftDesk;
import dev.catamaran.server.transition.TransitionWatch;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The members' views of their raft groups as one. */
@RestController
final class RaftController {

    private final MemberDirectory members;
    private final TransitionWatch watch;

    RaftController(MemberDirectory members, TransitionWatch watch) {
        this.members = requireNonNull(members, "members is null");
        this.watch = requireNonNull(watch, "watch is null");
    }

    @GetMapping("/catamaran/v1/raft")
    ResponseEntity<String> raft() {
        boolean shared = watch.view().upgrade().phase() == Phase.FINALIZED;
        return ResponseEntity.ok()
                .contentType(MediaType.APPLICATION_JSON)
                .body(RaftDesk.json(members.members(), shared).toString());
    }
}
