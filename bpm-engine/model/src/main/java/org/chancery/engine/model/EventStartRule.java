package org.chancery.engine.model;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.timer.TimerSchedule;
import org.w3c.dom.Element;

/** Checks the start events that open a case without an application. */
final class EventStartRule implements ModelRule {

    private static final Duration MIN_CYCLE = Duration.ofMinutes(1);

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        return files.executableProcesses().flatMap(EventStartRule::checkStarts);
    }

    private static Stream<Finding> checkStarts(ParsedDeployment.Process process) {
        return process.scope().starts().stream()
                .filter(start -> !start.definitions().isEmpty())
                .flatMap(start -> findProblem(process.scope().element(), start).stream()
                        .map(code -> ModelRule.finding(process.file(), start.element(), code, Map.of())));
    }

    private static Optional<String> findProblem(Element process, BpmnNode start) {
        if (start.scope().starts().stream().allMatch(any -> any.hasTrigger("conditional"))) {
            return Optional.of("model.start-conditional");
        }
        if (BpmnDom.property(process, ProcessMetadataParser.OPENED_BY).isPresent()
                && start.scope().starts().stream()
                        .noneMatch(any -> any.definitions().isEmpty())) {
            return Optional.of("model.start-opened");
        }
        boolean applicantTask = BpmnDom.walk(process)
                .flatMap(task -> BpmnDom.extension(task, "assignee").stream())
                .anyMatch(assignee -> assignee.strip().equals(TaskAssignmentRule.APPLICANT));
        if (applicantTask
                || BpmnDom.walk(process).anyMatch(property -> BpmnDom.isProperty(property, PartyRule.PARTY))
                || BpmnDom.formKey(start.element()).isPresent()) {
            return Optional.of("model.start-applicant");
        }
        return start.definition("timer").stream()
                .flatMap(BpmnDom::children)
                .filter(time -> time.getLocalName().startsWith("time"))
                .map(time -> time.getTextContent().strip())
                .filter(text -> text.contains("{") || isShortCycle(text))
                .map(text -> "model.start-timer")
                .findFirst();
    }

    private static boolean isShortCycle(String text) {
        if (text.matches("(?s)\\S*[*/,-]\\S*\\s.*")) {
            return true; // a cron expression with several seconds
        }
        TimerSchedule schedule = new TimerSchedule(ZoneOffset.UTC);
        String cycle = TimerSchedule.anchor(text, Instant.EPOCH);
        try {
            return schedule.next(cycle, Instant.EPOCH)
                    .flatMap(first -> schedule.next(cycle, first).filter(first.plus(MIN_CYCLE)::isAfter))
                    .isPresent();
        } catch (RuntimeException noCycle) {
            return false; // a date, a duration, or a mistake that the linter reports
        }
    }
}
