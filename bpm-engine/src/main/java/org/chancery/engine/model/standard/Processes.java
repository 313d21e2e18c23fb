package org.chancery.engine.model.standard;

import java.util.Set;
import org.chancery.engine.model.Bpmn;

/** Checks that a file has executable processes (§10.1). The engine silently ignores all others. */
final class Processes {

    private static final Set<String> CHOREOGRAPHY = Set.of("choreographyTask", "subChoreography", "callChoreography");

    private Processes() {}

    static void check(Definitions file, Faults faults) {
        if (Bpmn.is(file.root(), "definitions") && file.processes().findAny().isEmpty()) {
            faults.add(file.root(), "unrunnable.no-process");
        }
        file.processes()
                .filter(process -> !Lint.isExecutable(process))
                .forEach(process ->
                        faults.add(process, file.runs() ? "advice.only-drawn" : "unrunnable.not-executable"));
        Bpmn.children(file.root())
                .filter(at -> Bpmn.is(at, "import"))
                .forEach(at -> faults.add(at, "unrunnable.import", at.getAttribute("location")));
        for (Scope scope : file.scopes()) {
            Bpmn.children(scope.element())
                    .filter(at -> CHOREOGRAPHY.contains(at.getLocalName()))
                    .forEach(at -> faults.add(at, "bpmn.choreography")); // §8.4.8
        }
    }
}
