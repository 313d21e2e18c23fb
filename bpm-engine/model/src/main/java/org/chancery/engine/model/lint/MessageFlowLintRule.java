package org.chancery.engine.model.lint;

import java.util.Optional;
import org.chancery.engine.model.graph.BpmnDefinitions;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;

/** Checks that a message flow connects a valid sender and receiver in different pools (§7.6.2, §9.4). */
final class MessageFlowLintRule {

    private MessageFlowLintRule() {}

    static void check(BpmnDefinitions file, LintReport report) {
        for (Element flow : file.elements()) {
            if (BpmnDom.is(flow, "messageFlow")) {
                check(file, flow, report);
            }
        }
    }

    private static void check(BpmnDefinitions file, Element flow, LintReport report) {
        Optional<Element> source = file.find(flow.getAttribute("sourceRef"));
        Optional<Element> target = file.find(flow.getAttribute("targetRef"));
        if (source.filter(at -> !isValidEndpoint(file, at, true)).isPresent()) {
            report.add(flow, "bpmn.message-source");
        }
        if (target.filter(at -> !isValidEndpoint(file, at, false)).isPresent()) {
            report.add(flow, "bpmn.message-target");
        }
        Optional<Element> from = source.flatMap(at -> pool(file, at));
        if (from.isPresent() && from.equals(target.flatMap(at -> pool(file, at)))) {
            report.add(flow, "bpmn.message-in-pool");
        }
    }

    private static boolean isValidEndpoint(BpmnDefinitions file, Element end, boolean sending) {
        return BpmnDom.is(end, "participant")
                || BpmnDom.is(end, "choreographyTask")
                || file.node(end.getAttribute("id"))
                        .filter(node -> node.isActivity() || node.hasTrigger("message") && node.isThrowing() == sending)
                        .isPresent();
    }

    /** A pool is identified by its process or, if it has none, by its participant. */
    private static Optional<Element> pool(BpmnDefinitions file, Element end) {
        return BpmnDom.is(end, "participant")
                ? file.find(end.getAttribute("processRef")).or(() -> Optional.of(end))
                : BpmnDefinitions.processOf(end);
    }
}
