package dev.catamaran.server.time;

import static java.util.Objects.requireNonNull;

/**
 * Every place at which the mirror, the fence and the switch have just sent or saved something, or
 * are about to. Tests end the process at each of them ({@link Clockwork#reach}); to a server they
 * are nothing.
 */
public enum Failpoint {
    MIRROR_ASSIGNED("the mirror has taken an assignment of another epoch, term or direction"),
    TAIL_TAKEN("changed services are taken off the list of those to copy"),
    TAIL_TARGET_REACHED("the target's copy here has come as far as a majority"),
    TAIL_COPIED("their copies are answered, and not yet counted"),
    COPY_SENDING("the next command for the target is about to be sent"),
    COPY_SENT("a load of commands is sent, and nobody waits for it yet"),
    COPY_ANSWERED("the target has answered a command"),
    PASS_BEGUN("a full pass is due"),
    PASS_SOURCE_REACHED("the source's copy here has come as far as a majority"),
    PASS_TARGET_REACHED("so has the target's"),
    PASS_CHANGES_COPIED("what had changed is copied, and the whole is compared next"),
    PASS_PLANNED("what a full pass has to copy and to delete is known"),
    PASS_COPIED("it is copied, and the pass does not count as done yet"),
    PASS_ENDED("the source counts as wholly copied"),
    DRAIN_BEGUN("the mirror has begun to drain behind a fence"),
    DRAIN_SOURCE_REACHED("the source's copy here has come to the sealed position"),
    DRAIN_TARGET_REACHED("the target's copy here has come as far as a majority"),
    DRAIN_CHANGES_COPIED("what had changed last is copied"),
    DRAIN_PLANNED("what both stacks still differ in is known"),
    DRAIN_COPIED("it is copied, and not yet compared"),
    DRAIN_COMPARED("both stacks are equal behind the fence"),
    FENCE_BEGUN("the deciding member is about to have both stacks sealed"),
    FENCE_SEALED("both are sealed"),
    WITNESS_ASKING("a member is about to be asked for its digest of the sealed primary"),
    WITNESS_ANSWERED("it has told it"),
    FENCE_DRAINED("the drain has ended, and nobody knows how"),
    SEAL_ROUND_BEGUN("the members are about to be asked to seal a stack"),
    SEAL_ASKING("the next of them is about to be asked"),
    SEAL_ASKED("it is asked"),
    SEAL_ANSWERED("it has answered"),
    SEAL_COLLECTED("all groups of the stack are sealed"),
    SEAL_RECEIVED("a member is asked to seal what it leads"),
    SEAL_EPOCH_REACHED("it has taken the fence's epoch"),
    SEAL_DONE("it has sealed, and not answered yet"),
    GATE_SHUT("a group's leader takes no write of an older epoch any more"),
    GATE_EMPTY("the writes that were on their way have ended"),
    GATE_CONFIRMED("a majority has confirmed that leader after that"),
    WRITE_PROPOSING("a write may pass the gate and is about to be proposed"),
    WRITE_PROPOSED("it is proposed"),
    WRITE_ENDED("it has ended, and its sender does not know yet"),
    OFFICE_ASKING("a new deciding member is about to ask what was committed before it"),
    OFFICE_CONFIRMED("it knows"),
    MOVE_PROPOSING("a move of the cluster is about to be proposed"),
    MOVE_PROPOSED("it is proposed"),
    MOVE_COMMITTED("it is committed, and what follows from it is not begun"),
    MOVE_WORKED("what follows from it is begun"),
    FENCE_REPORTED("the judge is about to hear how the fence ended"),
    STATE_CONFIRMED("a member has been told what is committed"),
    STATE_SAVING("a member is about to save a move"),
    STATE_SAVED("the move is saved, and the member does not act on it yet"),
    STATE_PUBLISHED("the member acts on it"),
    FILE_OPENED("the temporary file of the state is there, and empty"),
    FILE_WRITTEN("it is written, and not forced to the disk"),
    FILE_FORCED("it is forced to the disk, beside the file of before"),
    FILE_RENAMED("it has replaced the file of before"),
    FILE_KEPT("the folder is forced to the disk");

    private final String when;

    Failpoint(String when) {
        this.when = requireNonNull(when, "when is null");
    }

    /** What has just happened there, or is about to. */
    public String when() {
        return when;
    }
}
