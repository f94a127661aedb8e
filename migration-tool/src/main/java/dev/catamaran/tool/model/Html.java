package dev.catamaran.tool.model;

/** What HTML needs of text. */
public final class Html {

    private Html() {}

    public static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }

    public static String cell(Object value) {
        return "<td>" + escape(String.valueOf(value)) + "</td>";
    }

    public static String number(Object value) {
        return "<td class=\"n\">" + escape(String.valueOf(value)) + "</td>";
    }
}
