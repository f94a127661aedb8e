package dev.catamaran.it.report;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.annotation.Testable;

class SuiteTest {

    @Test
    void theReadmeHasEverySuite() throws IOException {
        String readme = Files.readString(Path.of("README.md"));

        for (Suite suite : Suite.values()) {
            assertThat(readme).contains("`" + suite.title() + "`");
        }
    }

    @Test
    void everyTestWithServersBelongsToASuite() {
        methods()
                .that()
                .areMetaAnnotatedWith(Testable.class)
                .and()
                .areDeclaredInClassesThat()
                .haveSimpleNameEndingWith("IT")
                .should()
                .beAnnotatedWith(InSuite.class)
                .orShould()
                .beDeclaredInClassesThat()
                .areAnnotatedWith(InSuite.class)
                .check(new ClassFileImporter().importPath("target/test-classes"));
    }
}
