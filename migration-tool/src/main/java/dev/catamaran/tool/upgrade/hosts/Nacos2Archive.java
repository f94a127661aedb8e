package dev.catamaran.tool.upgrade.hosts;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.companion.Plugins;
import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.schema.SchemaAddition;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Checks the distribution to upgrade to, before it is copied anywhere. */
final class Nacos2Archive {

    /** What a run asks of an archive. */
    private record Contents(
            SoftwareArchive archive,
            Optional<MemberVersion> version,
            List<String> builtInPlugins) {}

    /** Reading an archive takes seconds, and a run asks for it several times. */
    private static final Map<String, Contents> READ = new ConcurrentHashMap<>();

    private Nacos2Archive() {}

    /**
     * The release in an archive, or else a finding.
     *
     * @param staged whether it must be one that can follow a member
     */
    static Optional<String> release(Path archive, boolean staged, List<Finding> findings) {
        String fault;
        try {
            Optional<MemberVersion> version = read(archive).version();
            if (version.filter(one -> !staged || UpgradePolicy.canFollowMember(one)).isPresent()) {
                return version.map(MemberVersion::text);
            }
            fault =
                    version.map(one -> "holds Nacos " + one)
                            .orElse("has no Nacos server as " + ServerJar.PATH);
        } catch (SoftwareArchive.UnusableException e) {
            fault = e.getMessage();
        } catch (IOException e) {
            fault = "cannot be examined: " + e.getMessage();
        }
        String remedy =
                "name nacos-server-VERSION.zip or .tar.gz as it was downloaded, or its unpacked"
                        + " folder";
        if (staged) {
            remedy +=
                    ". This cluster first needs Nacos %s, and later releases follow under then"
                            .formatted(UpgradePolicy.STAGED_TARGETS);
        }
        findings.add(new Finding("", "nacos2-archive", archive + " " + fault, remedy));
        return Optional.empty();
    }

    static SoftwareArchive open(Path archive) throws IOException {
        return read(archive).archive();
    }

    /** A folder has no time that tells a change, and is quick to read. */
    private static Contents read(Path archive) throws IOException {
        if (!Files.isRegularFile(archive)) {
            return readAnew(archive);
        }
        String key =
                "%s %s %d"
                        .formatted(
                                archive.toAbsolutePath(),
                                Files.getLastModifiedTime(archive),
                                Files.size(archive));
        Contents contents = READ.get(key);
        if (contents == null) {
            contents = readAnew(archive);
            READ.put(key, contents);
        }
        return contents;
    }

    private static Contents readAnew(Path source) throws IOException {
        SoftwareArchive archive = SoftwareArchive.open(source, ServerJar.PATH);
        Path jar = Files.createTempFile("catamaran-nacos2", ".jar");
        try {
            archive.read(
                    ServerJar.PATH,
                    (entry, content) ->
                            Files.copy(content, jar, StandardCopyOption.REPLACE_EXISTING));
            Optional<MemberVersion> version = ServerJar.read(jar).map(ServerJar::version);
            return new Contents(
                    archive, version, version.isEmpty() ? List.of() : Plugins.inJar(jar));
        } finally {
            Files.deleteIfExists(jar);
        }
    }

    /** The text of its schema file; empty if it has none. */
    static String schema(Path archive, String database) throws IOException {
        SoftwareArchive opened = open(archive);
        for (String name : opened.entries().keySet()) {
            if (("/" + name).endsWith("/" + SchemaAddition.file(database))) {
                return opened.text(name);
            }
        }
        return "";
    }

    /** The jars in its folder {@code plugins}, and the plugins in its server's jar. */
    static List<String> plugins(Path archive) throws IOException {
        Contents contents = read(archive);
        return Stream.concat(
                        contents.archive().entries().keySet().stream().filter(Plugins::isLoaded),
                        contents.builtInPlugins().stream())
                .toList();
    }
}
