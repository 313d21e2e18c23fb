package org.chancery.testkit;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Implements {@link Requires}: skips a test whose tools are missing, or fails it in CI. */
public final class RequiredToolsCondition implements ExecutionCondition {

    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(RequiredToolsCondition.class);

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return evaluate(
                context,
                AnnotationSupport.findAnnotation(context.getElement(), Requires.class)
                        .map(Requires::value)
                        .orElse(new Tool[0]));
    }

    /**
     * The same decision, for a condition whose tools are known only at run time.
     *
     * @throws IllegalStateException in CI, if a tool is missing
     */
    public static ConditionEvaluationResult evaluate(ExtensionContext context, Tool... required) {
        // JUnit closes the declarations when the class or method has finished.
        Stream.of(required).forEach(tool -> context.getStore(NAMESPACE).put(new Object(), tool.declare()));
        List<Tool> missing =
                Stream.of(required).filter(tool -> !tool.isAvailable()).toList();
        return decide(missing, Boolean.parseBoolean(System.getenv("CHANCERY_CI")));
    }

    static ConditionEvaluationResult decide(List<Tool> missing, boolean ci) {
        if (missing.isEmpty()) {
            return ConditionEvaluationResult.enabled("all required tools are available");
        }
        String reason = missing.stream().map(Tool::missingMessage).collect(Collectors.joining(" "));
        if (ci) {
            throw new IllegalStateException("Tests may not be skipped in CI. " + reason);
        }
        return ConditionEvaluationResult.disabled(reason);
    }
}
