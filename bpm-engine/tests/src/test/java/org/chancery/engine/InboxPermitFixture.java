package org.chancery.engine;

import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.task.InboxService.Filter;
import org.chancery.engine.api.task.InboxService.Row;
import org.chancery.engine.api.task.InboxService.Sort;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.fixtures.TestFiles;

/** A service for inbox tests: one task for the registry, then one for the tax office. */
final class InboxPermitFixture {

    static final Actor CHIEF = new Actor("p-chief", "amr", Set.of(Role.CLERK, Role.SUPERVISOR), Set.of("amr"));
    static final String LATER = "2099-01-01T00:00:00";

    private static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <process id="permit" name="Permit" isExecutable="true">
                <extensionElements><camunda:properties>
                  <camunda:property name="jurisdiction" value="district"/>
                  <camunda:property name="inboxColumns" value="%s"/></camunda:properties></extensionElements>
                <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f1" sourceRef="applied" targetRef="check"/>
                <userTask id="check" name="Check" camunda:candidateGroups="amr" camunda:dueDate="${due}"
                  camunda:formRef="check" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f2" sourceRef="check" targetRef="tax"/>
                <userTask id="tax" name="Tax" camunda:candidateGroups="tax" camunda:formRef="tax"
                  camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f3" sourceRef="tax" targetRef="done"/>
                <endEvent id="done"/>
              </process>
            </definitions>""";

    private static final String APPLY = """
            {"id":"apply","components":[
              {"type":"textfield","key":"company","properties":{"privacy":"public","title":"true"}},
              {"type":"textfield","key":"district","properties":{"privacy":"public"}},
              {"type":"textfield","key":"due","properties":{"privacy":"public"}},
              {"type":"textfield","key":"address","properties":{"privacy":"public"}},
              {"type":"number","key":"capital","properties":{"privacy":"public"}},
              {"type":"textfield","key":"citizen","properties":{"subject":"citizen"}},
              {"type":"dynamiclist","path":"holders","components":[{"type":"textfield","key":"name"}]}]}""";

    private static final String CHECK = """
            {"id":"check","components":[
              {"type":"textfield","key":"address","readonly":true,"properties":{"privacy":"public"}},
              {"type":"textfield","key":"citizen","readonly":true},
              {"type":"dynamiclist","path":"holders","readonly":true,"components":[{"type":"textfield","key":"name"}]},
              {"type":"textfield","key":"licence","properties":{"privacy":"public","result":"true"}},
              {"type":"textfield","key":"doubt","properties":{"privacy":"public"}}]}""";

    private static final String TAX = """
            {"id":"tax","components":[
              {"type":"textfield","key":"licence","readonly":true,"properties":{"privacy":"public"}}]}""";

    private InboxPermitFixture() {}

    static Map<String, byte[]> files(String columns) {
        return TestFiles.files(
                "permit.bpmn", BPMN.formatted(columns), "apply.form", APPLY, "check.form", CHECK, "tax.form", TAX);
    }

    static ServiceBundle bundle() {
        return new ServiceBundle("permit", files("capital, licence"), Map.of());
    }

    /** @return the case number */
    static String submit(Engine engine, String district, String company, Map<String, Object> more) {
        return submit(engine, FOUNDER, district, company, more);
    }

    static String submit(Engine engine, Actor applicant, String district, String company, Map<String, Object> more) {
        Map<String, Object> form = new HashMap<>(Map.of("company", company, "district", district, "due", LATER));
        form.putAll(more);
        return engine.cases().start(applicant, "permit", form, UUID.randomUUID().toString());
    }

    static String task(Engine engine, Actor actor, String number) {
        return engine.tasks().inbox(actor, number).getFirst().id();
    }

    static List<Row> rows(Engine engine, Actor actor, Filter filter, Sort sort) {
        return engine.inboxes()
                .page(actor, filter, sort, 0, UserTaskService.MAX_RESULTS)
                .rows();
    }

    /** Returns the titles of all matching tasks, most urgent first. */
    static List<String> titles(Engine engine, Actor actor, Filter filter) {
        return rows(engine, actor, filter, Sort.URGENCY).stream()
                .map(row -> row.task().title())
                .toList();
    }
}
