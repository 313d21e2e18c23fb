package org.chancery.distribution;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.domain.JavaClasses;
import org.junit.jupiter.api.Test;
import com.tngtech.archunit.core.importer.ImportOption;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

/** Covers every package of every shipped module, including root packages and features. */
class PackageCycleTest {

@Test
void packagesHaveNoCycles() {
JavaClasses classes = new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests()).withImportOption(location -> !location.contains("-tests.jar")).importPackages("org.chancery");

slices().matching("org.(**)").should().beFreeOfCycles().check(classes);
}
}
