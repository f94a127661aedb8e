package dev.catamaran.tool.companion;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.tool.home.DurableFiles;
import dev.catamaran.tool.rebuild.Member;
import dev.catamaran.tool.schema.DatabaseSettings;
import dev.catamaran.tool.schema.SchemaException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Properties;

/**
 * Configures the Nacos 2.x that takes a member's place, with the settings that a companion gets.
 */
public final class SuccessorSettings {

    private SuccessorSettings() {}

    /** Rewrites the distribution's settings; its own stay beside them, ending in {@code .dist}. */
    public static void write(
            Path distribution, Path memberHome, Member address, Map<String, String> environment)
            throws IOException, CompanionRefusal {
        Path folder = Distribution.read(distribution).folder();
        Path file = folder.resolve("conf/application.properties");
        Path original = file.resolveSibling("application.properties.dist");
        Properties settings = new Properties();
        try {
            MemberHome member = MemberHome.read(memberHome, environment);
            settings.putAll(
                    CompanionSettings.of(
                            DatabaseSettings.entries(Files.exists(original) ? original : file),
                            member.database(),
                            member.folder().toString()));
            member.database()
                    .properties()
                    .get("server.address")
                    .ifPresent(bound -> settings.put("server.address", bound));
        } catch (SchemaException e) {
            throw new CompanionRefusal(String.valueOf(e.getMessage()));
        } catch (NacosProperties.UnresolvedException e) {
            throw new CompanionRefusal("in %s, %s.".formatted(memberHome, e.getMessage()));
        }
        settings.put("server.port", Integer.toString(address.port()));
        settings.put("server.tomcat.basedir", folder.toString());
        settings.put("nacos.inetutils.ip-address", address.host());
        // it then answers no HTTP list before it has loaded the instances
        settings.put("nacos.naming.data.warmup", "true");
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        settings.store(text, "Written by catamaran upgrade home for-nacos2");
        if (!Files.exists(original)) {
            DurableFiles.replace(original, Files.readAllBytes(file));
        }
        // a temporary file is created with mode 600, so the secrets are never readable by others
        Path temporary = Files.createTempFile(folder.resolve("conf"), "application", ".tmp");
        try {
            DurableFiles.write(temporary, text.toByteArray());
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }
}
