package dev.catamaran.tool.companion;

/** A setting for which a member, the companion or Nacos 2.x would not start. Without secrets. */
public record Finding(String check, String evidence, String remedy) {

    /** Evidence and remedy as two sentences. */
    public String text() {
        return evidence + ". " + remedy;
    }
}
