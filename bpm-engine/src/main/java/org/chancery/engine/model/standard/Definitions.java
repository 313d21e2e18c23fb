package org.chancery.engine.model.standard;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.model.Bpmn;
import org.w3c.dom.Element;

/** A BPMN file (§8.2.1), with its elements indexed by id. */
final class Definitions {

    private final Element root;
    private final List<Element> elements = new ArrayList<>();
    private final Map<String, Element> byId = new HashMap<>();
    private final Map<String, List<String>> associations = new HashMap<>();
    private final Map<Element, Scope> scopes = new LinkedHashMap<>();
    private final Map<Element, Node> nodes = new HashMap<>();
    private final boolean runs;
    private final boolean imports;

    Definitions(Element root) {
        this.root = root;
        collect(root);
        this.runs = processes().anyMatch(Lint::isExecutable);
        this.imports = Bpmn.children(root).anyMatch(at -> Bpmn.is(at, "import"));
        processes().forEach(process -> enter(new Scope(this, process, Optional.empty())));
    }

    /** Skips extensions, whose ids and names have no meaning in the standard. */
    private void collect(Element at) {
        if (!Bpmn.is(at, "extensionElements")) {
            elements.add(at);
            if (at.hasAttribute("id")) {
                byId.putIfAbsent(at.getAttribute("id"), at);
            }
            if (Bpmn.is(at, "association")) {
                associations
                        .computeIfAbsent(local(at.getAttribute("sourceRef")), any -> new ArrayList<>())
                        .add(at.getAttribute("targetRef"));
            }
            Bpmn.children(at).forEach(this::collect);
        }
    }

    private void enter(Scope scope) {
        scopes.put(scope.element(), scope);
        for (Node node : scope.nodes()) {
            nodes.put(node.element(), node);
            if (node.isSubProcess()) {
                enter(new Scope(this, node.element(), Optional.of(node)));
            }
        }
    }

    Element root() {
        return root;
    }

    /** Returns all elements except extensions, in document order. */
    List<Element> elements() {
        return elements;
    }

    Stream<Element> processes() {
        return Bpmn.children(root).filter(at -> Bpmn.is(at, "process"));
    }

    Collection<Scope> scopes() {
        return scopes.values();
    }

    Optional<Scope> scope(String reference) {
        return find(reference).map(scopes::get);
    }

    /** Returns the target ids of the associations from an element. */
    List<String> associated(String id) {
        return associations.getOrDefault(id, List.of());
    }

    /** @param reference an id, with or without a namespace's prefix (§15.3.2) */
    Optional<Element> find(String reference) {
        return Optional.ofNullable(byId.get(local(reference)));
    }

    Optional<Node> node(String reference) {
        return find(reference).map(nodes::get);
    }

    static String local(String reference) {
        return reference.substring(reference.indexOf(':') + 1).strip();
    }

    /** Returns whether a reference may point into an imported file, which cannot be checked. */
    boolean isImported(Element at, String reference) {
        int colon = reference.indexOf(':');
        return imports
                && colon > 0
                && !root.getAttribute("targetNamespace")
                        .equals(at.lookupNamespaceURI(
                                reference.substring(0, colon).strip()));
    }

    /** Returns whether any process is executable. */
    boolean runs() {
        return runs;
    }

    /**
     * Returns whether the element is in a non-executable process next to an executable one. If no process is
     * executable, all are checked fully, so that the user learns what would not run.
     */
    boolean isOnlyDrawn(Element part) {
        return runs
                && processOf(part)
                        .filter(process -> !Lint.isExecutable(process))
                        .isPresent();
    }

    /** Returns the enclosing process. */
    static Optional<Element> processOf(Element part) {
        for (Element at = part; at.getParentNode() instanceof Element parent; at = parent) {
            if (Bpmn.is(parent, "process")) {
                return Optional.of(parent);
            }
        }
        return Optional.empty();
    }
}
