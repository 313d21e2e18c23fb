package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Tests forged erasure timing: the case is still open, or its retention period has not ended. */
class ErasureTimingTest extends ErasureCheckerFixture {
    /** The writer of a record can put any timestamp in its steps. */
    @ParameterizedTest
    @ValueSource(strings = {"9999-01-01T00:00:00Z", "+1000000000-12-31T23:59:59.999999999Z"})
    void postdatedStepDoesNotEndRetention(String later) {
        at = end.plus(Duration.ofDays(9));
        request(unchanged());
        confirm("officer-2", step -> step.put("at", later));
        assertDeviations("erasure-held");
        findings.clear();
        Consumer<ObjectNode> over = step -> step.put("erasure", "e2").put("ground", "RETENTION_ENDED");
        request(over);
        confirm("officer-2", over.andThen(step -> step.put("at", later)));
        assertDeviations("erasure-retention");
    }

    @Test
    void maximumInstantIsHandled() {
        at = Instant.MAX;
        request(unchanged());
        confirm("officer-2", unchanged());
        assertThat(findings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2000-01-01T00:00:00Z", "-1000000000-01-01T00:00:00Z"})
    void backdatedEndDoesNotEndRetention(String before) throws Exception {
        ObjectNode last = (ObjectNode) JSON.readTree(caseRecords.getLast());
        last.path("transitions").forEach(step -> ((ObjectNode) step).put("at", before));
        restartWithOpenCase();
        append(last.toString().getBytes(StandardCharsets.UTF_8));
        findings.clear();
        at = end.plus(Duration.ofDays(9));
        request(unchanged());
        confirm("officer-2", unchanged());
        assertDeviations("erasure-held");
    }

    @Test
    void openCaseNeedsAnExplicitOverride() {
        restartWithOpenCase();
        request(unchanged());
        confirm("officer-2", unchanged());
        assertDeviations("erasure-held");
        findings.clear();
        Consumer<ObjectNode> byName =
                step -> step.put("erasure", "e2").putArray("despite").add("OPEN_CASE");
        request(byName);
        confirm("officer-2", byName);
        assertThat(findings).isEmpty();
        request(step -> step.put("erasure", "e3"));
        confirm(
                "officer-2",
                step -> step.put("erasure", "e3").putArray("despite").add("OPEN_CASE"));
        assertDeviations("erasure-differs");
    }

    @Test
    void retainedCaseNeedsAnExplicitOverride() {
        at = end.plus(Duration.ofDays(9));
        request(unchanged());
        confirm("officer-2", unchanged());
        assertDeviations("erasure-held");
        findings.clear();
        Consumer<ObjectNode> byName =
                step -> step.put("erasure", "e2").putArray("despite").add("RETENTION");
        request(byName);
        confirm("officer-2", byName);
        assertThat(findings).isEmpty();
    }

    @Test
    void retentionCannotBeClaimedOverEarly() {
        Consumer<ObjectNode> over = step -> step.put("ground", "RETENTION_ENDED");
        at = end.plus(Duration.ofDays(9));
        request(over.andThen(step -> step.putArray("despite").add("RETENTION")));
        confirm("officer-2", over.andThen(step -> step.putArray("despite").add("RETENTION")));
        assertDeviations("erasure-retention");
        findings.clear();
        at = end.plus(Duration.ofDays(11));
        request(over.andThen(step -> step.put("erasure", "e2")));
        confirm("officer-2", over.andThen(step -> step.put("erasure", "e2")));
        assertThat(findings).isEmpty();
    }
}
