package org.chancery.engine.model.lint;

import java.util.List;
import java.util.function.BiConsumer;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDefinitions;
import org.chancery.engine.model.graph.BpmnScope;

/** Applies all lint rules to one BPMN file. Needs no engine. Thread-safe. */
public final class BpmnLinter {

    private static final List<BiConsumer<BpmnDefinitions, LintReport>> FILE_RULES = List.of(
            IdLintRule::check,
            ReferenceLintRule::check,
            DiagramLintRule::check,
            MessageFlowLintRule::check,
            ProcessLintRule::check,
            LinkEventLintRule::checkAcrossScopes);

    private static final List<BiConsumer<BpmnScope, LintReport>> SCOPE_RULES = List.of(
            SequenceFlowLintRule::check,
            ConnectivityLintRule::check,
            ReachabilityLintRule::check,
            FlowConditionLintRule::check,
            GatewayLintRule::check,
            EventGatewayLintRule::check,
            DeadlockLintRule::check,
            StartEventLintRule::check,
            EventTriggerLintRule::check,
            BoundaryEventLintRule::check,
            CatchEventLintRule::check,
            TimerLintRule::check,
            LinkEventLintRule::check,
            CompensationLintRule::check,
            TransactionLintRule::check,
            ActivityLintRule::check,
            LoopLintRule::check,
            ExtensionLintRule::check);

    private final List<Finding> findings;

    /** @param name the file name */
    public BpmnLinter(String name, BpmnDefinitions file) {
        LintReport report = new LintReport(name, file);
        FILE_RULES.forEach(rule -> rule.accept(file, report));
        file.scopes().forEach(scope -> SCOPE_RULES.forEach(rule -> rule.accept(scope, report)));
        findings = report.findings();
    }

    public List<Finding> errors() {
        return findings.stream().filter(found -> !isAdvice(found)).toList();
    }

    public List<Finding> warnings() {
        return findings.stream().filter(BpmnLinter::isAdvice).toList();
    }

    private static boolean isAdvice(Finding found) {
        return found.code().startsWith("advice.");
    }
}
