package org.chancery.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasAnnotations;
import java.lang.annotation.Annotation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.testkit.KeepInFastTier;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Tags;
import org.junit.platform.commons.annotation.Testable;

/**
 * Architecture rules for tests.
 *
 * <ol>
 *   <li>A test in the fast tier uses no expensive fixture, unless it has {@link KeepInFastTier}. Expensive are child
 *       processes, most {@link Tool}s, and the constructors and static methods of the classes that the caller names.
 *       Calls are followed from the test and its setup methods through the other test code.
 *   <li>Where no exception is allowed, every {@code *IT} is in a suite, because Maven skips them in the fast tier.
 *   <li>A test is in at most one {@link Suite}.
 *   <li>A test is skipped only through {@link Requires}.
 * </ol>
 */
final class TestTierRules {

    private static final Set<Tool> CHEAP_TOOLS = EnumSet.of(Tool.PROCFS, Tool.OPENSSL, Tool.SYSTEMD_ANALYZE);
    private static final List<Class<? extends Annotation>> LIFECYCLE =
            List.of(BeforeAll.class, BeforeEach.class, AfterEach.class, AfterAll.class);
    private static final List<String> OTHER_WAYS_TO_SKIP = List.of(
            "org.junit.jupiter.api.Assumptions",
            "org.junit.jupiter.api.Disabled",
            "org.junit.jupiter.api.condition.",
            "org.assertj.core.api.Assumptions",
            "org.opentest4j.TestAbortedException",
            "com.tngtech.archunit.junit.ArchIgnore");

    private final JavaClasses classes;
    private final Set<String> expensive = new HashSet<>(Set.of("ProcessBuilder"));
    private final Set<String> ignored = new HashSet<>();

    /** @param classes the test code, through which calls are followed */
    TestTierRules(JavaClasses classes) {
        this.classes = classes;
    }

    /** Adds the simple names of classes whose constructors and static methods count as expensive fixtures. */
    TestTierRules expensive(String... fixtures) {
        expensive.addAll(List.of(fixtures));
        return this;
    }

    /** Does not follow calls into a class, because its expensive branch is never taken in the fast tier. */
    TestTierRules ignoring(String fixture) {
        ignored.add(fixture);
        return this;
    }

    /**
     * Returns one line for each violation, saying how to fix it.
     *
     * @param maxExceptions how many classes and methods may have {@link KeepInFastTier}
     */
    List<String> violations(JavaClasses tests, int maxExceptions) {
        SortedSet<String> violations = new TreeSet<>();
        SortedSet<String> exceptions = new TreeSet<>();
        for (JavaClass type : tests) {
            checkSkips(type, violations);
            if (!type.getModifiers().contains(JavaModifier.ABSTRACT)) {
                type.getAllMethods().stream()
                        .filter(method -> method.isMetaAnnotatedWith(Testable.class))
                        .forEach(test -> checkTier(new TestCase(type, test), maxExceptions, violations, exceptions));
            }
        }
        if (exceptions.size() > maxExceptions) {
            violations.add("At most " + maxExceptions + " tests here may have @KeepInFastTier, but found " + exceptions
                    + ". Move one to a suite.");
        }
        return List.copyOf(violations);
    }

    private static void checkSkips(JavaClass type, Set<String> violations) {
        type.getDirectDependenciesFromSelf().stream()
                .map(dependency -> dependency.getTargetClass().getName())
                .filter(target -> OTHER_WAYS_TO_SKIP.stream().anyMatch(target::startsWith))
                .forEach(target ->
                        violations.add(type.getName() + " uses " + target + ". Skip tests only with @Requires."));
    }

    private void checkTier(TestCase test, int maxExceptions, Set<String> violations, Set<String> exceptions) {
        SortedSet<String> suites = test.suites();
        if (suites.size() > 1) {
            violations.add(test + " is in the suites " + suites + ". Keep one tag.");
        }
        if (!suites.isEmpty()) {
            return;
        }
        if (maxExceptions == 0 && test.type().getName().matches(".*IT(\\$.*)?")) {
            violations.add(test + " would not run, because the fast tier skips this module's integration tests."
                    + " Add @Tag(Suite.…), or end the name of the class with Test.");
        }
        test.scopes()
                .filter(scope -> scope.isAnnotatedWith(KeepInFastTier.class))
                .findFirst()
                .ifPresentOrElse(
                        scope -> exceptions.add(scope.toString()),
                        () -> expensiveTool(test)
                                .or(() -> expensiveCall(test))
                                .ifPresent(fixture -> violations.add(test + " is in the fast tier but uses " + fixture
                                        + ". Use a cheaper fixture, or add @Tag(Suite.…); see docs/TESTING.md.")));
    }

