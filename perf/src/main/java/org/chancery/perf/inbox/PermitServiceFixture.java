package org.chancery.perf.inbox;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.bundle.ServiceBundle;

/** A service with a single task for one department. 100,000 open business registrations would need 15 million rows. */
final class PermitServiceFixture {

    static final int DISTRICTS = 12;
    static final int CLERKS = 20;

    /** The serial number and company of the business registration from which all ended cases are copied. */
    static final long ENDED_SERIAL = 0;

    static final String ENDED_COMPANY = "乌鲁木齐云杉" + ENDED_SERIAL + "软件有限公司";
    static final Actor FOUNDER = new Actor("p-founder", "public", Set.of(Role.APPLICANT), Set.of());

    private static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="bench" id="d">
              <process id="permit" name="Permit" isExecutable="true">
                <extensionElements><camunda:properties>
                  <camunda:property name="jurisdiction" value="district"/>
                  <camunda:property name="inboxColumns" value="district, capital"/></camunda:properties></extensionElements>
                <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f1" sourceRef="applied" targetRef="check"/>
                <userTask id="check" name="Check" camunda:candidateGroups="amr" camunda:formRef="check"
                  camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f2" sourceRef="check" targetRef="done"/>
                <endEvent id="done"/>
              </process>
            </definitions>""";

    private static final String FORM = """
            {"id":"%s","components":[
              {"type":"textfield","key":"company","readonly":%2$s,"properties":{"privacy":"public","title":"true"}},
              {"type":"textfield","key":"district","readonly":%2$s,"properties":{"privacy":"public"}},
              {"type":"textfield","key":"address","readonly":%2$s,"properties":{"privacy":"public"}},
              {"type":"textfield","key":"capital","readonly":%2$s,"properties":{"privacy":"public"}},
              {"type":"textfield","key":"citizen","readonly":%2$s,"properties":{"subject":"citizen"}}]}""";

    private PermitServiceFixture() {}

    static ServiceBundle bundle() {
        return new ServiceBundle(
                "permit",
                Map.of(
                        "permit.bpmn", BPMN.getBytes(StandardCharsets.UTF_8),
                        "apply.form", FORM.formatted("apply", false).getBytes(StandardCharsets.UTF_8),
                        "check.form", FORM.formatted("check", true).getBytes(StandardCharsets.UTF_8)),
                Map.of());
    }

    /** Returns the public values of the case with this serial number. */
    static Map<String, String> values(long serial) {
        return Map.of(
                "company", "乌鲁木齐云杉" + serial * 7919 % 1_000_003 + "软件有限公司",
                "district", district(serial),
                "address", "示范路" + serial % 997 + "号" + serial % 101 + "室",
                "capital", serial * 104_729 % 9_000_000 + ".00");
    }

    /** Returns a clerk's user name, which is also the person id. Clerks are numbered from 0. */
    static String clerk(int index) {
        return "clerk-" + index;
    }

    /** Returns the hours from data loading until the case is due. */
    static long hoursLeft(long serial) {
        return serial * 37 % 241 - 24;
    }

    static String district(long serial) {
        return String.valueOf(650_101 + serial % DISTRICTS);
    }

    static String citizen(long serial) {
        return "6501021990%08d".formatted(serial);
    }
}
