package org.chancery.architecture;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The compiled classes of every Maven module in the repository, read once per JVM. */
final class RepositoryClasses {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    /** The directories of the modules. */
    static final List<Path> MODULES = modules(ROOT).toList();

    private static final JavaClasses ALL = new ClassFileImporter()
            .importPaths(MODULES.stream()
                    .flatMap(module -> Stream.concat(
                            output(module, "src/main/java", "target/classes"),
                            output(module, "src/test/java", "target/test-classes")))
                    .toList());

    private RepositoryClasses() {}

    /** Returns the main code in these packages, without test kits. */
    static JavaClasses mainCode(String... packages) {
        return at(file -> file.contains("/target/classes/") && !file.contains("/testkit/target/"))
                .that(JavaClass.Predicates.resideInAnyPackage(packages));
    }

    /** @param location tests the path of a class file in the repository, such as {@code /rules/target/classes/…} */
    static JavaClasses at(Predicate<String> location) {
        String root = ROOT.toUri().getPath();
        return ALL.that(DescribedPredicate.describe(
                "in the repository",
                type -> location.test(
                        type.getSource().orElseThrow().getUri().getPath().substring(root.length() - 1))));
    }

    private static Stream<Path> modules(Path directory) {
        return Stream.concat(
                Stream.of(directory),
                Stream.of(directory.toFile().listFiles(child -> new File(child, "pom.xml").isFile()))
                        .flatMap(child -> modules(child.toPath())));
    }

    private static Stream<Path> output(Path module, String sources, String classes) {
        if (!Files.isDirectory(module.resolve(sources))) {
            return Stream.empty();
        }
        if (!Files.isDirectory(module.resolve(classes))) {
            throw new IllegalStateException(module.resolve(sources) + " is not compiled. Make perf depend on that"
                    + " module, so that Maven builds it before the architecture rules are checked.");
        }
        return Stream.of(module.resolve(classes));
    }
}
