package org.chancery.engine.operaton;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.gate.GateTransaction;
import org.chancery.engine.scripting.ExpressionScope;
import org.chancery.engine.scripting.ReadOnlyExpression;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.delegate.Expression;
import org.operaton.bpm.engine.delegate.VariableScope;
import org.operaton.bpm.engine.impl.Condition;
import org.operaton.bpm.engine.impl.bpmn.behavior.CallActivityBehavior;
import org.operaton.bpm.engine.impl.bpmn.behavior.MultiInstanceActivityBehavior;
import org.operaton.bpm.engine.impl.bpmn.behavior.ServiceTaskExpressionActivityBehavior;
import org.operaton.bpm.engine.impl.bpmn.helper.BpmnProperties;
import org.operaton.bpm.engine.impl.bpmn.parser.BpmnParseListener;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.core.model.CallableElementParameter;
import org.operaton.bpm.engine.impl.core.variable.mapping.IoMapping;
import org.operaton.bpm.engine.impl.core.variable.mapping.IoParameter;
import org.operaton.bpm.engine.impl.core.variable.mapping.value.ConstantValueProvider;
import org.operaton.bpm.engine.impl.core.variable.mapping.value.ParameterValueProvider;
import org.operaton.bpm.engine.impl.core.variable.scope.AbstractVariableScope;
import org.operaton.bpm.engine.impl.core.variable.scope.VariableScopeLocalAdapter;
import org.operaton.bpm.engine.impl.el.ElValueProvider;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;
import org.operaton.bpm.engine.impl.pvm.process.ActivityImpl;
import org.operaton.bpm.engine.impl.scripting.ScriptCondition;
import org.operaton.bpm.engine.impl.scripting.ScriptValueProvider;
import org.operaton.bpm.engine.impl.util.xml.Element;
import org.operaton.bpm.engine.variable.VariableMap;

/**
 * Gives a process's mappings, conditions and loops an {@link ExpressionScope}, so that they work with typed and personal
 * values. Marks each variable that a mapping sets, so that witnesses can recompute it.
 */
final class ExpressionParseListener implements BpmnParseListener {

    @Override
    public void parseProcess(Element element, ProcessDefinitionEntity process) {
        process.getActivities().forEach(ExpressionParseListener::adapt);
    }

    private static void adapt(ActivityImpl activity) {
        activity.getActivities().forEach(ExpressionParseListener::adapt);
        if (activity.getIoMapping() != null) {
            activity.setScope(true); // otherwise the inputs of an instance in a loop could not read its item

            activity.getIoMapping().getInputParameters().forEach(parameter -> adapt(parameter, "input"));
            activity.getIoMapping().getOutputParameters().forEach(parameter -> adapt(parameter, "output"));
            if (activity.isSubProcessScope() && !activity.isCompensationHandler()) {
                activity.setIoMapping(new SubprocessMapping(activity.getIoMapping()));
            }
        }
        activity.getProperties()
                .get(BpmnProperties.OPERATON_ERROR_EVENT_DEFINITION)
                .forEach(error -> error.setExpression(toCondition(error.getExpression())));
        switch (activity.getActivityBehavior()) {
            case MultiInstanceActivityBehavior loop -> adapt(loop);
            case CallActivityBehavior call -> {
                call.getCallableElement().getInputs().replaceAll(parameter -> adapt(parameter, "in"));
                call.getCallableElement().getOutputs().replaceAll(parameter -> adapt(parameter, "out"));
                call.getCallableElement().getOutputsLocal().replaceAll(parameter -> adapt(parameter, "out"));
            }
            case null, default -> {}
        }
    }

    /** Returns the behaviour of a step that stores the value of its {@code camunda:expression}. */
    static ServiceTaskExpressionActivityBehavior storeResult(String text, String variable) {
        Expression expression = parse(text);
        return new ServiceTaskExpressionActivityBehavior(
                new ReadOnlyExpression(
                        text, false, variables -> map("result", variable, variables, expression::getValue)),
                variable);
    }

    private static void adapt(IoParameter parameter, String kind) {
        ParameterValueProvider provider = parameter.getValueProvider();
        parameter.setValueProvider(new ElValueProvider(new ReadOnlyExpression(
                parameter.getName(),
                false,
                variables -> map(kind, parameter.getName(), variables, provider::getValue))));
    }

    private static Object map(
            String kind, String name, VariableScope variables, Function<VariableScope, Object> provider) {
        ExpressionScope scope = new ExpressionScope(variables);
        Object value = scope.toVariable(name, scope.evaluate(provider), "");
        markMapped(kind, name, null);
        return value;
    }

    private static CallableElementParameter adapt(CallableElementParameter original, String kind) {
        return new CallableElementParameter() {
            @Override
            public void applyTo(VariableScope source, VariableMap target) {
                ExpressionScope scope =
                        new ExpressionScope(original.isReadLocal() ? new VariableScopeLocalAdapter(source) : source);
                if (original.isAllVariables()) {
                    original.applyTo(source, target);
                } else {
                    Object value = scope.evaluate(original.getSourceValueProvider()::getValue);
                    boolean named = original.getSourceValueProvider() instanceof ConstantValueProvider;
                    target.put(original.getTarget(), scope.protect(named ? scope.read((String) value) : value, ""));
                }
                target.keySet()
                        .forEach(name -> markMapped(
                                kind,
                                name,
                                kind.equals("out") ? ((ExecutionEntity) source).getProcessInstanceId() : null));
            }
        };
    }

