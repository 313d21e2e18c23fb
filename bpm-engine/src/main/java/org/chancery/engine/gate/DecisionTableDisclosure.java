package org.chancery.engine.gate;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.operaton.bpm.dmn.engine.impl.DmnDecisionTableImpl;
import org.operaton.bpm.dmn.engine.impl.DmnDecisionTableInputImpl;
import org.operaton.bpm.dmn.engine.impl.DmnDecisionTableRuleImpl;
import org.operaton.bpm.dmn.engine.impl.DmnExpressionImpl;

/** Determines which parts of a decision table depend only on public facts. */
final class DecisionTableDisclosure {

    private final boolean table;
    private final boolean disclosesRules;
    private final Set<String> inputs = new HashSet<>();
    private final Set<String> outputs = new TreeSet<>();

    /**
     * @param table empty if the decision is not a table, in which case nothing is public
     * @param facts the names of the public facts
     */
    DecisionTableDisclosure(Optional<DmnDecisionTableImpl> table, Set<String> facts) {
        this.table = table.isPresent();
        table.ifPresent(decisionTable -> {
            for (DmnDecisionTableInputImpl input : decisionTable.getInputs()) {
                if (ExpressionVariableScanner.isPublic(text(input.getExpression()), facts)) {
                    inputs.add(input.getId());
                }
            }
            decisionTable.getOutputs().forEach(output -> {
                if (output.getOutputName() != null) {
                    outputs.add(output.getOutputName());
                }
            });
        });
        disclosesRules = table.filter(decisionTable -> decisionTable.getRules().stream()
                        .allMatch(rule -> testsOnlyPublicInputs(decisionTable, rule, facts)))
                .isPresent();
    }

    /** Returns whether the decision is a table. */
    boolean isTable() {
        return table;
    }

    /** Returns whether the input of this clause may be published. */
    boolean isPublicInput(String clause) {
        return inputs.contains(clause);
    }

    /**
     * Returns whether the matched rules may be published, which requires that no rule tests a withheld fact. Otherwise
     * a match of another rule, or no match, could reveal that fact.
     */
    boolean disclosesRules() {
        return disclosesRules;
    }

    /** Returns the output names of a matched rule. */
    Set<String> outputs() {
        return outputs;
    }

    private boolean testsOnlyPublicInputs(
            DmnDecisionTableImpl decisionTable, DmnDecisionTableRuleImpl rule, Set<String> facts) {
        for (int i = 0; i < decisionTable.getInputs().size(); i++) {
            String condition = text(rule.getConditions().get(i)).strip();
            boolean tested = !condition.isEmpty() && !condition.equals("-");
            boolean isPublic = inputs.contains(decisionTable.getInputs().get(i).getId())
                    && ExpressionVariableScanner.isPublic(condition, facts);
            if (tested && !isPublic) {
                return false;
            }
        }
        return true;
    }

    private static String text(DmnExpressionImpl expression) {
        return expression == null || expression.getExpression() == null ? "" : expression.getExpression();
    }
}
