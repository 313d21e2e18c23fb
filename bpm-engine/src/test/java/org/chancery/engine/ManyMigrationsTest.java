package org.chancery.engine;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.Mending.BPMN;
import static org.chancery.engine.Mending.OPERATOR;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AMR_WANG;
import static org.chancery.engine.casework.BareEngine.AUDITOR;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.Operations.Batch;
import org.chancery.engine.Operations.DryRun;
import org.chancery.engine.Operations.Failure;
import org.chancery.engine.Operations.Ground;
import org.chancery.engine.Operations.Mapping;
import org.chancery.engine.Operations.Request;
import org.chancery.engine.Operations.Steering;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.operaton.bpm.engine.ExternalTaskService;

/** Tests a migration from preview to recorded deviations. Use {@code -Dchancery.migrated=1000} for acceptance. */
class ManyMigrationsTest {

    private static final int CASES = Integer.getInteger("chancery.migrated", 100);
    private static final int LEFT_BEHIND = 7;

    /** The model without the four-eyes rule, and with a final task after the payment. */
    private static final String OLD = BPMN.replace("separateFrom", "after").replace("<endEvent id=\"done\"/>", """
                    <userTask id="done" camunda:candidateGroups="amr" camunda:formRef="decide"
                      camunda:formRefBinding="deployment"/>
                    <sequenceFlow id="f6" sourceRef="done" targetRef="filed"/>
                    <endEvent id="filed"/>""");

    @Test
    void thePreviewIsExactWhatIsUnmappedBlocksAndFailuresAreListedAndRetried(@TempDir Path folder) throws Exception {
        try (Mending office = new Mending(folder)) {
            Operations operations = office.operations();
            office.deploy(OLD);
            long begun = System.nanoTime();
            List<String> numbers = Stream.generate(office::file).limit(CASES).toList();
            office.runJobs();
            office.deploy(OLD.replace("\"review\"", "\"examine\"").replace("\"pay\"", "\"transfer\""));
            office.file();

            Request bare = Request.migration("letter", 2, 3, Map.of());
            assertThat(operations.mappings(OPERATOR, bare))
                    .extracting(Mapping::cases)
                    .containsExactly((long) CASES);
            office.refuses("operation.unmapped", () -> operations.dryRun(OPERATOR, bare));
            DryRun shown = operations.dryRun(OPERATOR, Request.migration("letter", 2, 3, Map.of("review", "examine")));
            assertThat(shown.items().stream().map(Operations.Item::id).sorted())
                    .isEqualTo(numbers.stream().sorted().toList());
            assertThat(shown.left()).isZero();

            // before they are migrated, some cases advance to a step that has no mapping
            String id = office.sql(connection -> {
                String batch = office.order(shown);
                operations.steer(OPERATOR, batch, Steering.PAUSE, Ground.MODEL_CORRECTED);
                return batch;
            });
            List<String> ahead = numbers.subList(CASES / 2, CASES / 2 + LEFT_BEHIND);
            for (String number : ahead) {
                office.complete(AMR_LI, number);
                office.complete(AMR_WANG, number);
            }
            office.refuses("operation.unmapped", () -> office.order(shown));
            long ordered = System.nanoTime();
            operations.steer(OPERATOR, id, Steering.RESUME, Ground.MODEL_CORRECTED);
            assertThat(office.finished(id).done()).isEqualTo(CASES - LEFT_BEHIND);
            assertThat(operations.failures(OPERATOR, id))
                    .containsExactlyInAnyOrderElementsOf(ahead.stream()
                            .map(number -> new Failure(number, "operation.unmapped", "pay"))
                            .toList());

            ExternalTaskService workers =
                    ((EngineNode) office.engine).processEngine().getExternalTaskService();
            workers.fetchAndLock(LEFT_BEHIND, "w")
                    .topic("it-pay", 60_000)
                    .execute()
                    .forEach(task -> workers.complete(task.getId(), "w"));
            operations.steer(OPERATOR, id, Steering.REPEAT, Ground.MODEL_CORRECTED);
            Batch migration = office.finished(id);
            assertThat(migration).extracting(Batch::done, Batch::failed).containsExactly((long) CASES, 0L);
            assertThat(operations.services(OPERATOR).getFirst().versions())
                    .extracting(Operations.Version::open)
                    .containsExactly(CASES + 1L, 0L, 0L);

            long migrated = System.nanoTime();
            office.record(migration);
            assertThat(office.remarks()).hasSize(CASES).allMatch(words -> words.contains("was migrated manually"));
            assertThat(numbers.stream().map(number -> office.engine.seals().of(AUDITOR, number)))
                    .extracting(Seals.Seal::state)
                    .containsOnly(Seals.State.OPEN);
            System.out.printf(
                    "%d cases: filed in %d s, migrated in %d s, their deviations recorded in %d s%n",
                    CASES,
                    NANOSECONDS.toSeconds(ordered - begun),
                    NANOSECONDS.toSeconds(migrated - ordered),
                    NANOSECONDS.toSeconds(System.nanoTime() - migrated));
        }
    }
}
