package org.chancery.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.function.Supplier;
import org.chancery.testkit.KeepInFastTier;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The nested classes are inputs. They are private, so JUnit never runs them. */
class TestTierRulesTest {

    @ParameterizedTest
    @ValueSource(classes = {ThroughHelper.class, ThroughInheritedSetup.class, ThroughField.class, ThroughTool.class})
    void expensiveFixtureInTheFastTierIsReported(Class<?> test) {
        assertThat(violations(test, 0)).singleElement().asString().contains(test.getName(), "is in the fast tier");
    }

    @Test
    void onlyTheMethodsThatUseTheFixtureNeedASuite() {
        assertThat(violations(Mixed.class, 0)).isEmpty();
    }

    @Test
    void exceptionsAreAllowedUpToTheLimit() {
        assertThat(violations(Kept.class, 1)).isEmpty();
        assertThat(violations(Kept.class, 0)).singleElement().asString().contains("At most 0 tests");
    }

    @Test
    void integrationTestThatNoTierWouldRunIsReported() {
        assertThat(violations(UntaggedIT.class, 1)).isEmpty();
        assertThat(violations(UntaggedIT.class, 0)).singleElement().asString().contains("would not run");
    }

    @Test
    void testInTwoSuitesIsReported() {
        assertThat(violations(InTwoSuites.class, 0)).singleElement().asString().contains("[cluster, faults]");
    }

    @Test
    void otherWaysToSkipAreReported() {
        assertThat(violations(Skipping.class, 0)).hasSize(2).allMatch(text -> text.contains("only with @Requires"));
    }

    private static List<String> violations(Class<?> test, int maxExceptions) {
        JavaClasses classes = new ClassFileImporter().importClasses(test, Helper.class, Setup.class);
        return new TestTierRules(classes).expensive("Server").violations(classes, maxExceptions);
    }

    private static final class Server {}

    private static final class Helper {
        static Supplier<Server> server() {
            return Server::new;
        }
    }

    private abstract static class Setup {
        @BeforeEach
        void start() {
            new ProcessBuilder("java");
        }
    }

    private static final class ThroughHelper {
        @Test
        void test() {
            Runnable later = () -> Helper.server().get();
            later.run();
        }
    }

    private static final class ThroughInheritedSetup extends Setup {
        @Test
        void test() {}
    }

    private static final class ThroughField {
        final Server server = new Server();

        @ParameterizedTest
        void test(int value) {}
    }

    @Requires(Tool.CHROMIUM)
    private static final class ThroughTool {
        @Test
        void test() {}
    }

    private static final class Mixed {
        @Test
        void cheap() {}

        @Test
        @Tag(Suite.CLUSTER)
        void slow() {
            new Server();
        }
    }

    @KeepInFastTier("I1")
    private static final class Kept extends Setup {
        @Test
        void test() {}
    }

    @Tag(Suite.CLUSTER)
    private static final class InTwoSuites {
        @Test
        @Tag(Suite.FAULTS)
        void test() {}
    }

    private static final class UntaggedIT {
        @Test
        void test() {}
    }

    private static final class Skipping {
        @Test
        @Disabled
        void test() {
            Assumptions.assumeTrue(false);
        }
    }
}
