package org.chancery.engine.model;

import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnScope;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** Finds the variables that may control a process, and therefore must not be edited by hand. */
public final class ControlTermScanner {

    private static final Pattern WORD = Pattern.compile("(?U)\\w+");
    private static final Set<String> NON_CONTROL_PROPERTIES = Set.of(
            ProcessMetadataParser.WORKER_INPUTS,
            ProcessMetadataParser.PERSONAL_WORKER_INPUTS,
            ProcessMetadataParser.WORKER_RESULTS,
            "inboxColumns",
            ProcessMetadataParser.REASON_FIELDS);
    private static final Set<String> CONTROL_ELEMENTS = Set.of(
            "conditionExpression",
            "condition",
            "completionCondition",
            "loopCardinality",
            "timeDate",
            "timeDuration",
            "timeCycle",
            "outputParameter",
            "formalExpression");
    private static final Set<String> CONTROL_ATTRIBUTES = Set.of(
            "assignee",
            "candidateGroups",
            "candidateUsers",
            "dueDate",
            "collection",
            "calledElement",
            "decisionRef",
            "source",
            "sourceExpression");

    private ControlTermScanner() {}

    /**
     * Returns all words in a process's conditions, timers, assignments, properties and decisions; a superset of the
     * variables they read.
     *
     * @param decisions the DMN files of its deployment
     */
    public static Set<String> scan(BpmnScope process, Stream<ModelFile> decisions) {
        Stream<String> cells = decisions
                .flatMap(decision -> BpmnDom.walk(decision.root()))
                .filter(element -> "text".equals(element.getLocalName()))
                .map(Element::getTextContent);
        return Stream.concat(BpmnDom.walk(process.element()).flatMap(ControlTermScanner::controlTerms), cells)
                .flatMap(text -> WORD.matcher(text).results().map(MatchResult::group))
                .collect(Collectors.toSet());
    }

    private static Stream<String> controlTerms(Element element) {
        if (BpmnDom.isExtension(element, "property")) {
            return NON_CONTROL_PROPERTIES.contains(element.getAttribute("name"))
                    ? Stream.empty()
                    : Stream.of(element.getAttribute("value"));
        }
        return CONTROL_ELEMENTS.contains(element.getLocalName())
                ? Stream.of(element.getTextContent())
                : BpmnDom.attributes(element)
                        .filter(attribute -> CONTROL_ATTRIBUTES.contains(attribute.getLocalName()))
                        .map(Node::getNodeValue);
    }
}
