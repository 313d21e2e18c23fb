package org.chancery.architecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.lang.ArchRule;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Checks each static {@link ArchRule} field of a subclass against the main code in some packages. */
abstract class ArchitectureRules {

    private final JavaClasses classes;

    ArchitectureRules(String... packages) {
        classes = RepositoryClasses.mainCode(packages);
    }

    @TestFactory
    Stream<DynamicTest> rules() {
        return Stream.of(getClass().getDeclaredFields())
                .filter(field -> ArchRule.class.isAssignableFrom(field.getType()))
                .map(field ->
                        DynamicTest.dynamicTest(field.getName(), () -> ((ArchRule) field.get(null)).check(classes)));
    }
}
