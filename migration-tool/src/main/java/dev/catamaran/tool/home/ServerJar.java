package dev.catamaran.tool.home;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.registry.settings.NacosProperties;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;

/**
 * What the jar of a Nacos server says about itself.
 *
 * @param defaults the entries of the {@code application.properties} inside it
 */
public record ServerJar(MemberVersion version, Map<String, String> defaults) {

    /** Its place below a home. */
    public static final String PATH = "target/nacos-server.jar";

    /** The file that a native build of Nacos has beside its program, and in place of this jar. */
    public static final String NATIVE_MANIFEST = "target/aot-manifest.properties";

    public static final String NATIVE_BUILD =
            "a native build of Nacos, and the driver works only with the Java build";

    /** Opens the packages of {@code java.base} that Nacos's serializers reflect on. */
    public static final List<String> ADD_OPENS =
            Stream.of(
                            "io",
                            "lang",
                            "lang.reflect",
                            "math",
                            "net",
                            "text",
                            "time",
                            "util",
                            "util.concurrent",
                            "util.concurrent.atomic",
                            "util.concurrent.locks")
                    .map(name -> "--add-opens=java.base/java." + name + "=ALL-UNNAMED")
                    .toList();

    private static final int MAX_DEFAULTS = 1 << 20;

    /** Empty if the file is missing or is no Nacos server. */
    public static Optional<ServerJar> read(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            return Optional.empty();
        }
        try (JarFile jar = new JarFile(file.toFile())) {
            Map<String, String> defaults = defaults(jar);
            return Optional.ofNullable(jar.getManifest())
                    .map(Manifest::getMainAttributes)
                    .filter(
                            main ->
                                    String.valueOf(main.getValue("Start-Class"))
                                            .startsWith("com.alibaba.nacos."))
                    .map(main -> main.getValue(Attributes.Name.IMPLEMENTATION_VERSION))
                    .flatMap(MemberVersion::parse)
                    .map(version -> new ServerJar(version, defaults));
        } catch (ZipException notAJar) {
            return Optional.empty();
        }
    }

    private static Map<String, String> defaults(JarFile jar) throws IOException {
        ZipEntry entry = jar.getEntry("BOOT-INF/classes/application.properties");
        if (entry == null) {
            return Map.of();
        }
        try (InputStream in = jar.getInputStream(entry)) {
            byte[] text = in.readNBytes(MAX_DEFAULTS + 1);
            if (text.length > MAX_DEFAULTS) {
                throw new ZipException("no Nacos has such a large application.properties");
            }
            return NacosProperties.parse(text);
        }
    }
}
