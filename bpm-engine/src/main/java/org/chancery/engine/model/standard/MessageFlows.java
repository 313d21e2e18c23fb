package org.chancery.engine.model.standard;

import java.util.Optional;
import org.chancery.engine.model.Bpmn;
import org.w3c.dom.Element;

/** Checks that a message flow connects a valid sender and receiver in different pools (§7.6.2, §9.4). */
final class MessageFlows {

    private MessageFlows() {}

    static void check(Definitions file, Faults faults) {
        for (Element flow : file.elements()) {
            if (Bpmn.is(flow, "messageFlow")) {
                check(file, flow, faults);
            }
        }
    }

    private static void check(Definitions file, Element flow, Faults faults) {
        Optional<Element> source = file.find(flow.getAttribute("sourceRef"));
        Optional<Element> target = file.find(flow.getAttribute("targetRef"));
        if (source.filter(at -> !fits(file, at, true)).isPresent()) {
            faults.add(flow, "bpmn.message-source");
        }
        if (target.filter(at -> !fits(file, at, false)).isPresent()) {
            faults.add(flow, "bpmn.message-target");
        }
        Optional<Element> from = source.flatMap(at -> pool(file, at));
        if (from.isPresent() && from.equals(target.flatMap(at -> pool(file, at)))) {
            faults.add(flow, "bpmn.message-in-pool");
        }
    }

    private static boolean fits(Definitions file, Element end, boolean sending) {
        return Bpmn.is(end, "participant")
                || Bpmn.is(end, "choreographyTask")
                || file.node(end.getAttribute("id"))
                        .filter(node -> node.isActivity() || node.has("message") && node.isThrowing() == sending)
                        .isPresent();
    }

    /** A pool is identified by its process or, if it has none, by its participant. */
    private static Optional<Element> pool(Definitions file, Element end) {
        return Bpmn.is(end, "participant")
                ? file.find(end.getAttribute("processRef")).or(() -> Optional.of(end))
                : Definitions.processOf(end);
    }
}
