package io.quorate.node;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/** A command passes through the sub-packages of the node in one direction. */
class NodePackagesTest {
    @Test
    void noTwoSubPackagesDependOnEachOther() {
        slices().matching("io.quorate.node.(*)..").should().beFreeOfCycles()
                .check(new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .importPackages("io.quorate.node"));
    }
}
