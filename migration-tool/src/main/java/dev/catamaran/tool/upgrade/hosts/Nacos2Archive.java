package dev.catamaran.tool.upgrade.hosts;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.companion.Plugins;
import dev.catamaran.tool.explain.logs.TarReader;
import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.schema.SchemaAddition;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/** Checks the distribution to upgrade to, before it is copied anywhere. */
final class Nacos2Archive {

    private Nacos2Archive() {}

    /**
     * The release in an archive, or else a finding.
     *
     * @param staged whether it must be one that can follow a member
     */
    static Optional<String> release(Path archive, boolean staged, List<Finding> findings) {
        String fault = "is not a file";
        try {
            if (Files.isRegularFile(archive)) {
                Optional<MemberVersion> version = version(archive);
                if (version.filter(one -> !staged || UpgradePolicy.canFollowMember(one))
                        .isPresent()) {
                    return version.map(MemberVersion::text);
                }
                fault =
                        version.map(one -> "holds Nacos " + one)
                                .orElse("has no Nacos server as FOLDER/" + ServerJar.PATH);
            }
        } catch (IOException e) {
            fault = "is not a complete .tar.gz file";
        }
        String remedy =
                staged
                        ? "name nacos-server-VERSION.tar.gz of Nacos %s, as it was downloaded. Nacos 3.x can follow it with --then"
                                .formatted(UpgradePolicy.STAGED_TARGETS)
                        : "name nacos-server-VERSION.tar.gz, as it was downloaded";
        findings.add(new Finding("", "nacos2-archive", archive + " " + fault, remedy));
        return Optional.empty();
    }

    /** Reads to the end, where the checksum shows a download that was cut off. */
    private static Optional<MemberVersion> version(Path archive) throws IOException {
        Optional<MemberVersion> version = Optional.empty();
        Path jar = Files.createTempFile("catamaran-nacos2", ".jar");
        try (InputStream in = new GZIPInputStream(Files.newInputStream(archive), 1 << 16)) {
            TarReader tar = new TarReader(in);
            for (Optional<String> name = tar.next(); name.isPresent(); name = tar.next()) {
                if (name.get().replaceFirst("^[^/]+/", "").equals(ServerJar.PATH)) {
                    Files.copy(tar, jar, StandardCopyOption.REPLACE_EXISTING);
                    version = ServerJar.read(jar).map(ServerJar::version);
                }
            }
            in.transferTo(OutputStream.nullOutputStream());
        } finally {
            Files.deleteIfExists(jar);
        }
        return version;
    }

    /** The text of its schema file; empty if it has none. */
    static String schema(Path archive, String database) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(archive), 1 << 16)) {
            TarReader tar = new TarReader(in);
            for (Optional<String> name = tar.next(); name.isPresent(); name = tar.next()) {
                if (name.get().endsWith("/" + SchemaAddition.file(database))) {
                    return SavedText.decode(tar.readNBytes(1 << 20));
                }
            }
            return "";
        }
    }

    /** The jars in its folder {@code plugins}. */
    static List<String> plugins(Path archive) throws IOException {
        List<String> jars = new ArrayList<>();
        try (InputStream in = new GZIPInputStream(Files.newInputStream(archive), 1 << 16)) {
            TarReader tar = new TarReader(in);
            for (Optional<String> name = tar.next(); name.isPresent(); name = tar.next()) {
                name.map(path -> path.replaceFirst("^[^/]+/", ""))
                        .filter(Plugins::isLoaded)
                        .ifPresent(jars::add);
            }
        }
        return jars;
    }
}
