package org.chancery.features.monitors.engine;

import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.spi.scenario.ScenarioAssertion;
import org.chancery.engine.spi.scenario.ScenarioContext;
import org.chancery.engine.spi.scenario.ScenarioExtension.Sentence;
import org.chancery.engine.spi.scenario.ScenarioLine;
import org.chancery.engine.spi.scenario.ScenarioStepException;
import org.chancery.engine.spi.scenario.SentenceWording;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.alerts.AlertService.State;
import org.chancery.features.monitors.MonitorService;
import org.chancery.features.monitors.MonitorService.AlertSummary;

/** The scenario sentences about alerts. They name a subject as an account, or as the key of an entry. */
final class MonitorSentences {

    private static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Role.AUDITOR), Set.of());
    private static final List<String> PRIORITIES = List.of("RED", "YELLOW", "BLUE");

    static final List<Sentence> ALL = List.of(
            sentence(
                    "<subject> has a <priority> alert <rule> with <number> transfers",
                    "<对象> 有 <等级> 告警 <规则> 涉及 <数目> 笔转账",
                    false,
                    MonitorSentences::assertAlert),
            sentence(
                    "<subject> has no alert <rule>|<subject> has no alerts",
                    "<对象> 没有告警 <规则>|<对象> 没有任何告警",
                    false,
                    (line, scenario) -> ScenarioAssertion.assertEqual(
                            List.of(), describe(findActive(scenario, line.argument(0), line.argument(1))))),
            sentence(
                    "<group> opens a case for the alert <rule> of <subject>",
                    "<部门> 就告警 <规则> 对 <对象> 立案",
                    true,
                    MonitorSentences::openCase),
            sentence(
                    "continue with the case of the alert <rule> of <subject>",
                    "转到告警 <规则> 对 <对象> 所立的办件",
                    true,
                    (line, scenario) -> selectCase(scenario, require(scenario, line.argument(1), line.argument(0)))));

    private MonitorSentences() {}

    private static Sentence sentence(
            String english, String chinese, boolean isAction, BiConsumer<ScenarioLine, ScenarioContext> step) {
        return new Sentence(new SentenceWording(english, chinese), isAction, step);
    }

    private static void assertAlert(ScenarioLine line, ScenarioContext scenario) {
        String expected = String.join(" ", line.argument(2), line.argument(1), line.argument(3));
        List<String> found = describe(findActive(scenario, line.argument(0), ""));
        ScenarioAssertion.assertEqual(expected, found.contains(expected) ? expected : found);
    }

    private static List<String> describe(List<AlertSummary> alerts) {
        return alerts.stream()
                .map(found -> "%s %s %s"
                        .formatted(
                                found.alert().rule(),
                                PRIORITIES.get(found.alert().priority() - 1),
                                found.transfers().size()))
                .toList();
    }

    private static void openCase(ScenarioLine line, ScenarioContext scenario) {
        AlertService alerts = scenario.service(AlertService.class);
        Actor clerk = scenario.actor(line.argument(0));
        String id = require(scenario, line.argument(2), line.argument(1)).id();
        alerts.openCase(clerk, id, "Opened in a scenario");
        selectCase(scenario, alerts.get(clerk, id));
    }

    private static void selectCase(ScenarioContext scenario, Alert alert) {
        scenario.addCase(alert.caseNumber().orElseThrow(() -> new ScenarioStepException("monitor.scenario-no-case")));
    }

    private static Alert require(ScenarioContext scenario, String subject, String rule) {
        return findActive(scenario, subject, rule).stream()
                .findFirst()
                .orElseThrow(() -> new ScenarioStepException("monitor.scenario-no-alert", "name", rule))
                .alert();
    }

    /** @param rule empty for any */
    private static List<AlertSummary> findActive(ScenarioContext scenario, String subject, String rule) {
        return findAll(scenario.service(MonitorService.class))
                .filter(found ->
                        found.subject().equals(subject) && found.alert().state() != State.CLEARED)
                .filter(found -> rule.isEmpty() || found.alert().rule().equals(rule))
                .toList();
    }

    /** Returns the file's hash and the id of each row that is in an alert's evidence. */
    static List<List<String>> findMatchedRows(MonitorService monitors) {
        return findAll(monitors)
                .flatMap(found -> monitors.evidence(AUDITOR, found.alert().id()).stream())
                .map(evidence -> List.of(evidence.model(), evidence.row()))
                .toList();
    }

    private static Stream<AlertSummary> findAll(MonitorService monitors) {
        return Stream.iterate(
                        monitors.listAlerts(AUDITOR, ""),
                        page -> !page.isEmpty(),
                        page -> monitors.listAlerts(
                                AUDITOR, page.getLast().alert().id()))
                .flatMap(List::stream);
    }
}
