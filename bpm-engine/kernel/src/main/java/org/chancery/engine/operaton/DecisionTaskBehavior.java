package org.chancery.engine.operaton;

import java.time.Instant;
import java.util.List;
import org.chancery.engine.expression.DecisionOutcome;
import org.chancery.engine.expression.FeelEnvironment;
import org.chancery.engine.scripting.CommandBudget;
import org.chancery.engine.scripting.DmnEngineAdapter;
import org.chancery.engine.scripting.ExpressionScope;
import org.chancery.engine.scripting.OfficeZone;
import org.operaton.bpm.engine.impl.bpmn.behavior.DmnBusinessRuleTaskActivityBehavior;
import org.operaton.bpm.engine.impl.core.model.BaseCallableElement;
import org.operaton.bpm.engine.impl.dmn.entity.repository.DecisionDefinitionEntity;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.pvm.delegate.ActivityExecution;
import org.operaton.bpm.engine.impl.util.CallableElementUtil;
import org.operaton.bpm.engine.impl.util.ClockUtil;
import org.operaton.bpm.engine.impl.util.DecisionEvaluationUtil;
import org.operaton.bpm.engine.variable.Variables;

/** Evaluates and records the decision of a business rule task. A result computed from personal data stays personal. */
public final class DecisionTaskBehavior extends DmnBusinessRuleTaskActivityBehavior {

    private final String mapping;

    /** @param mapping the task's {@code camunda:mapDecisionResult} */
    DecisionTaskBehavior(BaseCallableElement decision, String resultVariable, String mapping) {
        super(decision, resultVariable, null);
        this.mapping = mapping;
    }

    @Override
    public void execute(ActivityExecution task) {
        ExecutionEntity execution = (ExecutionEntity) task;
        DecisionDefinitionEntity definition =
                (DecisionDefinitionEntity) CallableElementUtil.getDecisionDefinitionToCall(
                        execution, execution.getProcessDefinitionTenantId(), callableElement);
        DmnEngineAdapter.Logic logic = (DmnEngineAdapter.Logic) definition.getDecisionLogic();
        ExpressionScope scope = new ExpressionScope(execution);
        // Whether the result is personal must not depend on which rules are reached.
        logic.decision().evaluationOrder().forEach(step -> step.variableNames().forEach(scope::read));
        logic.decision().inputs().keySet().forEach(name -> scope.requireSet(name, definition.getKey()));
        Instant now = ClockUtil.getCurrentTime().toInstant();
        List<DecisionOutcome> outcomes = logic.decision()
                .evaluateWithRequirements(
                        new FeelEnvironment(scope::read, OfficeZone.current(), CommandBudget.FEEL::spend), now);
        GateTransactionContext.current().ifPresent(transaction -> {
            DecisionTransitionFactory factory =
                    new DecisionTransitionFactory(execution, definition, now, scope.hasReadPersonal());
            outcomes.forEach(outcome -> transaction.annotate(factory.create(outcome)));
        });
        DecisionOutcome result = outcomes.getLast();
        execution.setVariableLocal(
                DecisionEvaluationUtil.DECISION_RESULT_VARIABLE,
                Variables.untypedValue(scope.protect(result.rows(), logic.modelText()), true));
        if (resultVariable != null) {
            execution.setVariable(
                    resultVariable, scope.toVariable(resultVariable, result.map(mapping), logic.modelText()));
        }
        leave(execution);
    }
}
