package dev.catamaran.it.calls;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.MethodMetadata;
import org.springframework.core.type.classreading.SimpleMetadataReaderFactory;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;

/** Reads the request mappings from the classes of a release. */
public final class Mappings {
    /** In 3.x, these jars serve the console and the MCP registry at ports of their own. */
    private static final String OTHER_PORTS = ".*/nacos-(console|(mcp|ai)-registry-adaptor)-.*";

    private Mappings() {}

    /** Routes such as {@code GET /v1/cs/configs?show=all}, with one for each alias. */
    public static Set<String> of(Path serverJar) throws IOException {
        Set<String> routes = new TreeSet<>();
        try (InputStream in = Files.newInputStream(serverJar)) {
            addJar(routes, new ZipInputStream(in));
        }
        routes.removeIf(route -> !route.matches("\\S+ /v\\d/.*"));
        return routes;
    }

    private static void addJar(Set<String> routes, ZipInputStream jar) throws IOException {
        for (ZipEntry entry = jar.getNextEntry(); entry != null; entry = jar.getNextEntry()) {
            String name = entry.getName();
            if (name.matches(".*/lib/(nacos|default)-.*\\.jar") && !name.matches(OTHER_PORTS)) {
                addJar(routes, new ZipInputStream(jar));
            } else if (name.matches(".*com/alibaba/nacos/(?!shaded).*\\.class")) {
                ByteArrayResource file = new ByteArrayResource(jar.readAllBytes());
                addClass(
                        routes,
                        new SimpleMetadataReaderFactory()
                                .getMetadataReader(file)
                                .getAnnotationMetadata());
            }
        }
    }

    private static void addClass(Set<String> routes, AnnotationMetadata type) {
        for (MethodMetadata method : type.getAnnotatedMethods(RequestMapping.class.getName())) {
            MergedAnnotation<RequestMapping> mapping =
                    method.getAnnotations().get(RequestMapping.class);
            String selectors = String.join("&", mapping.getStringArray("params"));
            List<String> verbs =
                    Stream.of(mapping.getEnumArray("method", RequestMethod.class))
                            .map(Enum::name)
                            .toList();
            for (String prefix : paths(type)) {
                for (String suffix : paths(method)) {
                    String path =
                            ("/" + prefix + "/" + suffix)
                                    .replaceAll("/+", "/")
                                    .replaceFirst("/$", "");
                    for (String verb : verbs.isEmpty() ? List.of("*") : verbs) {
                        routes.add(
                                verb + " " + path + (selectors.isEmpty() ? "" : "?" + selectors));
                    }
                }
            }
        }
    }

    private static List<String> paths(AnnotatedTypeMetadata annotated) {
        MergedAnnotation<RequestMapping> mapping =
                annotated.getAnnotations().get(RequestMapping.class);
        String[] paths = mapping.isPresent() ? mapping.getStringArray("path") : new String[0];
        return paths.length == 0 ? List.of("") : List.of(paths);
    }
}
