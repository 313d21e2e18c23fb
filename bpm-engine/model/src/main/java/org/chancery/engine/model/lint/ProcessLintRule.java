package org.chancery.engine.model.lint;

import java.util.Set;
import org.chancery.engine.model.graph.BpmnDefinitions;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnScope;

/** Checks that a file has executable processes (§10.1). The engine silently ignores all others. */
final class ProcessLintRule {

    private static final Set<String> CHOREOGRAPHY = Set.of("choreographyTask", "subChoreography", "callChoreography");

    private ProcessLintRule() {}

    static void check(BpmnDefinitions file, LintReport report) {
        if (BpmnDom.is(file.root(), "definitions") && file.processes().findAny().isEmpty()) {
            report.add(file.root(), "unrunnable.no-process");
        }
        file.processes()
                .filter(process -> !BpmnDom.isExecutable(process))
                .forEach(process -> report.add(
                        process, file.hasExecutableProcess() ? "advice.not-executable" : "unrunnable.not-executable"));
        BpmnDom.children(file.root(), "import")
                .forEach(at -> report.add(at, "unrunnable.import", at.getAttribute("location")));
        for (BpmnScope scope : file.scopes()) {
            BpmnDom.children(scope.element())
                    .filter(at -> CHOREOGRAPHY.contains(at.getLocalName()))
                    .forEach(at -> report.add(at, "bpmn.choreography")); // §8.4.8
        }
    }
}
