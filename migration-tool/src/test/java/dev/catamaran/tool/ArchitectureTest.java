package dev.catamaran.tool;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.catamaran.tool.live.HttpClientFactory;

/** The allowed dependencies between the tool's packages. */
@AnalyzeClasses(
        packages = "dev.catamaran.tool",
        importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule NO_PACKAGE_CYCLES =
            slices().matching("dev.catamaran.tool.(**)").should().beFreeOfCycles();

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
