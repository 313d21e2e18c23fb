package org.chancery.console.sla;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.IntFunction;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.bundle.ServiceTaskHandler;
import org.chancery.engine.api.sla.BusinessCalendar;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.sla.SlaPolicy.Days;
import org.chancery.engine.api.sla.SlaService.Pause;
import org.chancery.processes.LegalBusinessCalendar;
import org.chancery.rules.TestCalendar;

/** A one-task service whose time limits are selected by a number in the application. */
final class SlaServiceFixture {

    static final String KEY = "timed";

    /** The only limit for which the calendar wrongly adds a day. */
    static final Days MISCOUNTED = Days.working(7);

    private static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <process id="timed" name="Timed" isExecutable="true">
                <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f1" sourceRef="applied" targetRef="accept"/>
                <serviceTask id="accept" name="Accept" camunda:delegateExpression="${accept}"/>
                <sequenceFlow id="f2" sourceRef="accept" targetRef="decide"/>
                <userTask id="decide" name="Decide" camunda:candidateGroups="amr" camunda:formRef="apply"
                  camunda:formRefBinding="deployment" camunda:dueDate="${statutoryDue}"/>
                <sequenceFlow id="f3" sourceRef="decide" targetRef="done"/>
                <endEvent id="done"/>
              </process>
            </definitions>""";

    private static final String FORM = """
            {"id":"apply","components":[{"type":"number","key":"script","properties":{"privacy":"public"}}]}""";

    private SlaServiceFixture() {}

    static ServiceBundle bundle(IntFunction<SlaPolicy> limits) {
        ServiceTaskHandler accept = context -> context.startClock(
                limits.apply(((Number) context.variable("script").orElseThrow()).intValue()));
        return new ServiceBundle(
                KEY,
                Map.of(
                        "timed.bpmn", BPMN.getBytes(StandardCharsets.UTF_8),
                        "apply.form", FORM.getBytes(StandardCharsets.UTF_8)),
                Map.of("accept", accept),
                Optional.of(new MiscountingCalendar(new LegalBusinessCalendar(TestCalendar.legalClock()))));
    }

    private record MiscountingCalendar(BusinessCalendar delegate) implements BusinessCalendar {

        @Override
        public Instant deadline(Instant from, Days days, List<Pause> pauses) {
            return delegate.deadline(from, days, pauses).plus(Duration.ofDays(days.equals(MISCOUNTED) ? 1 : 0));
        }

        @Override
        public ZoneId zone() {
            return delegate.zone();
        }

        @Override
        public LocalTime closingTime() {
            return delegate.closingTime();
        }

        @Override
        public int remainingDays(Instant from, Days days, List<Pause> pauses, Instant now) {
            return delegate.remainingDays(from, days, pauses, now);
        }

        @Override
        public Instant startOfLastDays(Instant from, Instant end, int workingDays) {
            return delegate.startOfLastDays(from, end, workingDays);
        }

        @Override
        public Excerpt excerpt(Instant from, Instant end) {
            return delegate.excerpt(from, end);
        }

        @Override
        public SortedMap<Integer, Excerpt> years() {
            return delegate.years();
        }
    }
}
