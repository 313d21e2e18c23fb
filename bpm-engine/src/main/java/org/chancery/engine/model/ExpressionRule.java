package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.conformance.BoundedFeelParser;
import org.chancery.engine.expression.JuelTemplate;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/**
 * Checks all text in a process with {@link JuelTemplate}, and all FEEL conditions and decisions with
 * {@link FeelValidator}. It is not limited to text known to be evaluated: Operaton treats even a task's documentation
 * as an expression.
 */
final class ExpressionRule implements ModelRule {

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        Stream<Finding> processes = files.processes().stream()
                .flatMap(file -> BpmnDom.walk(file.root())
                        .flatMap(element -> texts(element).flatMap(text -> checkProcessText(file, element, text))));
        Stream<Finding> decisions = files.decisions().stream()
                .flatMap(file -> BpmnDom.walk(file.root())
                        .flatMap(element -> texts(element).flatMap(text -> checkDecisionText(file, element, text))));
        return Stream.concat(processes, decisions);
    }

    private static Stream<Finding> checkProcessText(ModelFile file, Element element, String text) {
        if (isFeel(element, text)) {
            return checkFeel(file, element, text);
        }
        return checkJuel(file, element, text);
    }

    private static Stream<Finding> checkJuel(ModelFile file, Element element, String text) {
        return JuelTemplate.isTooLong(text)
                ? tooLong(file, element)
                : toFinding(file, element, JuelTemplate.findForbidden(text), "model.expression");
    }

    /** Only the element's own text is FEEL; its attributes are still JUEL. */
    private static boolean isFeel(Element element, String text) {
        boolean feel =
                "feel".equals(element.getAttribute("language")) || "feel".equals(element.getAttribute("scriptFormat"));
        return feel && text.equals(BpmnDom.ownText(element));
    }

    private static Stream<Finding> checkDecisionText(ModelFile file, Element element, String text) {
        return "text".equals(element.getLocalName()) ? checkFeel(file, element, text) : checkJuel(file, element, text);
    }

    private static Stream<Finding> checkFeel(ModelFile file, Element element, String text) {
        String parent = String.valueOf(element.getParentNode().getLocalName());
        if (parent.equals("textAnnotation") || parent.equals("annotationEntry")) {
            return Stream.empty();
        }
        BoundedFeelParser parser =
                parent.equals("inputEntry") ? BoundedFeelParser.UNARY_TESTS : BoundedFeelParser.EXPRESSION;
        try {
            return Stream.concat(
                    FeelValidator.isTooLong(text) ? tooLong(file, element) : Stream.empty(),
                    toFinding(file, element, FeelValidator.findForbidden(text, parser), "model.feel"));
        } catch (BoundedFeelParser.TooComplexException e) {
            return tooLong(file, element);
        }
    }

    private static Stream<Finding> tooLong(ModelFile file, Element element) {
        return Stream.of(finding(
                file,
                element,
                "model.expression-long",
                Map.of("max", JuelTemplate.MAX_LENGTH, "depth", JuelTemplate.MAX_DEPTH)));
    }

    private static Stream<Finding> toFinding(ModelFile file, Element element, Optional<String> part, String code) {
        return part.map(construct -> finding(file, element, code, Map.of("part", construct))).stream();
    }

    private static Stream<String> texts(Element element) {
        Stream<String> values = BpmnDom.attributes(element).map(Node::getNodeValue);
        return Stream.concat(values, Stream.of(BpmnDom.ownText(element))).filter(value -> !value.isBlank());
    }
}
