package dev.catamaran.tool.upgrade.file;

import dev.catamaran.registry.settings.SavedText;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.reader.ReaderException;

/**
 * A value in a YAML file that knows its line and key. Scalars stay as they were written, so an
 * argument such as {@code 010} or {@code no} is never turned into a number or a boolean.
 */
record YamlValue(String file, int line, String key, Node node) {

    private static final int MAX_ALIASES = 1_000;
    private static final Pattern HIDDEN = Pattern.compile("[\\p{Z}\\p{Cf}&&[^ ]]");

    private static final Pattern TYPOGRAPHIC = Pattern.compile("[：，“”‘’【】［］]");

    static YamlValue parse(String file, String text) throws InvalidFileException {
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(MAX_ALIASES);
        try {
            Node root = new Yaml(options).compose(new StringReader(text));
            if (root == null) {
                throw new InvalidFileException(
                        file + " is empty. Write one with: catamaran upgrade init");
            }
            return new YamlValue(file, lineOf(root), "", root);
        } catch (MarkedYAMLException e) {
            Mark at = e.getProblemMark();
            String within =
                    e.getContextMark() == null
                            ? ""
                            : " (%s, from line %d)"
                                    .formatted(e.getContext(), e.getContextMark().getLine() + 1);
            String place =
                    "%s line %d, column %d".formatted(file, at.getLine() + 1, at.getColumn() + 1);
            throw new InvalidFileException(
                    "%s: %s%s. %s"
                            .formatted(place, e.getProblem(), within, advice(text, at.getLine())));
        } catch (ReaderException e) {
            int at = Math.max(0, text.indexOf(e.getCodePoint()));
            int line = text.substring(0, at).split("\n", -1).length;
            throw new InvalidFileException(
                    "%s line %d: the character U+%04X is not allowed in YAML. Remove it."
                            .formatted(file, line, e.getCodePoint()));
        } catch (YAMLException e) {
            throw new InvalidFileException(file + " cannot be read as YAML: " + e.getMessage());
        } catch (IllegalArgumentException e) {
            // SnakeYAML does not check the range of an escape such as \U99999999
            throw new InvalidFileException(
                    ("%s cannot be read as YAML: an escape names no character (%s). Put text with"
                                    + " backslashes in single quotes.")
                            .formatted(file, e.getMessage()));
        }
    }

    private static int lineOf(Node node) {
        return node.getStartMark().getLine() + 1;
    }

    InvalidFileException wrong(String why) {
        return new InvalidFileException(
                "%s line %d%s: %s".formatted(file, line, key.isEmpty() ? "" : ", " + key, why));
    }

    boolean isList() {
        return node instanceof SequenceNode;
    }

    boolean isMap() {
        return node instanceof MappingNode;
    }

    /** Whether no value is written, or YAML's word for none. */
    boolean isNull() {
        return node instanceof ScalarNode scalar
                && (scalar.getValue().isEmpty()
                        || (scalar.isPlain() && scalar.getValue().equals("~")));
    }

    /** Whether it is a list without items, or no value at all. */
    boolean isEmpty() {
        return isNull() || (node instanceof SequenceNode sequence && sequence.getValue().isEmpty());
    }

    boolean flag() throws InvalidFileException {
        return switch (text().toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> true;
            case "false", "no", "off" -> false;
            default -> throw wrong("write true or false.");
        };
    }

    String text() throws InvalidFileException {
        if (node instanceof ScalarNode scalar) {
            return scalar.getValue();
        }
        throw wrong(
                isMap()
                        ? "expected one value. Put quotes around text with braces or colons, as in"
                                + " \"{host}\"."
                        : "expected one value, not a list.");
    }

    /** Its text, which must have this form. */
    String text(String form, String expected) throws InvalidFileException {
        if (isNull() || !text().matches(form)) {
            throw wrong(
                    "'%s' cannot be used. Write %s."
                            .formatted(SavedText.visible(text()), expected));
        }
        return text();
    }

    String path() throws InvalidFileException {
        return text(Compose.PATH, "a path");
    }

    String image() throws InvalidFileException {
        return text(Compose.IMAGE, "an image, as NAME:TAG");
    }

    /** The value of a key that {@code upgrade init} writes into this mapping. */
    YamlValue required(String name) throws InvalidFileException {
        return required(name, "catamaran upgrade init writes it.");
    }

    YamlValue required(String name, String advice) throws InvalidFileException {
        YamlValue value = map().get(name);
        if (value == null) {
            throw wrong("the key " + name + " is missing. " + advice);
        }
        return value;
    }

    List<YamlValue> list(String expected) throws InvalidFileException {
        if (!(node instanceof SequenceNode sequence) || sequence.getValue().isEmpty()) {
            throw wrong("expected " + expected + ".");
        }
        List<YamlValue> items = new ArrayList<>();
        for (Node item : sequence.getValue()) {
            items.add(new YamlValue(file, lineOf(item), key, item));
        }
        return items;
    }

    /** The entries of a mapping with any keys. */
    Map<String, YamlValue> map() throws InvalidFileException {
        if (!(node instanceof MappingNode mapping)) {
            throw wrong("expected lines of the form KEY: VALUE.");
        }
        Map<String, YamlValue> entries = new LinkedHashMap<>();
        for (NodeTuple entry : mapping.getValue()) {
            int at = lineOf(entry.getKeyNode());
            String name = new YamlValue(file, at, key, entry.getKeyNode()).text();
            String path = key.isEmpty() ? name : key + "." + name;
            YamlValue value =
                    new YamlValue(file, at, SavedText.visible(path), entry.getValueNode());
            if (name.equals("<<")) {
                throw value.wrong("merge keys are not supported. Write the keys out.");
            }
            if (name.contains("：")) {
                throw value.wrong("replace the full-width colon with a plain one and a space.");
            }
            YamlValue earlier = entries.put(name, value);
            if (earlier != null) {
                throw value.wrong("this key is also on line " + earlier.line() + ". Keep one.");
            }
        }
        return entries;
    }

    /** The entries of a mapping in which any other key is a mistake. */
    Map<String, YamlValue> map(Collection<String> known) throws InvalidFileException {
        Map<String, YamlValue> entries = map();
        for (Map.Entry<String, YamlValue> entry : entries.entrySet()) {
            if (!known.contains(entry.getKey())) {
                throw entry.getValue()
                        .wrong("unknown key. The keys here are " + String.join(", ", known) + ".");
            }
        }
        return entries;
    }

    /** A space that was copied from a web page breaks its own line or the next, and looks right. */
    private static String advice(String text, int lineIndex) {
        List<String> lines = text.lines().toList();
        for (int i = Math.max(0, lineIndex - 1); i <= lineIndex && i < lines.size(); i++) {
            Matcher hidden = HIDDEN.matcher(lines.get(i));
            if (hidden.find()) {
                return "Replace the invisible %s in line %d with a plain space."
                        .formatted(SavedText.visible(hidden.group()), i + 1);
            }
            Matcher typographic = TYPOGRAPHIC.matcher(lines.get(i).replaceAll("(^| )#.*", ""));
            if (typographic.find()) {
                return "Replace %s in line %d with the plain ASCII colon, comma, quote or bracket."
                        .formatted(typographic.group(), i + 1);
            }
        }
        return "Indent with spaces, and put quotes around arguments that hold braces, commas or"
                + " colons.";
    }
}
