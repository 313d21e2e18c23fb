package org.chancery.engine.model;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.CaseService.Status;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.SlaPolicy;
import org.chancery.engine.SlaPolicy.Days;
import org.chancery.engine.TwinTopics;
import org.chancery.engine.form.FormSchema;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;

/**
 * Parses and validates the properties of a {@link ElementTemplateHandler}. Also rejects tasks that read the twin without a
 * purpose.
 */
final class TemplateRule implements ModelRule.ElementRule {

    private static final Pattern CALL = Pattern.compile("[$#]\\{\\s*(\\w+)\\s*}");
    private static final String CODE = "[A-Za-z][\\w-]{0,39}";
    private static final String DAYS = "[1-9]\\d{0,2}";
    private static final String STATUS =
            Arrays.stream(Status.values()).map(Status::name).collect(Collectors.joining("|"));
    private static final Set<String> CLOCK_VARIABLES = Set.of(SlaPolicy.PROMISED_DUE, SlaPolicy.STATUTORY_DUE);

    /** The message is the name of the missing or invalid property. */
    private static final class InvalidPropertyException extends Exception {

        InvalidPropertyException(String property) {
            super(property);
        }
    }

    @Override
    public Stream<Finding> check(ParsedDeployment files, ModelFile file, Element element) {
        return findInvalidProperty(element).stream()
                .map(property -> ModelRule.finding(file, element, "model.template." + property, Map.of()));
    }

    private static Optional<String> findInvalidProperty(Element element) {
        try {
            if (BpmnDom.extension(element, "topic")
                    .filter(TwinTopics.READ::equals)
                    .isPresent()) {
                requireProperty(element, "purpose", "(?s).{1,255}");
            }
            parse(element);
            return Optional.empty();
        } catch (InvalidPropertyException invalid) {
            return Optional.of(invalid.getMessage());
        }
    }

    /** Returns the task's template; empty if it has none or is misconfigured, which is reported as a finding. */
    static Optional<ElementTemplateHandler> tryParse(Element task) {
        try {
            return parse(task);
        } catch (InvalidPropertyException invalid) {
            return Optional.empty();
        }
    }

    /** Returns the name of the handler that an element calls. */
    static Optional<String> calledHandler(Element element) {
        return BpmnDom.extension(element, "delegateExpression")
                .or(() -> Optional.of(element.getAttribute("delegateExpression")))
                .map(expression -> CALL.matcher(expression.strip()))
                .filter(Matcher::matches)
                .map(call -> call.group(1));
    }

    private static Optional<ElementTemplateHandler> parse(Element element) throws InvalidPropertyException {
        Optional<String> handler = calledHandler(element).filter(ElementTemplateHandler.NAMES::contains);
        if (handler.isEmpty()) {
            return Optional.empty();
        }
        if (!BpmnDom.is(element, "serviceTask") && !BpmnDom.is(element, "sendTask")) {
            throw new InvalidPropertyException("place");
        }
        return Optional.of(
                switch (handler.get()) {
                    case ElementTemplateHandler.Issue.NAME -> parseIssue(element);
                    case ElementTemplateHandler.Notify.NAME ->
                        new ElementTemplateHandler.Notify(Status.valueOf(requireProperty(element, "status", STATUS)));
                    default -> parseClock(element);
                });
    }

    private static ElementTemplateHandler parseIssue(Element element) throws InvalidPropertyException {
        String variable = requireProperty(element, "numberIn", "[A-Za-z]\\w{0,63}");
        if (FormSchema.RESERVED.contains(variable) || CLOCK_VARIABLES.contains(variable)) {
            throw new InvalidPropertyException("numberIn");
        }
        return new ElementTemplateHandler.Issue(
                requireProperty(element, "register", CODE),
                requireProperty(element, "prefix", "[\\p{L}\\p{N}./-]{0,40}"),
                variable);
    }

    private static ElementTemplateHandler parseClock(Element element) throws InvalidPropertyException {
        int promised = Integer.parseInt(requireProperty(element, "promised", DAYS));
        int statutory = Integer.parseInt(requireProperty(element, "statutory", DAYS));
        if (promised > statutory) {
            throw new InvalidPropertyException("promised");
        }
        return new ElementTemplateHandler.StartClock(
                new SlaPolicy(office(element), Days.working(promised), Days.working(statutory), 0, 1, Map.of()));
    }

    /**
     * Returns the office responsible for the deadline; by default, the department of the first task in the same scope.
     */
    private static String office(Element element) throws InvalidPropertyException {
        return BpmnDom.property(element, "office")
                .filter(named -> !named.isEmpty())
                .or(() -> BpmnDom.walk((Element) element.getParentNode())
                        .flatMap(task -> BpmnDom.extension(task, "candidateGroups").stream())
                        .findFirst())
                .filter(office -> office.matches(CODE))
                .orElseThrow(() -> new InvalidPropertyException("office"));
    }

    private static String requireProperty(Element element, String name, String pattern)
            throws InvalidPropertyException {
        return Optional.of(BpmnDom.property(element, name).orElse(""))
                .filter(value -> value.matches(pattern))
                .orElseThrow(() -> new InvalidPropertyException(name));
    }
}
