package io.balsa.simulation;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.balsa.testing.Thorough;
import org.junit.jupiter.api.Test;

class PackagesTest {
    @Test
    @Thorough
    void shouldHaveNoCycles() {
        slices().matching("io.balsa.(**)")
                .should()
                .beFreeOfCycles()
                .check(new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .importPackages("io.balsa.simulation"));
    }
}
