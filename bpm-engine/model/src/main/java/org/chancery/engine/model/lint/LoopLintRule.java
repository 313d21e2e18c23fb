package org.chancery.engine.model.lint;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;
import org.w3c.dom.Element;

/** Checks that a repeated activity specifies its number of instances (§10.3.8). */
final class LoopLintRule {

    private LoopLintRule() {}

    static void check(BpmnScope scope, LintReport report) {
        for (BpmnNode node : scope.nodes()) {
            node.children("standardLoopCharacteristics").forEach(loop -> report.add(node, "unrunnable.standard-loop"));
            node.children("multiInstanceLoopCharacteristics").forEach(loop -> check(node, loop, report));
        }
    }

    private static void check(BpmnNode activity, Element loop, LintReport report) {
        Optional<String> count = text(loop, "loopCardinality");
        boolean collection = text(loop, "loopDataInputRef")
                .or(() -> BpmnDom.extension(loop, "collection"))
                .filter(name -> !name.isBlank())
                .isPresent();
        boolean item = text(loop, "inputDataItem")
                .or(() -> BpmnDom.extension(loop, "elementVariable"))
                .isPresent();
        if (activity.isEventSubProcess()) {
            report.add(activity, "unrunnable.repeated-handler");
        } else if (count.isPresent() && collection) {
            report.add(activity, "unrunnable.count-and-collection");
        } else if (!collection && (count.isEmpty() || item)) {
            report.add(activity, "unrunnable.no-cardinality");
        }
        count.filter(text -> !text.matches("\\d{1,9}") && !ExpressionSyntaxCheck.containsExpression(text))
                .ifPresent(text -> report.add(loop, "unrunnable.count", text));
        text(loop, "completionCondition")
                .filter(text -> !ExpressionSyntaxCheck.isSingleExpression(text)) // regardless of the declared language
                .ifPresent(text -> report.add(loop, "unrunnable.completion", text));
        if (!Set.of("", "All").contains(loop.getAttribute("behavior"))) {
            report.add(loop, "unrunnable.loop-ignored", "behavior");
        }
        Stream.of("loopDataOutputRef", "outputDataItem", "complexBehaviorDefinition")
                .filter(name -> text(loop, name).isPresent())
                .forEach(name -> report.add(loop, "unrunnable.loop-ignored", name));
    }

    private static Optional<String> text(Element loop, String name) {
        return BpmnDom.children(loop, name)
                .map(at -> at.getTextContent().strip())
                .findFirst();
    }
}
