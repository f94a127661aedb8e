package dev.catamaran.tool.upgrade.kubernetes;

import java.util.List;
import java.util.stream.IntStream;

/** The names of the objects that an upgrade adds. The driver's Role lists exactly these. */
record ObjectNames(String statefulSet) {

    /** The Job with its rights, input and claim, and the disruption budget. */
    String upgrade() {
        return statefulSet + "-upgrade";
    }

    /**
     * The Secret with a copy of the saved files, which outlasts a lost claim until the job ends.
     */
    String saved() {
        return statefulSet + "-upgrade-saved";
    }

    /** The ConfigMap that says which server each pod runs, and the Secret with their settings. */
    String servers() {
        return statefulSet + "-upgrade-servers";
    }

    /** The Secret with the variables of Nacos 2.x, which stays. */
    String nacos2() {
        return statefulSet + "-nacos2";
    }

    /** The same outside the staged way, where the old pods may use that of an earlier upgrade. */
    String settingsOf(String targetImage) {
        return "%s-nacos-%08x".formatted(statefulSet, targetImage.hashCode());
    }

    /** The claim that a single server gets if it has none, which stays. */
    String data() {
        return statefulSet + "-server-data";
    }

    String companion() {
        return statefulSet + "-companion";
    }

    String companionPod() {
        return companion() + "-0";
    }

    String trial() {
        return statefulSet + "-upgrade-trial";
    }

    /** The pod that tries the images on a node. */
    String probe() {
        return statefulSet + "-upgrade-probe";
    }

    /** The ended pod that keeps the images on the node of the server with this number. */
    String imageKeeper(int number) {
        return probe() + "-" + number;
    }

    List<String> pods(int replicas) {
        return IntStream.range(0, replicas).mapToObj(n -> statefulSet + "-" + n).toList();
    }
}
