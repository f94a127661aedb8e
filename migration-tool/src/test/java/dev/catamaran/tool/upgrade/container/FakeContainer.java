package dev.catamaran.tool.upgrade.container;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.catamaran.tool.model.Member;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** The shell of a container that is laid out like the images of Nacos 1.4, with logins on. */
public final class FakeContainer implements ContainerShell {

    public static final String PASSWORD = "pa$$ word";
    public static final String TOKEN =
            "VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg5MDEyMzQ1Njc4OTAxMjM0";

    private static final String PROPERTIES =
            """
            server.port=8848
            spring.datasource.platform=${SPRING_DATASOURCE_PLATFORM:""}
            db.num=1
            db.url.0=jdbc:mysql://${MYSQL_SERVICE_HOST}:3306/nacos?characterEncoding=utf8
            db.user=nacos
            db.password=${MYSQL_SERVICE_PASSWORD}
            nacos.core.auth.default.token.secret.key=${NACOS_AUTH_TOKEN}
            nacos.core.auth.server.identity.key=who
            nacos.core.auth.server.identity.value=one-of-us
            """;

    final List<String> options =
            new ArrayList<>(
                    List.of(
                            "-Xmx700m",
                            "-Dnacos.core.auth.enabled=true",
                            "-Dnacos.home=" + HOME,
                            "-Dspring.config.additional-location=%1$s/init.d/,file:%1$s/conf/"
                                    .formatted(HOME),
                            "-Dspring.config.name=application,custom"));
    final Map<String, String> variables =
            new TreeMap<>(
                    Map.of(
                            "MYSQL_SERVICE_HOST", "mysql",
                            "MYSQL_SERVICE_PASSWORD", PASSWORD,
                            "NACOS_AUTH_TOKEN", TOKEN));
    String version = "1.4.2";
    String plugin = "plugins/README";

    /** Its settings, as the node {@code nacos1:8848}. */
    public ContainerSettings read() throws IOException, InterruptedException {
        return ContainerSettings.read(
                this, Instant.ofEpochSecond(100), new Member("nacos1", 8848), "salt");
    }

    @Override
    public void run(String script, OutputStream out) throws IOException {
        Map<String, byte[]> files = files();
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            if (script.contains("cat '" + file.getKey())
                    || script.contains("cat " + file.getKey())) {
                out.write(file.getValue());
                return;
            }
        }
        String listing =
                files.keySet().stream()
                        .filter(path -> path.startsWith(HOME))
                        .map(path -> "1 " + path + "\n")
                        .collect(joining());
        out.write(bytes("/proc/1\n" + HOME + "\n" + listing));
    }

    private Map<String, byte[]> files() throws IOException {
        String jar = HOME + "/target/nacos-server.jar";
        return Map.of(
                "/proc/1/cmdline",
                bytes("java\0" + String.join("\0", options) + "\0-jar\0" + jar),
                "/proc/1/environ",
                bytes(variables.entrySet().stream().map(Object::toString).collect(joining("\0"))),
                HOME + "/conf/application.properties",
                bytes(
                        version.matches("(1|2\\.0)\\..*")
                                ? PROPERTIES
                                : PROPERTIES
                                        + "nacos.core.auth.plugin.nacos.token.secret.key=${NACOS_AUTH_TOKEN}"),
                HOME + "/init.d/custom.properties",
                bytes("management.endpoints.web.exposure.include=*"),
                HOME + "/conf/cluster.conf",
                bytes("nacos1:8848\nnacos2:8848\nnacos3:8848\n"),
                HOME + "/" + plugin,
                new byte[0],
                jar,
                jar(version));
    }

    public static byte[] jar(String version) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Start-Class", "com.alibaba.nacos.Nacos");
        manifest.getMainAttributes().putValue("Implementation-Version", version);
        ByteArrayOutputStream jar = new ByteArrayOutputStream();
        new JarOutputStream(jar, manifest).close();
        return jar.toByteArray();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
