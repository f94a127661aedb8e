package dev.catamaran.tool;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.catamaran.tool.live.HttpClientFactory;
import java.util.Map;

/** The allowed dependencies between the tool's packages. */
@AnalyzeClasses(
        packages = "dev.catamaran.tool",
        importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule NO_PACKAGE_CYCLES =
            slices().matching("dev.catamaran.tool.(**)").should().beFreeOfCycles();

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

    /** A client made elsewhere would have the library's defaults, which include retries. */
    @ArchTest
    static final ArchRule HTTP_CLIENTS_COME_FROM_THE_FACTORY =
            noClasses()
                    .that()
                    .doNotBelongToAnyOf(HttpClientFactory.class)
                    .should()
                    .dependOnClassesThat()
                    .haveNameMatching(".*\\.(HttpClients|HttpAsyncClients)|java\\.net\\.http\\..*");
}
