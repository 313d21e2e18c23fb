package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.chancery.ledger.Leaf;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Cancels a case at every wait state of every BPMN construct. A witness must report nothing but the cancellation
 * itself, which a withdrawal explains.
 */
@Tag(Suite.FAULTS)
class CancelledCaseConformanceIT {

    @TestFactory
    Stream<DynamicTest> cancellationIsTheOnlyFinding() throws Exception {
        ScriptedEngineFixture fixture = new ScriptedEngineFixture();
        return BpmnConstructExample.all().stream()
                .map(construct -> DynamicTest.dynamicTest(construct.name(), () -> cancelEverywhere(fixture, construct)))
                .onClose(fixture::close);
    }

    private static void cancelEverywhere(ScriptedEngineFixture fixture, BpmnConstructExample construct)
            throws Exception {
        List<Leaf> before = fixture.leaves();
        construct
                .calls()
                .ifPresent(called -> fixture.deploy("called.bpmn", ProcessModelBuilder.of("called", "", called)));
        fixture.deploy(
                construct.name() + ".bpmn",
                ProcessModelBuilder.of(construct.name(), construct.facts(), construct.sketch()));
        List<Leaf> deployments = fixture.leaves().stream().skip(before.size()).toList();
        for (int done = 0; done < construct.actions().size(); done++) {
            String[] actions = Stream.concat(construct.actions().stream().limit(done), Stream.of("delete"))
                    .toArray(String[]::new);
            List<byte[]> records =
                    new RecordForger(fixture.run(construct.name(), construct.given(), actions)).toBytes();

            assertThat(BpmnConstructConformanceTest.checkLastCase(fixture, deployments, records)
                            .findings())
                    .as("%s after %s", construct.name(), List.of(actions))
                    .extracting(finding -> finding.code() + " " + finding.element())
                    .containsExactly("stopped-from-outside " + construct.name());
        }
    }
}
