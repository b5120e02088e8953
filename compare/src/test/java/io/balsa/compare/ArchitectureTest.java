package io.balsa.compare;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.balsa.testing.Slow;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

/** Checks that this module works for any JMH project. */
@Slow
class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.balsa.compare");

    @Test
    void shouldNotDependOnBalsa() {
        noClasses()
                .should()
                .dependOnClassesThat(resideInAPackage("io.balsa..").and(not(resideInAPackage("io.balsa.compare.."))))
                .orShould()
                .dependOnClassesThat()
                .resideInAPackage("org.agrona..")
                .check(CLASSES);
    }

    /** The Maven plugin runs in the user's locale, which must not change any number. */
    @Test
    void shouldNotFormatWithTheDefaultLocale() {
        noClasses()
                .should()
                .callMethod(String.class, "format", String.class, Object[].class)
                .orShould()
                .callMethod(String.class, "formatted", Object[].class)
                .orShould()
                .callMethod(PrintStream.class, "printf", String.class, Object[].class)
                .check(CLASSES);
    }

    @Test
    void shouldHaveNoCyclesBetweenTheClassesOfTheHistory() {
        slices().assignedFrom(new SliceAssignment() {
                    @Override
                    public SliceIdentifier getIdentifierOf(final JavaClass type) {
                        return type.getPackageName().endsWith(".history")
                                ? SliceIdentifier.of(type.getName().replaceFirst("\\$.*", ""))
                                : SliceIdentifier.ignore();
                    }

                    @Override
                    public String getDescription() {
                        return "top-level classes";
                    }
                })
                .should()
                .beFreeOfCycles()
                .check(CLASSES);
    }

    @Test
    void shouldHaveNoCyclesBetweenPackages() {
        slices().matching("io.balsa.compare.(*)..").should().beFreeOfCycles().check(CLASSES);
    }
}
