package dev.catamaran.tool.upgrade.plan;

/** What answers at a node's address. */
public enum Software {
    NACOS_1("Nacos 1.x"),
    CATAMARAN("Catamaran"),
    NACOS_2("Nacos 2.x"),
    NACOS_3("Nacos 3.x"),
    /** Something answers, but does not say what it is, as during a start. */
    UNKNOWN("an unknown server"),
    NONE("nothing");

    private final String title;

    Software(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }
}
