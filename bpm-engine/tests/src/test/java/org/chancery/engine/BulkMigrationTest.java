package org.chancery.engine;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.ProcessAdminFixture.BPMN;
import static org.chancery.engine.ProcessAdminFixture.OPERATOR;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AMR_WANG;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.admin.ProcessAdminService.Batch;
import org.chancery.engine.api.admin.ProcessAdminService.BatchControl;
import org.chancery.engine.api.admin.ProcessAdminService.DryRun;
import org.chancery.engine.api.admin.ProcessAdminService.Failure;
import org.chancery.engine.api.admin.ProcessAdminService.Mapping;
import org.chancery.engine.api.admin.ProcessAdminService.Reason;
import org.chancery.engine.api.admin.ProcessAdminService.Request;
import org.chancery.engine.api.cases.CaseCertificationService;
import org.chancery.engine.node.EngineNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.operaton.bpm.engine.ExternalTaskService;

/** Tests a migration from preview to recorded deviations. Use {@code -Dchancery.migrated=1000} for acceptance. */
class BulkMigrationTest {

    private static final int CASES = Integer.getInteger("chancery.migrated", 100);
    private static final int LEFT_BEHIND = 7;

    /** The model without the four-eyes rule, and with a final task after the payment. */
    private static final String OLD =
            BPMN.replace("separateFrom", "custom:after").replace("<endEvent id=\"done\"/>", """
                    <userTask id="done" camunda:candidateGroups="amr" camunda:formRef="decide"
                      camunda:formRefBinding="deployment"/>
                    <sequenceFlow id="f6" sourceRef="done" targetRef="filed"/>
                    <endEvent id="filed"/>""");

    @Test
    void previewIsExactWhatIsUnmappedBlocksAndFailuresAreListedAndRetried(@TempDir Path directory) throws Exception {
        try (ProcessAdminFixture fixture = new ProcessAdminFixture(directory)) {
            ProcessAdminService operations = fixture.operations();
            fixture.deploy(OLD);
            long start = System.nanoTime();
            List<String> numbers = Stream.generate(fixture::submit).limit(CASES).toList();
            fixture.runJobs();
            fixture.deploy(OLD.replace("\"review\"", "\"examine\"").replace("\"pay\"", "\"transfer\""));
            fixture.submit();

            Request bare = Request.migration("letter", 2, 3, Map.of());
            assertThat(operations.mappings(OPERATOR, bare))
                    .extracting(Mapping::cases)
                    .containsExactly((long) CASES);
            fixture.assertRejected("operation.unmapped", () -> operations.dryRun(OPERATOR, bare));
            DryRun preview =
                    operations.dryRun(OPERATOR, Request.migration("letter", 2, 3, Map.of("review", "examine")));
            assertThat(preview.items().stream()
                            .map(ProcessAdminService.Item::id)
                            .sorted())
                    .isEqualTo(numbers.stream().sorted().toList());
            assertThat(preview.remaining()).isZero();

            // before they are migrated, some cases advance to a step that has no mapping
            String id = fixture.inTransaction(connection -> {
                String batch = fixture.startBatch(preview);
                operations.controlBatch(OPERATOR, batch, BatchControl.PAUSE, Reason.MODEL_CORRECTED);
                return batch;
            });
            List<String> ahead = numbers.subList(CASES / 2, CASES / 2 + LEFT_BEHIND);
            for (String number : ahead) {
                fixture.complete(AMR_LI, number);
                fixture.complete(AMR_WANG, number);
            }
            fixture.assertRejected("operation.unmapped", () -> fixture.startBatch(preview));
            long resumed = System.nanoTime();
            operations.controlBatch(OPERATOR, id, BatchControl.RESUME, Reason.MODEL_CORRECTED);
            assertThat(fixture.awaitBatch(id).done()).isEqualTo(CASES - LEFT_BEHIND);
            assertThat(operations.failures(OPERATOR, id))
                    .containsExactlyInAnyOrderElementsOf(ahead.stream()
                            .map(number -> new Failure(number, "operation.unmapped", "pay"))
                            .toList());

            ExternalTaskService workers =
                    ((EngineNode) fixture.engine).processEngine().getExternalTaskService();
            workers.fetchAndLock(LEFT_BEHIND, "w")
                    .topic("it-pay", 60_000)
                    .execute()
                    .forEach(task -> workers.complete(task.getId(), "w"));
            operations.controlBatch(OPERATOR, id, BatchControl.REPEAT, Reason.MODEL_CORRECTED);
            Batch migration = fixture.awaitBatch(id);
            assertThat(migration).extracting(Batch::done, Batch::failed).containsExactly((long) CASES, 0L);
            assertThat(operations.services(OPERATOR).getFirst().versions())
                    .extracting(ProcessAdminService.Version::open)
                    .containsExactly(CASES + 1L, 0L, 0L);

            long migrated = System.nanoTime();
            fixture.recordDeviations(migration);
            assertThat(fixture.conformanceFindings())
                    .hasSize(CASES)
                    .allMatch(message -> message.contains("was migrated manually"));
            assertThat(numbers.stream()
                            .map(number -> fixture.engine.certifications().get(AUDITOR, number)))
                    .extracting(CaseCertificationService.Certification::state)
                    .containsOnly(CaseCertificationService.State.OPEN);
            System.out.printf(
                    "%d cases: filed in %d s, migrated in %d s, their deviations recorded in %d s%n",
                    CASES,
                    NANOSECONDS.toSeconds(resumed - start),
                    NANOSECONDS.toSeconds(migrated - resumed),
                    NANOSECONDS.toSeconds(System.nanoTime() - migrated));
        }
    }
}
