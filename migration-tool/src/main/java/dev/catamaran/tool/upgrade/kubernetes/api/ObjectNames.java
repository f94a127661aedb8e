package dev.catamaran.tool.upgrade.kubernetes.api;

import java.util.List;
import java.util.stream.IntStream;

/** The names of the objects that an upgrade adds. The driver's Role lists exactly these. */
public record ObjectNames(String statefulSet) {

    /** The Job with its rights, input and claim, and the disruption budget. */
    public String upgrade() {
        return statefulSet + "-upgrade";
    }

    /**
     * The Secret with a copy of the saved files, which outlasts a lost claim until the job ends.
     */
    public String saved() {
        return statefulSet + "-upgrade-saved";
    }

    /** The ConfigMap that says which server each pod runs, and the Secret with their settings. */
    public String servers() {
        return statefulSet + "-upgrade-servers";
    }

    /** The Secret with the variables of Nacos 2.x, which stays. */
    public String nacos2() {
        return statefulSet + "-nacos2";
    }

    /** The same outside the staged way, where the old pods may use that of an earlier upgrade. */
    public String settingsOf(String targetImage) {
        return "%s-nacos-%08x".formatted(statefulSet, targetImage.hashCode());
    }

    /** The claim that a single server gets if it has none, which stays. */
    public String data() {
        return statefulSet + "-server-data";
    }

    public String companion() {
        return statefulSet + "-companion";
    }

    public String companionPod() {
        return companion() + "-0";
    }

    public String trial() {
        return statefulSet + "-upgrade-trial";
    }

    /** The pod that tries the images on a node. */
    public String probe() {
        return statefulSet + "-upgrade-probe";
    }

    /** The ended pod that keeps the images on the node of the server with this number. */
    public String imageKeeper(int number) {
        return probe() + "-" + number;
    }

    public List<String> pods(int replicas) {
        return IntStream.range(0, replicas).mapToObj(n -> statefulSet + "-" + n).toList();
    }
}