    private static Optional<String> expensiveTool(TestCase test) {
        return test.scopes()
                .flatMap(scope -> scope.tryGetAnnotationOfType(Requires.class).stream())
                .flatMap(requires -> Stream.of(requires.value()))
                .filter(tool -> !CHEAP_TOOLS.contains(tool))
                .map(Tool::name)
                .findFirst();
    }

    /** Searches the call graph breadth first. ArchUnit attributes the calls in a lambda to the enclosing method. */
    private Optional<String> expensiveCall(TestCase test) {
        Deque<JavaCodeUnit> queue = test.entryPoints().collect(Collectors.toCollection(ArrayDeque::new));
        Set<JavaCodeUnit> visited = new HashSet<>(queue);
        while (!queue.isEmpty()) {
            JavaCodeUnit caller = queue.remove();
            List<JavaCodeUnitAccess<?>> calls = Stream.<JavaCodeUnitAccess<?>>concat(
                            caller.getCallsFromSelf().stream(), caller.getCodeUnitReferencesFromSelf().stream())
                    .toList();
            for (JavaCodeUnitAccess<?> call : calls) {
                String owner = call.getTargetOwner().getSimpleName();
                Optional<? extends JavaCodeUnit> callee = call.getTarget().resolveMember();
                if (expensive.contains(owner)
                        && callee.map(TestTierRules::createsFixture).orElse(true)) {
                    return Optional.of(owner + " " + call.getSourceCodeLocation());
                }
                if (classes.contain(call.getTargetOwner().getName()) && !ignored.contains(owner)) {
                    Stream.concat(callee.stream(), call.getTargetOwner().getStaticInitializer().stream())
                            .filter(visited::add)
                            .forEach(queue::add);
                }
            }
        }
        return Optional.empty();
    }

    private static boolean createsFixture(JavaCodeUnit unit) {
        return unit.isConstructor() || unit.getModifiers().contains(JavaModifier.STATIC);
    }

    /** A test method together with the concrete class that runs it, which may inherit it. */
    private record TestCase(JavaClass type, JavaMethod method) {

        /** The class, and the classes around it if it is a {@code @Nested} test. */
        private Stream<JavaClass> nesting() {
            return Stream.iterate(
                    type,
                    inner -> inner != null,
                    inner -> inner.isInnerClass() ? inner.getEnclosingClass().orElse(null) : null);
        }

        private Stream<JavaClass> hierarchy() {
            return nesting()
                    .flatMap(outer ->
                            Stream.concat(outer.getClassHierarchy().stream(), outer.getAllRawInterfaces().stream()));
        }

        /** The elements whose annotations apply to the test, innermost first. */
        Stream<HasAnnotations<?>> scopes() {
            return Stream.concat(Stream.of(method), hierarchy());
        }

        SortedSet<String> suites() {
            return scopes().flatMap(scope -> Stream.concat(
                            scope.tryGetAnnotationOfType(Tag.class).stream(),
                            scope.tryGetAnnotationOfType(Tags.class).stream().flatMap(tags -> Stream.of(tags.value()))))
                    .map(Tag::value)
                    .filter(Suite.TAGS::contains)
                    .collect(Collectors.toCollection(TreeSet::new));
        }

        /** The test method, and the constructors, initializers and lifecycle methods that run with it. */
        Stream<JavaCodeUnit> entryPoints() {
            return Stream.concat(
                    Stream.of(method),
                    hierarchy()
                            .flatMap(declaring -> declaring.getCodeUnits().stream())
                            .filter(unit ->
                                    !unit.isMethod() || LIFECYCLE.stream().anyMatch(unit::isAnnotatedWith)));
        }

        @Override
        public String toString() {
            return type.getName() + "." + method.getName();
        }
    }
}