    private static void markMapped(String kind, String name, String calledProcess) {
        GateTransactionContext.current()
                .ifPresent(transaction ->
                        transaction.mappings().put(name, new GateTransaction.Mapping(kind, calledProcess)));
    }

    private static void adapt(MultiInstanceActivityBehavior loop) {
        Expression count = loop.getLoopCardinalityExpression();
        if (count != null) {
            loop.setLoopCardinalityExpression(new ReadOnlyExpression(
                    count.getExpressionText(), false, variables -> evaluateCount(count, variables)));
        }
        Expression collection = loop.getCollectionVariable() == null
                ? loop.getCollectionExpression()
                : parse("${" + loop.getCollectionVariable() + "}");
        if (collection != null) {
            loop.setCollectionExpression(new ReadOnlyExpression(
                    collection.getExpressionText(), false, variables -> evaluateCollection(collection, variables)));
        }
        Expression completion = loop.getCompletionConditionExpression();
        if (completion != null) {
            loop.setCompletionConditionExpression(toCondition(completion));
        }
    }

    /** The command's budget stops a loop long before the largest count. */
    private static int evaluateCount(Expression expression, VariableScope variables) {
        String count = CaseValues.toText(expression.getValue(variables));
        if (!count.matches("\\d{1,18}")) {
            throw wrongType(expression.getExpressionText());
        }
        return Math.clamp(Long.parseLong(count), 0, Integer.MAX_VALUE);
    }

    /** A sequential loop reads its collection again for each instance, so the collection must not shrink. */
    private static Collection<?> evaluateCollection(Expression expression, VariableScope variables) {
        ExpressionScope scope = new ExpressionScope(variables);
        Object value = Objects.requireNonNullElse(scope.evaluate(expression::getValue), List.of());
        scope.requireNothingPersonal(expression.getExpressionText());
        int needed =
                variables.getVariableLocal(MultiInstanceActivityBehavior.NUMBER_OF_INSTANCES) instanceof Integer count
                        ? count
                        : 0;
        if (value instanceof Collection<?> items && items.size() >= needed) {
            return items;
        }
        throw wrongType(expression.getExpressionText());
    }

    private static ReadOnlyExpression toCondition(Expression expression) {
        TypedCondition condition = new TypedCondition(expression.getExpressionText(), expression::getValue);
        return new ReadOnlyExpression(condition.text(), false, variables -> condition.evaluate(variables, null));
    }

    private static Expression parse(String juel) {
        return Context.getProcessEngineConfiguration().getExpressionManager().createExpression(juel);
    }

    private static EngineException wrongType(String text) {
        return new EngineException.NotPermitted("value.wrong-type", Map.of("expression", text));
    }

    /** Operaton enters and leaves a completed subprocess again to compensate it, and would repeat its mappings. */
    private static final class SubprocessMapping extends IoMapping {

        SubprocessMapping(IoMapping original) {
            inputParameters = original.getInputParameters();
            outputParameters = original.getOutputParameters();
        }

        @Override
        public void executeInputParameters(AbstractVariableScope scope) {
            if (isRunning(scope) && !isCompensating((ExecutionEntity) scope)) {
                super.executeInputParameters(scope);
            }
        }

        @Override
        public void executeOutputParameters(AbstractVariableScope scope) {
            if (!isCompensating((ExecutionEntity) scope)) {
                super.executeOutputParameters(scope);
            }
        }

        private static boolean isRunning(AbstractVariableScope scope) {
            return Context.getCoreExecutionContext().getExecution() == scope;
        }

        /** Only a compensating execution is both concurrent and a scope. */
        private static boolean isCompensating(ExecutionEntity execution) {
            return execution.isEventScope() || execution.isConcurrent();
        }
    }

    /** A condition that may read personal data. Null counts as false, as it does in FEEL's {@code if}. */
    record TypedCondition(String text, Function<VariableScope, Object> provider) implements Condition {

        static TypedCondition of(Condition original, String text) {
            return new TypedCondition(
                    text,
                    original instanceof ScriptCondition feel
                            ? new ScriptValueProvider(feel.getScript())::getValue
                            : parse(text)::getValue);
        }

        @Override
        public boolean evaluate(DelegateExecution execution) {
            return evaluate(execution, execution);
        }

        @Override
        public boolean evaluate(VariableScope variables, DelegateExecution execution) {
            return switch (new ExpressionScope(variables).evaluate(provider)) {
                case null -> false;
                case Boolean result -> result;
                default -> throw wrongType(text);
            };
        }

        /** A conditional event waits until its variables are set. */
        @Override
        public boolean tryEvaluate(VariableScope variables, DelegateExecution execution) {
            try {
                return evaluate(variables, execution);
            } catch (EngineException.NotPermitted e) {
                if (e.code().equals(ExpressionScope.NOT_SET)) {
                    return false;
                }
                throw e;
            }
        }
    }
}
