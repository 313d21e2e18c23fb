package org.chancery.engine.model;

import java.util.List;
import java.util.Optional;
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

    /** The only term of a step that may read any value. */
    public static final String ANY = "*";

    private static final Set<String> LABEL_ATTRIBUTES = Set.of("id", "name", "sourceRef", "targetRef");

    private ControlTermScanner() {}

    /**
     * Returns all words in a process's conditions, timers, assignments, properties and decisions; a superset of the
     * variables they read.
     *
     * @param decisions the DMN files of its deployment
     */
    public static Set<String> scan(BpmnScope process, Stream<ModelFile> decisions) {
        return words(Stream.concat(
                BpmnDom.walk(process.element()).flatMap(ControlTermScanner::controlTerms), cells(decisions)));
    }

    /**
     * Returns a superset of the variables and fields on which a case has relied once it has reached a step: all words in
     * the step, its flows, its boundary events and its decisions, and in what applies to the whole process. A decision
     * that may come from another deployment gives {@link #ANY}.
     *
     * @param decisions the DMN files of its deployment
     */
    public static Set<String> scanStep(BpmnScope process, String stepId, Stream<ModelFile> decisions) {
        List<Element> elements = BpmnDom.walk(process.element()).toList();
        List<Element> parts = elements.stream()
                .filter(element -> element.getLocalName().equals("condition")
                        || Stream.of("id", "sourceRef", "attachedToRef")
                                .anyMatch(name -> element.getAttribute(name).equals(stepId)))
                .flatMap(BpmnDom::walk)
                .toList();
        List<Element> rules = parts.stream()
                .filter(part -> BpmnDom.is(part, "businessRuleTask"))
                .toList();
        if (!rules.stream()
                .allMatch(rule -> BpmnDom.extension(rule, "decisionRefBinding").equals(Optional.of("deployment")))) {
            return Set.of(ANY);
        }
        return words(Stream.of(
                        parts.stream().map(BpmnDom::ownText),
                        parts.stream()
                                .flatMap(BpmnDom::attributes)
                                .filter(attribute -> !LABEL_ATTRIBUTES.contains(attribute.getLocalName()))
                                .map(Node::getNodeValue),
                        BpmnDom.extensions(process.element(), "properties")
                                .flatMap(BpmnDom::children)
                                .flatMap(ControlTermScanner::controlTerms),
                        rules.isEmpty() ? Stream.<String>empty() : cells(decisions))
                .flatMap(texts -> texts));
    }

    private static Stream<String> cells(Stream<ModelFile> decisions) {
        return decisions
                .flatMap(decision -> BpmnDom.walk(decision.root()))
                .filter(element -> "text".equals(element.getLocalName()))
                .map(Element::getTextContent);
    }

    private static Set<String> words(Stream<String> texts) {
        return texts.flatMap(text -> WORD.matcher(text).results().map(MatchResult::group))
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
