package org.chancery.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestTierArchitectureTest {

    /** Tests and test kits. The benchmarks are the fixtures of their module, so calls are followed through them too. */
    private static final JavaClasses TEST_CODE =
            RepositoryClasses.at(file -> file.matches(".*/target/test-classes/.*|/.+/testkit/target/.*|/perf/.*"));

    /** @param directories a pattern for the directories that share a limit on {@code @KeepInFastTier} */
    @ParameterizedTest
    @CsvSource({
        "ledger-raft, 4",
        "bpm-engine, 3",
        "twin-console/app, 2",
        "(?!ledger-raft/|bpm-engine/|twin-console/app/)[^/]+, 0"
    })
    void testsFollowTheTierRules(String directories, int maxExceptions) {
        JavaClasses tests =
                RepositoryClasses.at(file -> file.matches("/" + directories + "/(.*/)?target/test-classes/.*")
                        && !file.contains("/TestTierRulesTest$")); // these break the rules on purpose
        TestTierRules rules = new TestTierRules(TEST_CODE)
                .expensive("LedgerNode", "LocalVoterGroup", "SpringApplication", "ConsoleFixture")
                .ignoring("PostgresServer");

        assertThat(tests).isNotEmpty();
        assertThat(rules.violations(tests, maxExceptions)).isEmpty();
    }
}
