package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.expression.DmnModel;
import org.chancery.engine.expression.FeelExpression;
import org.chancery.engine.expression.FeelParser;
import org.chancery.engine.expression.JuelTemplate;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/**
 * Checks all text in a process with {@link JuelTemplate}, and all FEEL conditions and decisions with
 * {@link FeelParser}. It is not limited to text known to be evaluated: Operaton treats even a task's documentation
 * as an expression.
 */
final class ExpressionRule implements ModelRule {

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        Stream<Finding> processes = files.processes().stream()
                .flatMap(file -> BpmnDom.walk(file.root())
                        .flatMap(element -> texts(element).flatMap(text -> checkProcessText(file, element, text))));
        Stream<Finding> decisions = files.decisions().stream().flatMap(ExpressionRule::checkDecisions);
        return Stream.concat(processes, decisions);
    }

    private static Stream<Finding> checkProcessText(ModelFile file, Element element, String text) {
        if (isFeel(element, text)) {
            return checkFeel(file, element, text, FeelExpression::parse);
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

    private static Stream<Finding> checkDecisions(ModelFile file) {
        FeelParser parser = DmnModel.newFeelParser(file.root());
        return BpmnDom.walk(file.root())
                .filter(element -> "text".equals(element.getLocalName()))
                .flatMap(text -> switch (String.valueOf(text.getParentNode().getLocalName())) {
                    case "textAnnotation", "annotationEntry" -> Stream.empty();
                    case "inputEntry", "inputValues", "outputValues", "allowedValues" ->
                        checkFeel(file, text, text.getTextContent(), parser::parseTests);
                    default -> checkFeel(file, text, text.getTextContent(), parser::parseExpression);
                });
    }

    /** Syntax errors in conditions and decisions have their own findings. */
    private static Stream<Finding> checkFeel(ModelFile file, Element element, String text, Consumer<String> parser) {
        try {
            parser.accept(text);
            return Stream.empty();
        } catch (EngineException e) {
            boolean refused = e.code().equals(FeelExpression.FORBIDDEN)
                    || e.code().equals(FeelExpression.INVALID)
                            && element.getLocalName().equals("script");
            return Stream.concat(
                    e.code().equals(FeelExpression.TOO_COSTLY) || text.strip().length() > JuelTemplate.MAX_LENGTH
                            ? tooLong(file, element)
                            : Stream.empty(),
                    refused ? Stream.of(finding(file, element, e.code(), e.details())) : Stream.empty());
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
