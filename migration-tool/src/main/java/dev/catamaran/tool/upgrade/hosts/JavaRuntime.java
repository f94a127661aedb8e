package dev.catamaran.tool.upgrade.hosts;

import dev.catamaran.tool.upgrade.hosts.SoftwareArchive.UnusableException;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A Java that the driver can copy to a host: its own, or one that the operator has named.
 *
 * @param archive empty for the driver's own
 * @param processor as {@link #processor(String)} spells it
 */
record JavaRuntime(Optional<SoftwareArchive> archive, String processor) {

    static final String REMEDY =
            "download a JRE 17 for that host, such as Temurin's, and name it with init"
                    + " --java-archive or in the file as java-archives: [FILE]";

    /** The named archives in their order, and then the driver's own Java if it is for Linux. */
    static List<JavaRuntime> available(List<Path> archives, List<Finding> findings) {
        List<JavaRuntime> all = new ArrayList<>();
        for (Path archive : archives) {
            try {
                all.add(read(SoftwareArchive.open(archive, "bin/java")));
            } catch (IOException e) {
                String remedy = "name a JRE 17 or later for Linux, as it was downloaded";
                findings.add(new Finding("", "java", archive + " " + e.getMessage(), remedy));
            }
        }
        if (System.getProperty("os.name").equals("Linux")) {
            all.add(new JavaRuntime(Optional.empty(), processor(System.getProperty("os.arch"))));
        }
        return all;
    }

    private static JavaRuntime read(SoftwareArchive archive) throws IOException {
        Facts release = Facts.parse(archive.text("release").replace("\"", ""));
        String version = release.text("JAVA_VERSION");
        if (version.isEmpty() || !release.text("OS_NAME").equals("Linux")) {
            throw new UnusableException("is no Java for Linux, according to its file release");
        }
        if (!version.matches("(1[7-9]|[2-9]\\d)\\b.*")) {
            throw new UnusableException("holds Java " + version);
        }
        return new JavaRuntime(Optional.of(archive), processor(release.text("OS_ARCH")));
    }

    /** The name that {@code uname -m} prints, for one that Java uses. */
    static String processor(String name) {
        return name.toLowerCase(Locale.ROOT).replace("amd64", "x86_64").replace("arm64", "aarch64");
    }

    /** The first one for a host's processor. */
    static Optional<JavaRuntime> choose(List<JavaRuntime> available, Facts host) {
        String processor = processor(host.text("processor"));
        return available.stream().filter(java -> java.processor().equals(processor)).findFirst();
    }

    /** Why {@link #choose} has found none. */
    static Finding noneFits(String address, List<JavaRuntime> available, Facts host) {
        String others =
                available.stream()
                        .map(java -> "%s is for %s".formatted(java.name(), java.processor()))
                        .collect(Collectors.joining(", "));
        String evidence =
                "the host has no Java 17, and its processor is %s, but %s"
                        .formatted(
                                host.text("processor"),
                                others.isEmpty() ? "the driver's Java is not for Linux" : others);
        return new Finding(address, "java", evidence, REMEDY);
    }

    /** Why the Java that {@code java_facts} has described does not run on its host. */
    static Optional<String> obstacle(Facts host) {
        String built = processor(host.text("java-processor"));
        if (!built.isEmpty() && !built.equals(processor(host.text("processor")))) {
            return Optional.of(
                    "it is for %s, and the host's processor is %s"
                            .formatted(built, host.text("processor")));
        }
        if (glibcMinor(host.text("glibc")) < glibcMinor(host.text("java-glibc"))) {
            String has = host.text("glibc").isEmpty() ? "another C library" : host.text("glibc");
            return Optional.of(
                    "it needs glibc %s, and the host has %s"
                            .formatted(host.text("java-glibc"), has));
        }
        return Optional.of(host.text("java-error")).filter(error -> !error.isEmpty());
    }

    private static int glibcMinor(String version) {
        return version.matches("2\\.\\d{1,3}(\\..*)?")
                ? Integer.parseInt(version.split("\\.", -1)[1])
                : 0;
    }

    String name() {
        return archive.map(named -> named.source().toString()).orElse("the driver's Java");
    }

    String stamp() throws IOException {
        return archive.isPresent() ? archive.get().stamp() : Bundle.ofJava().stamp();
    }

    Input tar() throws IOException {
        return archive.isPresent() ? archive.get()::writeTar : Bundle.ofJava()::writeTar;
    }
}
