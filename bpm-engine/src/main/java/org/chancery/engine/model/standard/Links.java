package org.chancery.engine.model.standard;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.model.Bpmn;
import org.w3c.dom.Element;

/** Checks that a link throw event has one matching catch event in the same scope (§10.5.4, §10.5.5). */
final class Links {

    private Links() {}

    static void check(Scope scope, Faults faults) {
        Map<String, Node> landings = landings(scope);
        Set<Node> used = new HashSet<>();
        scope.all("intermediateThrowEvent")
                .forEach(event -> name(event).ifPresent(name -> {
                    Optional<Node> landing = target(event).or(() -> Optional.ofNullable(landings.get(name)));
                    landing.ifPresent(used::add);
                    if (landing.isEmpty()) {
                        faults.add(event.element(), "bpmn.link-nowhere", name);
                    } else if (!name(landing.get()).orElseThrow().equals(name)) {
                        faults.add(event.element(), "unrunnable.link-by-name", name);
                    }
                }));
        scope.all("intermediateCatchEvent")
                .forEach(event -> name(event).ifPresent(name -> {
                    if (landings.get(name) != event) {
                        faults.add(event.element(), "bpmn.link-twice", name);
                    } else if (!used.contains(event)) {
                        faults.add(event.element(), "bpmn.link-unused", name);
                    }
                }));
    }

    /** The standard also allows a link to reference its target definition. */
    private static Optional<Node> target(Node thrown) {
        Definitions file = thrown.scope().file();
        return thrown.definition("link").stream()
                .flatMap(Bpmn::children)
                .filter(at -> Bpmn.is(at, "target"))
                .flatMap(at -> file.find(at.getTextContent()).stream())
                .flatMap(definition -> definition.getParentNode() instanceof Element event
                        ? thrown.scope().node(event.getAttribute("id")).stream()
                        : Stream.empty())
                .filter(event -> event.is("intermediateCatchEvent") && event.has("link"))
                .findFirst();
    }

    /** The engine resolves link names per file, not per scope. */
    static void across(Definitions file, Faults faults) {
        Set<String> seen = new HashSet<>();
        for (Scope scope : file.scopes()) {
            landings(scope).forEach((name, event) -> {
                if (!file.isOnlyDrawn(event.element()) && !seen.add(name)) {
                    faults.add(event.element(), "unrunnable.link-name", name);
                }
            });
        }
    }

    /** Returns the first link catch event for each name. */
    static Map<String, Node> landings(Scope scope) {
        Map<String, Node> landings = new LinkedHashMap<>();
        scope.all("intermediateCatchEvent")
                .forEach(event -> name(event).ifPresent(name -> landings.putIfAbsent(name, event)));
        return landings;
    }

    static Optional<String> name(Node event) {
        return event.definition("link").map(link -> link.getAttribute("name"));
    }
}
