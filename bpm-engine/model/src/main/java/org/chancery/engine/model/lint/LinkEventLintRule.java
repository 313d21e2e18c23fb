package org.chancery.engine.model.lint;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.model.graph.BpmnDefinitions;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;
import org.w3c.dom.Element;

/** Checks that a link throw event has one matching catch event in the same scope (§10.5.4, §10.5.5). */
final class LinkEventLintRule {

    private LinkEventLintRule() {}

    static void check(BpmnScope scope, LintReport report) {
        Map<String, BpmnNode> catchEvents = scope.linkTargets();
        Set<BpmnNode> used = new HashSet<>();
        scope.nodesOfKind("intermediateThrowEvent")
                .forEach(event -> event.linkName().ifPresent(name -> {
                    Optional<BpmnNode> catchEvent = explicitTarget(event).or(event::linkTarget);
                    catchEvent.ifPresent(used::add);
                    if (catchEvent.isEmpty()) {
                        report.add(event.element(), "bpmn.link-nowhere", name);
                    } else if (!catchEvent.get().linkName().orElseThrow().equals(name)) {
                        report.add(event.element(), "unrunnable.link-by-name", name);
                    }
                }));
        scope.nodesOfKind("intermediateCatchEvent")
                .forEach(event -> event.linkName().ifPresent(name -> {
                    if (catchEvents.get(name) != event) {
                        report.add(event.element(), "bpmn.link-twice", name);
                    } else if (!used.contains(event)) {
                        report.add(event.element(), "bpmn.link-unused", name);
                    }
                }));
    }

    /** The standard also allows a link to reference its target definition. */
    private static Optional<BpmnNode> explicitTarget(BpmnNode thrown) {
        BpmnDefinitions file = thrown.scope().file();
        return thrown.definition("link").stream()
                .flatMap(BpmnDom::children)
                .filter(at -> BpmnDom.is(at, "target"))
                .flatMap(at -> file.find(at.getTextContent()).stream())
                .flatMap(definition -> definition.getParentNode() instanceof Element event
                        ? thrown.scope().node(event.getAttribute("id")).stream()
                        : Stream.empty())
                .filter(event -> event.is("intermediateCatchEvent") && event.hasTrigger("link"))
                .findFirst();
    }

    /** The engine resolves link names per file, not per scope. */
    static void checkAcrossScopes(BpmnDefinitions file, LintReport report) {
        Set<String> seen = new HashSet<>();
        for (BpmnScope scope : file.scopes()) {
            scope.linkTargets().forEach((name, event) -> {
                if (!file.isDocumentationOnly(event.element()) && !seen.add(name)) {
                    report.add(event.element(), "unrunnable.link-name", name);
                }
            });
        }
    }
}
