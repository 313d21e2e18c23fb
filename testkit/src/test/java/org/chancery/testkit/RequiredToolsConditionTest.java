package org.chancery.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;

class RequiredToolsConditionTest {

    @Test
    void missingToolsSkipTheTestAndSayHowToInstallThem() {
        ConditionEvaluationResult result = RequiredToolsCondition.decide(List.of(Tool.SUMO, Tool.POSTGRESQL), false);

        assertThat(result.isDisabled()).isTrue();
        assertThat(result.getReason().orElseThrow()).contains("Needs SUMO", "apt-get install postgresql");
    }

    @Test
    void missingToolFailsTheTestInCi() {
        assertThatThrownBy(() -> RequiredToolsCondition.decide(List.of(Tool.GO), true))
                .hasMessageContainingAll("may not be skipped in CI", "golang-go");
    }

    @Test
    void testRunsWhenNothingIsMissing() {
        assertThat(RequiredToolsCondition.decide(List.of(), true).isDisabled()).isFalse();
    }

    @Test
    void toolIsUsableOnlyWhileATestDeclaresIt() {
        assertThatThrownBy(Tool.PROCFS::path).hasMessageContaining("Add @Requires(Tool.PROCFS)");
    }

    @Test
    @Requires(Tool.PROCFS)
    void declaredToolHasAPath() {
        assertThat(Tool.PROCFS.path()).isDirectory();
    }
}
