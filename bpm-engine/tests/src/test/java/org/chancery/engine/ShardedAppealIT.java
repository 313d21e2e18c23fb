package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.RelocationServiceFixture.RETRY;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AMR_WANG;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.cases.AppealService;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.document.DocumentService.Document;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.CompactBpmn;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySideLedgers;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.fixtures.TestFiles;
import org.chancery.engine.fixtures.TestTimers;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.node.ShardedEngine;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Appeals against cases that are archived, in an additional shard, or erased. */
@EachDatabase
class ShardedAppealIT {
    private static final String BPMN = CompactBpmn.expand("""
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
             <error id="confirm" errorCode="confirm"/>
             <process id="permit" name="Permit" isExecutable="true">[jurisdiction=district]
              <startEvent id="applied" FORM(apply)/>
              <userTask id="decide" camunda:candidateGroups="amr" FORM(decide)/>
              <sendTask id="refuse" camunda:delegateExpression="${notify}">[status=REFUSED]</sendTask>
              <endEvent id="refused"/>
              FLOWS(applied decide refuse refused)
             </process>
             <process id="review" name="Review" isExecutable="true">[reviewsAppeals=true]
              <startEvent id="lodged" FORM(lodge)/>
              <userTask id="examine" camunda:candidateGroups="amr" FORM(decide)/>
              <sendTask id="uphold" camunda:delegateExpression="${notify}">[status=GRANTED]</sendTask>
              <serviceTask id="reopen" camunda:delegateExpression="${reopenCase}"/>
              <boundaryEvent id="cannot" attachedToRef="reopen"><errorEventDefinition errorRef="confirm"/></boundaryEvent>
              <serviceTask id="wait" camunda:delegateExpression="${awaitApplication}"/>
              <endEvent id="done"/>
              FLOWS(lodged examine uphold reopen done) FLOWS(cannot wait done)
             </process>
            </definitions>""");

    private static final Map<String, byte[]> FILES = TestFiles.files(
            "permit.bpmn", BPMN,
            "apply.form", """
            {"id":"apply","components":[{"type":"textfield","key":"district","properties":{"privacy":"public"}},
             {"type":"textfield","key":"home"}]}""",
            "lodge.form", """
            {"id":"lodge","components":[{"type":"textarea","key":"grounds"}]}""",
            "decide.form", """
            {"id":"decide","components":[{"type":"textfield","key":"verdict","properties":{"privacy":"public"}}]}""");

    private static final InMemorySubjectKeyStore KEYS = new InMemorySubjectKeyStore();

    @AutoClose
    private static ShardedEngine engine;

    private static AppealService appeals;

    private final Actor applicant =
            new Actor("p-" + UUID.randomUUID(), "public", Set.of(Actor.Role.APPLICANT), Set.of());

    @BeforeAll
    static void start(@TempDir Path directory) {
        InMemoryLedger main = new InMemoryLedger();
        main.sides(new InMemorySideLedgers());
        List<ServiceBundle> services = List.of(new ServiceBundle("permit", FILES, Map.of()));
        EngineConfig config = new EngineConfig(
                        "engine-1", DatabaseFixture.in(directory), Clock.systemUTC(), services, Map.of(), false)
                .withTimers(TestTimers.FAST)
                .withArchiveDelay(Duration.ZERO);
        engine = ShardedEngine.start(config, main, KEYS);
        RETRY.addShard(engine.shards(), "east", "31");
        appeals = engine.service(AppealService.class);
    }

    private void complete(Actor clerk, String number) {
        RETRY.complete(
                engine.tasks(),
                clerk,
                engine.tasks().inbox(clerk, number).getFirst().id(),
                Map.of());
        nodeOf(number).runBackgroundTasks();
    }

    private EngineNode nodeOf(String number) {
        return (EngineNode) engine.shards().engine(engine.shards().shardOf(number));
    }

    private AppealService.Appeal appealAgainst(String original) {
        return appeals.overview(applicant, original).against().orElseThrow();
    }

    private String refuseAndAppeal(String district) {
        String original = RelocationServiceFixture.submit(
                engine, applicant, "permit", Map.of("district", district, "home", "1 Poplar Road"));
        RETRY.attach(
                engine.documents(), applicant, original, "%PDF-1.4\n%%EOF".getBytes(StandardCharsets.UTF_8), Set.of());
        complete(AMR_LI, original);
        assertThat(engine.cases().summary(applicant, original).ended()).isPresent();
        RETRY.run(() -> appeals.lodge(applicant, original, "It is wrong."));
        nodeOf(original).runBackgroundTasks();
        return original;
    }

    @Test
    void archivedCaseIsReviewedAndReopenedInItsOwnShard() {
        String original = refuseAndAppeal("3101");
        String appeal = appealAgainst(original).number();
        String task = engine.tasks().inbox(AMR_WANG, appeal).getFirst().id();
        assertThatThrownBy(() -> engine.tasks().claim(AMR_LI, task))
                .isInstanceOfSatisfying(
                        EngineException.class, error -> assertThat(error.code()).isEqualTo("appeal.recused"));
        assertThat(engine.cases().view(AMR_WANG, original).fields())
                .anyMatch(field -> field.value().equals(Optional.of("1 Poplar Road")));

        complete(AMR_WANG, appeal);

        String newCase = appealAgainst(original).newCase().orElseThrow();
        assertThat(List.of(appeal, newCase)).map(engine.shards()::shardOf).containsOnly("east");
        assertThat(engine.documents().documentSet(applicant, newCase).documents())
                .map(Document::state)
                .containsExactly(DocumentService.State.SHOWN);
    }

    @Test
    void operatorWhoDecidedCannotChangeTheAppeal() {
        String appeal = appealAgainst(refuseAndAppeal("6501")).number();
        Actor operator = new Actor(AMR_LI.personId(), "it", Set.of(Actor.Role.PROCESS_OPERATOR), Set.of());

        assertThatThrownBy(() -> engine.service(ProcessAdminService.class)
                        .setCaseSuspended(operator, appeal, true, ProcessAdminService.Reason.DEPARTMENT_ASKED))
                .isInstanceOfSatisfying(
                        EngineException.class, error -> assertThat(error.code()).isEqualTo("appeal.recused"));
    }

    @Test
    void erasedAnswersOpenNoCase() {
        String original = refuseAndAppeal("6501");
        KEYS.eraseAll(List.of(applicant.personId()));

        complete(AMR_WANG, appealAgainst(original).number());

        assertThat(appealAgainst(original).newCase()).isEmpty();
        assertThat(appeals.answers(applicant, original)).containsOnlyKeys("district");
    }
}
