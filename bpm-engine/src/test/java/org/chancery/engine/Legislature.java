package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.chancery.engine.Enactments.Enactment;
import org.chancery.engine.Enactments.Rule;
import org.chancery.engine.Enactments.Terms;
import org.chancery.engine.trial.TrialDatabase;

/** Drafts and releases a small service on one node. In that service, two clerks review an application in turn. */
record Legislature(Engine engine, String service) {

    static final Actor COLLEAGUE = new Actor("p-colleague", "it", Set.of(Actor.Role.ANALYST), Set.of());
    static final String GROUND = "国办发〔2026〕152号, of 2026-11-02";
    static final Terms AT_ONCE = keeping(Optional.empty());

    private static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <process id="KEY" name="Permit" isExecutable="true">
                <extensionElements><camunda:properties><camunda:property name="jurisdiction" value="district"/>
                  </camunda:properties></extensionElements>
                <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f1" sourceRef="applied" targetRef="review"/>
                <userTask id="review" camunda:candidateGroups="amr" camunda:formRef="decide"
                  camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f2" sourceRef="review" targetRef="confirm"/>
                <userTask id="confirm" camunda:candidateGroups="amr" camunda:formRef="decide"
                  camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f3" sourceRef="confirm" targetRef="done"/>
                <endEvent id="done"/>
              </process>
            </definitions>""";
    private static final String APPLY = """
            {"id":"apply","components":[{"type":"textfield","key":"district","properties":{"privacy":"public"}}]}""";
    private static final String DECIDE = """
            {"id":"decide","components":[{"type":"textfield","key":"verdict","properties":{"privacy":"public"}}]}""";

    static ModelFiles files(String service) {
        return ModelFiles.of(
                Map.of("permit.bpmn", BPMN.replace("KEY", service), "apply.form", APPLY, "decide.form", DECIDE));
    }

    /** Configures a node that bundles these files and has direct deployment disabled. */
    static EngineConfig config(String node, Path folder, Clock clock, ModelFiles shipped) {
        List<ServiceBundle> services = List.of(new ServiceBundle("permit", shipped.resources(), Map.of()));
        return new EngineConfig(node, TrialDatabase.in(folder), clock, services, Map.of(), false)
                .deployingDirectly(false);
    }

    static Terms keeping(Optional<LocalDate> effective) {
        return new Terms(GROUND, effective, Rule.KEEP, Optional.empty(), Map.of());
    }

    static void refuses(String code, ThrowingCallable act) {
        assertThatThrownBy(act)
                .isInstanceOfSatisfying(
                        EngineException.class,
                        refusal -> assertThat(
                                        refusal instanceof EngineException.InvalidInput unfit
                                                ? unfit.problems().getFirst().code()
                                                : refusal.code())
                                .as(refusal.toString())
                                .isEqualTo(code));
    }

    Enactments enactments() {
        return engine.workbench().enactments();
    }

    Drafts drafts() {
        return engine.workbench().drafts();
    }

    /** Releases the first version of the service. */
    Legislature founded() {
        enact(drafts().create(ANALYST, service, "A new permit", files(service).texts()), AT_ONCE);
        return this;
    }

    int version() {
        return enactments().periods(service).getFirst().version().version();
    }

    /** Creates a draft of the active version, with one text replaced in its BPMN. */
    String draft(String old, String replacement) {
        String draft = drafts().begin(ANALYST, new Edition.Deployed(service, version()), "A change");
        edit(ANALYST, draft, old, replacement);
        return draft;
    }

    /** Creates a draft that changes only the process name. */
    String draft() {
        return draft("name=\"Permit", "name=\"Permit, amended");
    }

    void edit(Actor editor, String draft, String old, String replacement) {
        String diagram = drafts().files(editor, last(draft)).texts().get("permit.bpmn");
        drafts().save(editor, last(draft), Map.of("permit.bpmn", diagram.replace(old, replacement)), Set.of());
    }

    Edition.Drafted last(String draft) {
        return drafts().draft(ANALYST, draft).last();
    }

    Enactments.Evidence evidence(String draft) {
        return engine.workbench().evidence(ANALYST, last(draft));
    }

    String propose(String draft, Terms terms) {
        return enactments().propose(ANALYST, terms, evidence(draft));
    }

    String enact(String draft, Terms terms) {
        String id = propose(draft, terms);
        enactments().approve(COLLEAGUE, id);
        return id;
    }

    Enactment newest(String draft) {
        return enactments().ofDraft(ANALYST, draft).getFirst();
    }

    String file(String district) {
        return Moving.file(engine, FOUNDER, service, Map.of("district", district));
    }

    Operations.Course course(String number) {
        return engine.workplace().operations().course(ADMIN, number);
    }

    /** Returns the main ledger's public records that contain this transition type and this text. */
    List<String> told(String type, String text) {
        return engine.ledger().leaves(0, engine.ledger().head().size()).stream()
                .map(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8))
                .filter(record -> record.contains("\"type\":\"" + type + "\"") && record.contains(text))
                .toList();
    }
}
