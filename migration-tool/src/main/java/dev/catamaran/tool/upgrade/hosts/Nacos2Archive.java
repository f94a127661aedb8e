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

    /** Reading an archive takes seconds, and a run asks for its release several times. */
    private static final Map<String, Optional<MemberVersion>> RELEASES = new ConcurrentHashMap<>();

    private Nacos2Archive() {}

    /**
     * The release in an archive, or else a finding.
     *
     * @param staged whether it must be one that can follow a member
     */
    static Optional<String> release(Path archive, boolean staged, List<Finding> findings) {
        String fault;
        try {
            String key =
                    Files.isRegularFile(archive)
                            ? "%s %s %d"
                                    .formatted(
                                            archive.toAbsolutePath(),
                                            Files.getLastModifiedTime(archive),
                                            Files.size(archive))
                            : "";
            Optional<MemberVersion> version = RELEASES.get(key);
            if (version == null || key.isEmpty()) {
                version = readJar(open(archive), ServerJar::read).map(ServerJar::version);
                RELEASES.put(key, version);
            }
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

    static SoftwareArchive open(Path archive) throws SoftwareArchive.UnusableException {
        return SoftwareArchive.open(archive, ServerJar.PATH);
    }

    private interface JarReader<T> {
        T read(Path jar) throws IOException;
    }

    private static <T> T readJar(SoftwareArchive archive, JarReader<T> reader) throws IOException {
        Path jar = Files.createTempFile("catamaran-nacos2", ".jar");
        try {
            archive.read(
                    ServerJar.PATH,
                    (entry, content) ->
                            Files.copy(content, jar, StandardCopyOption.REPLACE_EXISTING));
            return reader.read(jar);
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
        SoftwareArchive opened = open(archive);
        return Stream.concat(
                        opened.entries().keySet().stream().filter(Plugins::isLoaded),
                        readJar(opened, Plugins::inJar).stream())
                .toList();
    }
}
