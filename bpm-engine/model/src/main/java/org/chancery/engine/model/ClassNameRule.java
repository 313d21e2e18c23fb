package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** Allows models to call code only as {@code ${name}} of a registered service task handler, never by class name. */
final class ClassNameRule implements ModelRule {

    private static final List<String> CLASS_NAMES = List.of("class", "formHandlerClass", "variableMappingClass");
    private static final List<String> DELEGATES = List.of("delegateExpression", "variableMappingDelegateExpression");
    private static final Pattern ERROR_CODE = Pattern.compile("[\\p{L}\\p{N}_-]+");
    private static final Pattern BEAN = Pattern.compile("\\$\\{([A-Za-z_][A-Za-z0-9_]*)}");

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        return files.processes().stream().flatMap(file -> {
            Set<String> errors = declaredErrors(file);
            return BpmnDom.walk(file.root())
                    .flatMap(element -> Stream.of(
                                    checkClassNames(file, element),
                                    checkDelegates(file, element, files),
                                    checkErrorCodes(file, element),
                                    checkErrorReferences(file, element, errors))
                            .flatMap(found -> found));
        });
    }

    private Stream<Finding> checkClassNames(ModelFile file, Element element) {
        Stream<Finding> attributes = CLASS_NAMES.stream()
                .flatMap(name -> attributeValues(element, name))
                .map(value -> finding(file, element, "model.class", Map.of("class", value)));
        // a form field validator names a class or bean, and runs on every submission
        boolean validator =
                BpmnDom.isExtension(element, "constraint") && "validator".equals(element.getAttribute("name"));
        return validator
                ? Stream.concat(
                        attributes,
                        Stream.of(
                                finding(file, element, "model.class", Map.of("class", element.getAttribute("config")))))
                : attributes;
    }

    /** An error code that is an exception class name would catch that exception, including rejections. */
    private static Stream<Finding> checkErrorCodes(ModelFile file, Element element) {
        return Stream.of(element.getAttribute("errorCode"))
                .filter(code -> BpmnDom.is(element, "error")
                        && !code.isEmpty()
                        && !ERROR_CODE.matcher(code).matches())
                .map(code -> finding(file, element, "model.error-code", Map.of("code", code)));
    }

    /** Operaton treats a reference to an undeclared {@code <error>} as the error code itself. */
    private static Stream<Finding> checkErrorReferences(ModelFile file, Element element, Set<String> declared) {
        return BpmnDom.attributes(element)
                .filter(attribute -> "errorRef".equals(attribute.getLocalName()))
                .map(Node::getNodeValue)
                .filter(id -> !declared.contains(id))
                .map(id -> finding(file, element, "model.error-ref", Map.of("ref", id)));
    }

    private static Set<String> declaredErrors(ModelFile file) {
        return BpmnDom.children(file.root(), "error")
                .map(element -> element.getAttribute("id"))
                .collect(Collectors.toSet());
    }

    private Stream<Finding> checkDelegates(ModelFile file, Element element, ParsedDeployment files) {
        return DELEGATES.stream()
                .flatMap(name -> attributeValues(element, name))
                .filter(value -> !isRegisteredHandler(value, files))
                .map(value -> finding(file, element, "model.delegate", Map.of("delegate", value)));
    }

    /** Returns the attribute's values in the extension namespace and without a namespace, as on listeners. */
    private static Stream<String> attributeValues(Element element, String name) {
        Stream<String> plain = element.hasAttribute(name) ? Stream.of(element.getAttribute(name)) : Stream.empty();
        return Stream.concat(BpmnDom.extension(element, name).stream(), plain);
    }

    private static boolean isRegisteredHandler(String value, ParsedDeployment files) {
        Matcher bean = BEAN.matcher(value.strip());
        return bean.matches() && files.handlerNames().contains(bean.group(1));
    }
}
