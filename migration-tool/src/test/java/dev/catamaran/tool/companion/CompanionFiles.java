package dev.catamaran.tool.companion;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** The folders that the verb reads. */
final class CompanionFiles {

    private CompanionFiles() {}

    /** A distribution whose jar has only a manifest. */
    static Path distribution(Path folder, String version) throws IOException {
        Path nacos =
                withSettings(folder.resolve("nacos-" + version), "server.port=8848\nbase.key=kept");
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Start-Class", "com.alibaba.nacos.Nacos");
        manifest.getMainAttributes().putValue("Implementation-Version", version);
        Path jar = Files.createDirectories(nacos.resolve("target")).resolve("nacos-server.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return nacos;
    }

    static Path home(Path folder, String settings) throws IOException {
        Path home = withSettings(folder.resolve("member"), settings);
        Files.writeString(home.resolve("conf/cluster.conf"), "127.0.0.1:8848\n127.0.0.1:8857\n");
        return home;
    }

    static Path withSettings(Path folder, String settings) throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve("conf")).resolve("application.properties"),
                settings);
        return folder;
    }
}
