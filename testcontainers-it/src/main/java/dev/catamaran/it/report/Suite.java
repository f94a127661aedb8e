package dev.catamaran.it.report;

import java.util.Locale;

/** What can be claimed of servers, each in one sentence; tests belong to one of them. */
public enum Suite {
    JOINS_A_REAL_CLUSTER(
            "Members of ours join running real servers, follow, lead, see all up, and leave again;"
                    + " every copy has every acknowledged change."),
    STAGED_ROLL(
            "A cluster of real servers becomes one of ours and then one of later real servers, one"
                    + " member at a time, while clients write."),
    EMERGENCY_DOWNGRADE(
            "From the 2.x groups back to the raft of 1.x under load, and real servers of the old"
                    + " version take over on the homes and have everything."),
    ACCIDENTAL_DOWNGRADE_NEVER(
            "No order of stops, restarts and deaths makes a cluster fall back by itself."),
    REBUILD_AFTER_ADDRESS_CHANGE(
            "Homes whose servers all got new addresses serve every record again."),
    HANDOVER("Real servers take the seats of ours, and ours take theirs, one at a time."),
    REAL_CLIENTS("Published clients stay connected and find each other in every phase."),
    SCALE_OUT_IN("Members come and go, in the right order and in wrong ones; nothing is lost."),
    SWITCH_OF_14("Ours goes along when real 1.4 servers leave the raft of 1.x."),
    BASELINES("What made real servers lose acknowledged writes, played on them and on ours."),
    FAULTS("Members are killed, halted, cut off, wiped, or without room; nothing is lost."),
    PLANTED_FAULTS("Members that are broken on purpose turn a suite red."),
    RESCUE_AFTER_DIRECT_JUMP(
            "Records that a direct jump from 1.x to 2.2 or later hid are carried into real"
                    + " servers."),
    TOOLS("What the command line says of live servers is so, and the whole upgrade rehearsed."),
    SERVERS_UNDER_TEST("The harness itself: real servers start, keep what they hold, and end."),
    YOUR_SERVERS("Servers that somebody else has built keep what they promise to clients."),
    FIGURES("How fast, beside real servers on the same machine."),
    WHOLE_UPGRADE(
            "Applications keep finding each other while a Nacos 1.x cluster becomes a Catamaran"
                    + " cluster and then a Nacos 2.x cluster."),
    RELEASED_INTERFACE(
            "This build opens the files of the released build, runs beside it, and keeps its whole"
                    + " interface.");

    private final String sentence;

    Suite(String sentence) {
        this.sentence = sentence;
    }

    /** As reports and the README call it, for example {@code staged-roll}. */
    public String title() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String sentence() {
        return sentence;
    }
}
