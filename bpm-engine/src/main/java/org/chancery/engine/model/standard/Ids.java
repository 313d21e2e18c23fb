package org.chancery.engine.model.standard;

import java.util.HashSet;
import java.util.Set;
import org.chancery.engine.model.Bpmn;
import org.w3c.dom.Element;

/** Checks that ids are unique (§8.3.1) and that every step has one, since records identify steps by id. */
final class Ids {

    private Ids() {}

    static void check(Definitions file, Faults faults) {
        Set<String> seen = new HashSet<>();
        for (Element at : file.elements()) {
            String id = at.getAttribute("id");
            if (!id.isEmpty() && !seen.add(id)) {
                faults.add(at, "bpmn.duplicate-id", id);
            }
            if (id.isBlank() && (Node.isFlowNode(at) || Bpmn.is(at, "process"))) {
                faults.add(at, "unrunnable.no-id", at.getLocalName());
            }
            // Operaton trims ids, but the authorisation and conformance checks that also parse the file do not
            if (!id.isBlank() && !id.equals(id.strip())) {
                faults.add(at, "unrunnable.padded-id", id.strip());
            }
        }
    }
}
