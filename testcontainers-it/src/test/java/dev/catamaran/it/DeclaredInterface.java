package dev.catamaran.it;

import static org.springframework.core.annotation.AnnotatedElementUtils.findMergedAnnotation;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * What a build declares to its users, read from its classes and reference tables. Each part is a
 * set of lines, so a build keeps the interface of another if its sets contain the other's.
 */
final class DeclaredInterface implements AutoCloseable {

    private static final List<String> LIBRARIES =
            List.of(
                    "registry-model",
                    "upgrade-judgement",
                    "legacy-raft",
                    "history-checker",
                    "testcontainers-nacos",
                    "testcontainers-it");

    private static final List<String> PROGRAMS = List.of("compat-server", "migration-tool");

    private final Path root;
    private final URLClassLoader loader;

    DeclaredInterface(Distribution build) throws IOException {
        root = build.root();
        List<URL> folders = new ArrayList<>();
        for (String module : Stream.concat(LIBRARIES.stream(), PROGRAMS.stream()).toList()) {
            folders.add(classFolder(module).toUri().toURL());
        }

        // Catamaran's classes come from the build; third-party classes are shared with the test
        loader =
                new URLClassLoader(folders.toArray(URL[]::new), getClass().getClassLoader()) {
                    @Override
                    protected Class<?> loadClass(String name, boolean resolve)
                            throws ClassNotFoundException {
                        if (!name.startsWith("dev.catamaran.")) {
                            return super.loadClass(name, resolve);
                        }
                        Class<?> loaded = findLoadedClass(name);
                        return loaded == null ? findClass(name) : loaded;
                    }
                };
    }

    /** The public types of the libraries and the harness, with supertypes and public members. */
    Set<String> publicTypes() throws Exception {
        Set<String> lines = new TreeSet<>();
        for (Class<?> type : classes(LIBRARIES)) {
            if (isPublic(type)) {
                members(type).forEach(member -> lines.add(type.getName() + " " + member));
            }
        }
        return lines;
    }

    private static boolean isPublic(@Nullable Class<?> type) {
        return type == null
                || (Modifier.isPublic(type.getModifiers()) && isPublic(type.getEnclosingClass()));
    }

    private static List<String> members(Class<?> type) {
        List<String> members = new ArrayList<>(List.of("extends " + type.getSuperclass()));
        for (Class<?> implemented : ClassUtils.getAllInterfacesForClassAsSet(type)) {
            if (isPublic(implemented)) {
                members.add("is a " + implemented.getName());
            }
        }
        for (Field field : type.getFields()) {
            members.add(field.toGenericString());
        }
        for (Constructor<?> constructor : type.getConstructors()) {
            members.add(constructor.toGenericString());
        }
        Set<String> toImplement = new TreeSet<>();
        for (Method method : type.getMethods()) {
            String signature = signature(method);
            members.add(signature);
            if (Modifier.isAbstract(method.getModifiers()) && !type.isSealed()) {
                toImplement.add(signature);
            }
        }
        // one line for all: a new abstract method breaks the users who implement the type
        members.add("leaves abstract " + toImplement);
        return members;
    }

    private static String signature(Method method) {
        return "%s%s %s%s throws %s"
                .formatted(
                        Modifier.isStatic(method.getModifiers()) ? "static " : "",
                        method.getGenericReturnType().getTypeName(),
                        method.getName(),
                        Stream.of(method.getGenericParameterTypes())
                                .map(Type::getTypeName)
                                .toList(),
                        List.of(method.getExceptionTypes()));
    }

    /** The classes of server and tool that have a main method. */
    Set<String> mainClasses() throws Exception {
        Set<String> names = new TreeSet<>();
        for (Class<?> type : classes(PROGRAMS)) {
            if (ClassUtils.getStaticMethod(type, "main", String[].class) != null) {
                names.add(type.getName());
            }
        }
        return names;
    }

    /** The HTTP routes of a member, for example {@code GET /catamaran/v1/status}. */
    Set<String> routes() throws Exception {
        Set<String> routes = new TreeSet<>();
        for (Class<?> type : classes(List.of("compat-server"))) {
            RequestMapping base = findMergedAnnotation(type, RequestMapping.class);
            for (Method handler : type.getDeclaredMethods()) {
                RequestMapping mapping = findMergedAnnotation(handler, RequestMapping.class);
                if (mapping == null) {
                    continue;
                }
                RequestMethod[] methods =
                        mapping.method().length == 0 ? RequestMethod.values() : mapping.method();
                for (RequestMethod method : methods) {
                    for (String prefix : paths(base)) {
                        paths(mapping).forEach(path -> routes.add(method + " " + prefix + path));
                    }
                }
            }
        }
        return routes;
    }

    private static List<String> paths(@Nullable RequestMapping mapping) {
        return mapping == null || mapping.path().length == 0
                ? List.of("")
                : List.of(mapping.path());
    }

    /** The verbs and flags of the tool and of {@code serve}. */
    Set<String> verbsAndFlags() throws Exception {
        Method tool =
                loader.loadClass("dev.catamaran.tool.command.CatamaranTool")
                        .getDeclaredMethod("commandLine");
        Constructor<?> server =
                loader.loadClass("dev.catamaran.server.boot.CatamaranServer")
                        .getDeclaredConstructor(Map.class);
        tool.setAccessible(true);
        server.setAccessible(true);
        Set<String> lines = new TreeSet<>();
        addCommand(((CommandLine) tool.invoke(null)).getCommandSpec(), lines);
        addCommand(new CommandLine(server.newInstance(Map.of())).getCommandSpec(), lines);
        return lines;
    }

    private static void addCommand(CommandSpec command, Set<String> lines) {
        String verb = command.qualifiedName();
        lines.add(verb);
        command.optionsMap()
                .forEach((flag, option) -> lines.add(verb + " " + flag + " " + option.arity()));
        command.subcommands().values().forEach(sub -> addCommand(sub.getCommandSpec(), lines));
    }

    /** Settings with their defaults. ConfigurationPageTest holds this table against the code. */
    Set<String> settings() throws IOException {
        return rows("configuration.md", "^\\| `catamaran\\.[a-z.-]+` \\|( `[^`]*`)?");
    }

    /** Metrics with their labels. MetricsPageTest holds this table against the code. */
    Set<String> metrics() throws IOException {
        return rows("metrics.md", "^\\| `catamaran_\\w+` \\|[^|]*");
    }

    private Set<String> rows(String page, String firstCells) throws IOException {
        // the releases up to 0.5.0 have these pages in another folder
        String folder =
                Files.isDirectory(root.resolve("docs/members")) ? "docs/members" : "docs/reference";
        String text = Files.readString(root.resolve(folder).resolve(page));
        return new TreeSet<>(
                Pattern.compile(firstCells, Pattern.MULTILINE)
                        .matcher(text)
                        .results()
                        .map(MatchResult::group)
                        .toList());
    }

    private List<Class<?>> classes(List<String> modules) throws Exception {
        List<Class<?>> classes = new ArrayList<>();
        for (String module : modules) {
            Path folder = classFolder(module);
            // the releases before 0.5.0 lack testcontainers-nacos
            if (!Files.isDirectory(root.resolve(module))) {
                continue;
            }
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(f -> f.toString().endsWith(".class")).toList()) {
                    String name = folder.relativize(file).toString().replace('/', '.');
                    classes.add(loader.loadClass(name.substring(0, name.lastIndexOf('.'))));
                }
            }
        }
        return classes;
    }

    private Path classFolder(String module) {
        return root.resolve(module).resolve("target/classes");
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
