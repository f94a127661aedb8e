import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Removes unsupported native libraries from the jars of a staged release, and writes the SBOM and
 * the licences of exactly those jars. It is run by pack.sh.
 */
final class Libraries {

    private static final Pattern UNSUPPORTED_NATIVE =
            Pattern.compile(
                    ".*\\.dll|(?!.*(x86[-_]64|amd64|linux64|aarch_?64|arm64)).*\\.(so|a|jnilib|dylib)");
    private static final Pattern LEGAL_TEXT =
            Pattern.compile("(?i).*(licen[cs]e|notice|copying)[^/]*");

    /** A library, which may be used under any one of its licences. */
    private record Library(
            String group, String name, String version, String url, List<String> licences) {

        String purl() {
            return "pkg:maven/%s/%s@%s".formatted(group, name, version);
        }

        String licence() {
            return String.join(" OR ", licences);
        }
    }

    /** Takes the staged folder, the output of libraries.ftl, our version and the 2.x client's. */
    public static void main(String[] arguments) throws IOException, NoSuchAlgorithmException {
        Path stage = Path.of(arguments[0]);
        Path licences = stage.resolve("share/licenses");
        Map<String, Library> known = byFileName(Path.of(arguments[1]), arguments[3]);
        ObjectNode bom = JsonMapper.shared().createObjectNode();
        bom.put("bomFormat", "CycloneDX").put("specVersion", "1.6").put("version", 1);
        bom.withObject("/metadata/component")
                .put("type", "application")
                .put("name", "catamaran")
                .put("version", arguments[2]);
        StringBuilder list = new StringBuilder();

        for (Map.Entry<String, List<Path>> jar : jars(stage).entrySet()) {
            Library library = known.getOrDefault(jar.getKey(), otherRocksDb(jar.getKey(), known));
            if (library == null) {
                throw new IOException(
                        jar.getKey()
                                + " is no dependency. If an earlier build left it, run mvn clean");
            }
            if (library.licences().stream()
                    .noneMatch(id -> Files.exists(licences.resolve(id + ".txt")))) {
                throw new IOException(
                        "%s is under %s. Add that to release/licenses, or to the names in release/pom.xml"
                                .formatted(jar.getKey(), library.licence()));
            }
            bom.withArray("/components").add(stripAndDescribe(library, jar.getValue(), stage));
            if (!library.group().equals("dev.catamaran")) {
                copyLegalTexts(
                        jar.getValue().get(0),
                        licences.resolve(library.name() + "-" + library.version()));
                list.append(
                        "%s:%s:%s\t%s\t%s\n"
                                .formatted(
                                        library.group(),
                                        library.name(),
                                        library.version(),
                                        library.licence(),
                                        library.url()));
            }
        }
        Files.writeString(licences.resolve("THIRD-PARTY.txt"), list);
        Files.writeString(stage.resolve("share/sbom.cdx.json"), bom.toPrettyString() + "\n");
    }

    private static Map<String, Library> byFileName(Path list, String client2) throws IOException {
        Map<String, Library> known = new HashMap<>();
        for (String line : Files.readAllLines(list)) {
            List<String> fields = List.of(line.split("\\|"));
            Library library =
                    new Library(
                            fields.get(0),
                            fields.get(1),
                            fields.get(2),
                            fields.get(3),
                            fields.subList(4, fields.size()));
            known.put(library.name() + "-" + library.version() + ".jar", library);
        }
        // migration-tool copies these without depending on them, so Maven does not list them
        for (String name : List.of("nacos-client", "nacos-auth-plugin")) {
            known.put(
                    name + ".jar",
                    new Library(
                            "com.alibaba.nacos",
                            name,
                            client2,
                            "https://nacos.io",
                            List.of("Apache-2.0")));
        }
        return known;
    }

    /** The tool reads with a later RocksDB than it depends on. Null for any other jar. */
    private static Library otherRocksDb(String jar, Map<String, Library> known) {
        String version = jar.replaceFirst("^rocksdbjni-(.*)\\.jar$", "$1");
        return known.values().stream()
                .filter(one -> one.name().equals("rocksdbjni") && !version.equals(jar))
                .map(one -> new Library(one.group(), one.name(), version, one.url(), one.licences()))
                .findFirst()
                .orElse(null);
    }

    /** The copies of each jar by its name; the server and the tool share many. */
    private static Map<String, List<Path>> jars(Path stage) throws IOException {
        Map<String, List<Path>> jars = new TreeMap<>();
        try (Stream<Path> files = Files.walk(stage)) {
            for (Path jar :
                    files.filter(file -> file.toString().endsWith(".jar")).sorted().toList()) {
                jars.computeIfAbsent(jar.getFileName().toString(), name -> new ArrayList<>())
                        .add(jar);
            }
        }
        return jars;
    }

    /** A changed jar keeps its coordinates, by which scanners find its advisories. */
    private static ObjectNode stripAndDescribe(Library library, List<Path> copies, Path stage)
            throws IOException, NoSuchAlgorithmException {
        Path jar = copies.get(0);
        ObjectNode component = component(library, jar);
        List<String> unsupported = entries(jar, UNSUPPORTED_NATIVE);
        if (!unsupported.isEmpty()) {
            for (Path copy : copies) {
                try (FileSystem zip = FileSystems.newFileSystem(copy)) {
                    for (String entry : unsupported) {
                        Files.delete(zip.getPath(entry));
                    }
                }
            }
            ObjectNode original = component;
            component = component(library, jar);
            component
                    .putObject("pedigree")
                    .put("notes", "Removed: " + String.join(", ", unsupported))
                    .putArray("ancestors")
                    .add(original);
        }
        component.put("bom-ref", library.purl());
        component.putArray("licenses").addObject().put("expression", library.licence());
        for (Path copy : copies) {
            component
                    .withArray("/evidence/occurrences")
                    .addObject()
                    .put("location", stage.relativize(copy).toString());
        }
        return component;
    }

    private static ObjectNode component(Library library, Path jar)
            throws IOException, NoSuchAlgorithmException {
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar));
        ObjectNode component = JsonMapper.shared().createObjectNode();
        component.put("type", "library").put("group", library.group()).put("name", library.name());
        component.put("version", library.version()).put("purl", library.purl());
        component
                .putArray("hashes")
                .addObject()
                .put("alg", "SHA-256")
                .put("content", HexFormat.of().formatHex(hash));
        return component;
    }

    private static void copyLegalTexts(Path jar, Path folder) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (String entry : entries(jar, LEGAL_TEXT)) {
                String name = entry.replace("META-INF/", "").replace('/', '-');
                Files.copy(
                        zip.getInputStream(zip.getEntry(entry)),
                        Files.createDirectories(folder).resolve(name));
            }
        }
    }

    private static List<String> entries(Path jar, Pattern names) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> !name.endsWith(".class"))
                    .filter(names.asMatchPredicate())
                    .toList();
        }
    }
}
