package dev.catamaran.tool;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.catamaran.tool.config.ConfigBackup;
import dev.catamaran.tool.live.HttpClientFactory;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.migrate.Holdable;
import dev.catamaran.tool.migrate.ParameterCheck;
import dev.catamaran.tool.release.Strategy;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The allowed dependencies between the tool's packages. */
@AnalyzeClasses(
        packages = "dev.catamaran.tool",
        importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule NO_PACKAGE_CYCLES =
            slices().matching("dev.catamaran.tool.(**)").should().beFreeOfCycles();

    /** Every class is in a layer, and uses only its own layer and those below. */
    @ArchTest
    static final ArchRule THE_TOOL_HAS_LAYERS =
            layeredArchitecture()
                    .consideringOnlyDependenciesInLayers()
                    .ensureAllClassesAreContainedInArchitectureIgnoring("dev.catamaran.tool")
                    .layer("command line")
                    .definedBy(packages("command"))
                    .layer("rehearsal")
                    .definedBy(packages("rehearse", "members", "warmup"))
                    .layer("driver")
                    .definedBy(packages("upgrade"))
                    .layer("other verbs")
                    .definedBy(
                            packages(
                                    "explain", "plan", "rebuild", "bridge", "migrate", "config",
                                    "inspect", "backup"))
                    .layer("database and settings")
                    .definedBy(packages("schema", "derby", "companion", "security"))
                    .layer("base")
                    .definedBy(
                            packages(
                                    "live",
                                    "home",
                                    "jraftdisk",
                                    "job",
                                    "jdbc",
                                    "model",
                                    "records",
                                    "release"))
                    .whereLayer("command line")
                    .mayNotBeAccessedByAnyLayer()
                    .whereLayer("rehearsal")
                    .mayOnlyBeAccessedByLayers("command line")
                    .whereLayer("driver")
                    .mayOnlyBeAccessedByLayers("command line", "rehearsal")
                    .whereLayer("other verbs")
                    .mayOnlyBeAccessedByLayers("command line")
                    .whereLayer("base")
                    .mayNotAccessAnyLayer()
                    // all that the driver borrows from the other verbs
                    .ignoreDependency(
                            resideInAPackage("..tool.upgrade.."),
                            belongToAnyOf(
                                    Holdable.class, ParameterCheck.class, ConfigBackup.class));

    /**
     * Steps, restarts and gates are the same on every platform, and reach servers through ports.
     */
    @ArchTest
    static final ArchRule THE_DRIVER_KNOWS_NO_PLATFORM =
            noClasses()
                    .that()
                    .resideInAnyPackage(
                            packages(
                                    "upgrade.driver",
                                    "upgrade.procedure",
                                    "upgrade.task",
                                    "upgrade.check",
                                    "upgrade.route",
                                    "upgrade.hold",
                                    "upgrade.restart",
                                    "upgrade.gate"))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            packages(
                                    "upgrade.hosts",
                                    "upgrade.docker",
                                    "upgrade.compose",
                                    "upgrade.container",
                                    "upgrade.kubernetes",
                                    "upgrade.platform",
                                    "upgrade.process",
                                    "upgrade.traffic",
                                    "upgrade.live"));

    /** Other code asks a {@code Replacement} what it needs to know, or leaves it to a procedure. */
    @ArchTest
    static final ArchRule FEW_PACKAGES_KNOW_THE_STRATEGIES =
            noClasses()
                    .that()
                    .resideOutsideOfPackages(
                            packages(
                                    "upgrade.route",
                                    "upgrade.procedure",
                                    "upgrade.file",
                                    "release"))
                    .should()
                    .accessFieldWhere(target(owner(type(Strategy.class))));

    private static String[] packages(String... names) {
        return Stream.of(names)
                .map(name -> "dev.catamaran.tool." + name + "..")
                .toArray(String[]::new);
    }

    /** Counts top-level classes, which is what a reader of the folder sees. */
    @ArchTest
    static void noPackageHasMoreThanFortyClasses(JavaClasses classes) {
        Map<String, Long> sizes =
                classes.stream()
                        .filter(JavaClass::isTopLevelClass)
                        .filter(type -> !type.getSimpleName().equals("package-info"))
                        .collect(groupingBy(JavaClass::getPackageName, counting()));

        assertThat(sizes)
                .isNotEmpty()
                .allSatisfy((name, size) -> assertThat(size).as(name).isLessThanOrEqualTo(40));
    }

    /**
     * A client made elsewhere would have the library's defaults, which include retries. A WebSocket
     * is a connection that only a client from the factory can open.
     */
    @ArchTest
    static final ArchRule HTTP_CLIENTS_COME_FROM_THE_FACTORY =
            noClasses()
                    .that()
                    .doNotBelongToAnyOf(HttpClientFactory.class)
                    .should()
                    .dependOnClassesThat()
                    .haveNameMatching(
                            ".*\\.(HttpClients|HttpAsyncClients)|java\\.net\\.http\\.(?!WebSocket).*");

    @ArchTest
    static final ArchRule ONLY_THE_NACOS_CLIENT_BUILDS_REQUESTS_FOR_NACOS =
            noClasses()
                    .that()
                    .resideOutsideOfPackage("..live.nacos")
                    .should()
                    .callMethod(ServerCall.class, "of", String.class, String.class);

    /** Advice that quotes a route to the operator, and the rehearsal's independent test clients. */
    private static final Pattern MAY_SPELL_ROUTES =
            Pattern.compile(
                    ".*\\.tool\\.(live\\.nacos\\..*|explain\\.\\w+Rules|plan\\.(Hops|Stops)"
                            + "|rehearse\\.writers\\.HttpRegistryClient|live\\.admin\\.MemberApi)");

    private static final Pattern NACOS_ROUTE =
            Pattern.compile("/v[123]/(ns|cs|core|console|auth|admin|client)\\b");

    /** ArchUnit does not see string constants, but a class file holds them as plain text. */
    @ArchTest
    static void onlyTheNacosClientSpellsRoutes(JavaClasses classes) throws IOException {
        List<String> spelling = new ArrayList<>();
        for (JavaClass type : classes) {
            try (InputStream file = type.getSource().orElseThrow().getUri().toURL().openStream()) {
                if (NACOS_ROUTE.matcher(new String(file.readAllBytes(), ISO_8859_1)).find()) {
                    spelling.add(type.getName());
                }
            }
        }

        assertThat(spelling)
                .contains(ServerApi.class.getName())
                .allMatch(MAY_SPELL_ROUTES.asMatchPredicate());
    }
}
