package org.chancery.engine.model.standard;

import java.util.List;
import java.util.function.BiConsumer;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.w3c.dom.Element;

/** Applies all lint rules to one BPMN file. Needs no engine. Thread-safe. */
public final class Lint {

    private static final List<BiConsumer<Definitions, Faults>> OF_THE_FILE =
            List.of(Ids::check, References::check, MessageFlows::check, Processes::check, Links::across);

    private static final List<BiConsumer<Scope, Faults>> OF_EACH_SCOPE = List.of(
            SequenceFlows::check,
            Connections::check,
            Paths::check,
            Conditions::check,
            Gateways::check,
            EventGateways::check,
            Deadlocks::check,
            StartEvents::check,
            Triggers::check,
            BoundaryEvents::check,
            Catchers::check,
            Timers::check,
            Links::check,
            Compensation::check,
            Transactions::check,
            Activities::check,
            Loops::check,
            Settings::check);

    private final List<Finding> findings;

    /**
     * @param name the file name
     * @param root the document element; its depth must be bounded, because traversal is recursive
     */
    public Lint(String name, Element root) {
        Definitions file = new Definitions(root);
        Faults faults = new Faults(name, file);
        OF_THE_FILE.forEach(rule -> rule.accept(file, faults));
        file.scopes().forEach(scope -> OF_EACH_SCOPE.forEach(rule -> rule.accept(scope, faults)));
        findings = faults.findings();
    }

    /** Returns whether the engine treats this {@code <process>} as executable. */
    public static boolean isExecutable(Element process) {
        return "true".equals(process.getAttribute("isExecutable").strip());
    }

    public List<Finding> errors() {
        return findings.stream().filter(found -> !isAdvice(found)).toList();
    }

    public List<Finding> warnings() {
        return findings.stream().filter(Lint::isAdvice).toList();
    }

    private static boolean isAdvice(Finding found) {
        return found.code().startsWith("advice.");
    }
}
