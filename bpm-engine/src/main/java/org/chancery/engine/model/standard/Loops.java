package org.chancery.engine.model.standard;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.model.Bpmn;
import org.w3c.dom.Element;

/** Checks that a repeated activity specifies its number of instances (§10.3.8). */
final class Loops {

    private Loops() {}

    static void check(Scope scope, Faults faults) {
        for (Node node : scope.nodes()) {
            node.children("standardLoopCharacteristics").forEach(loop -> faults.add(node, "unrunnable.standard-loop"));
            node.children("multiInstanceLoopCharacteristics").forEach(loop -> check(node, loop, faults));
        }
    }

    private static void check(Node activity, Element loop, Faults faults) {
        Optional<String> count = text(loop, "loopCardinality");
        boolean collection = text(loop, "loopDataInputRef")
                .or(() -> Bpmn.extension(loop, "collection"))
                .filter(name -> !name.isBlank())
                .isPresent();
        boolean item = text(loop, "inputDataItem")
                .or(() -> Bpmn.extension(loop, "elementVariable"))
                .isPresent();
        if (activity.isEventSubProcess()) {
            faults.add(activity, "unrunnable.repeated-handler");
        } else if (count.isPresent() && collection) {
            faults.add(activity, "unrunnable.count-and-collection");
        } else if (!collection && (count.isEmpty() || item)) {
            faults.add(activity, "unrunnable.how-often");
        }
        count.filter(text -> !text.matches("\\d{1,9}") && !Formulas.isComputed(text))
                .ifPresent(text -> faults.add(loop, "unrunnable.count", text));
        text(loop, "completionCondition")
                .filter(text -> !Formulas.isOneExpression(text)) // regardless of the declared language
                .ifPresent(text -> faults.add(loop, "unrunnable.completion", text));
        if (!Set.of("", "All").contains(loop.getAttribute("behavior"))) {
            faults.add(loop, "unrunnable.loop-ignored", "behavior");
        }
        Stream.of("loopDataOutputRef", "outputDataItem", "complexBehaviorDefinition")
                .filter(name -> text(loop, name).isPresent())
                .forEach(name -> faults.add(loop, "unrunnable.loop-ignored", name));
    }

    private static Optional<String> text(Element loop, String name) {
        return Bpmn.children(loop)
                .filter(at -> Bpmn.is(at, name))
                .map(at -> at.getTextContent().strip())
                .findFirst();
    }
}
