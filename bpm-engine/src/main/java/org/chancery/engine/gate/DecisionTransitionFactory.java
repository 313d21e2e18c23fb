package org.chancery.engine.gate;

import java.util.ArrayList;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.operaton.bpm.engine.history.HistoricDecisionInputInstance;
import org.operaton.bpm.engine.history.HistoricDecisionOutputInstance;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.history.event.HistoricDecisionEvaluationEvent;
import org.operaton.bpm.engine.impl.history.event.HistoricDecisionInstanceEntity;

/**
 * Creates the transitions for one evaluation: each decision with its version, matched rules, inputs and outputs.
 * Non-public inputs and outputs are replaced by commitments, as are the matched rules if any rule tests a non-public
 * input.
 */
final class DecisionTransitionFactory {

    private final ModelHashCache models;

    DecisionTransitionFactory(ModelHashCache models) {
        this.models = models;
    }

    List<BusinessTransition> create(HistoricDecisionEvaluationEvent event, Date now) {
        List<BusinessTransition> transitions = new ArrayList<>();
        event.getRequiredHistoricDecisionInstances().forEach(required -> transitions.add(create(required, now)));
        transitions.add(create(event.getRootHistoricDecisionInstance(), now));
        return transitions;
    }

    private BusinessTransition create(HistoricDecisionInstanceEntity instance, Date now) {
        ModelHashCache.Model model = models.decision(Context.getCommandContext(), instance.getDecisionDefinitionId());
        String process = instance.getProcessDefinitionId();
        Set<String> facts = process == null ? Set.of() : models.publicFacts(Context.getCommandContext(), process);
        BusinessTransition transition = (process == null
                        ? new BusinessTransition("decision", now.toInstant())
                        : GateTransactionContext.newTransition(
                                "decision",
                                now.toInstant(),
                                models.process(Context.getCommandContext(), process),
                                instance.getRootProcessInstanceId()))
                .atElement(instance.getActivityId());
        Map<String, Object> members = new TreeMap<>();
        members.put("key", model.key());
        members.put("version", model.version());
        members.put("model", model.hash());
        DecisionTableDisclosure table = new DecisionTableDisclosure(
                models.table(Context.getCommandContext(), instance.getDecisionDefinitionId()), facts);
        addInputs(instance, table, members, transition);
        addOutputs(instance, table, facts, members, transition);
        return transition.with("decision", members);
    }

    private static void addInputs(
            HistoricDecisionInstanceEntity instance,
            DecisionTableDisclosure table,
            Map<String, Object> members,
            BusinessTransition transition) {
        Map<String, Object> inputs = new TreeMap<>();
        Set<String> seen = new HashSet<>();
        Set<String> repeated = instance.getInputs().stream()
                .map(HistoricDecisionInputInstance::getClauseName)
                .filter(label -> label != null && !seen.add(label))
                .collect(Collectors.toSet());
        for (HistoricDecisionInputInstance input : instance.getInputs()) {
            boolean named = input.getClauseName() != null && !repeated.contains(input.getClauseName());
            String name = named ? input.getClauseName() : input.getClauseId();
            if (table.isPublicInput(input.getClauseId())) {
                inputs.put(name, FactEncoder.toJsonValue(input.getValue()));
            } else {
                transition.withPrivateValue("inputs." + name, FactEncoder.toJsonValue(input.getValue()));
            }
        }
        members.put("inputs", inputs);
    }

    private static void addOutputs(
            HistoricDecisionInstanceEntity instance,
            DecisionTableDisclosure table,
            Set<String> facts,
            Map<String, Object> members,
            BusinessTransition transition) {
        TreeSet<String> rules = new TreeSet<>();
        TreeMap<String, Object> outputs = new TreeMap<>();
        for (HistoricDecisionOutputInstance output : instance.getOutputs()) {
            if (output.getRuleId() != null) { // a literal expression has no rules
                rules.add(output.getRuleId());
            }
            outputs.merge(name(output), output(output), DecisionTransitionFactory::append);
        }
        if (table.disclosesRules()) {
            members.put("rules", List.copyOf(rules));
        } else if (table.isTable()) {
            transition.withPrivateValue("rules", List.copyOf(rules));
            concealRules(instance, table, facts, outputs);
        }
        outputs.forEach((name, value) -> {
            if (!facts.contains(name)) {
                transition.withPrivateValue("outputs." + name, value);
            }
        });
        outputs.keySet().retainAll(facts);
        members.put("outputs", outputs);
    }

    /** Prevents the outputs from revealing whether a rule matched, or each rule's share of an aggregate. */
    private static void concealRules(
            HistoricDecisionInstanceEntity instance,
            DecisionTableDisclosure table,
            Set<String> facts,
            Map<String, Object> outputs) {
        for (String name : table.outputs()) {
            if (!facts.contains(name)) {
                outputs.putIfAbsent(name, "null");
            } else if (instance.getCollectResultValue() != null) {
                outputs.put(name, instance.getCollectResultValue());
            }
        }
    }

    private static String name(HistoricDecisionOutputInstance output) {
        return output.getVariableName() != null
                ? output.getVariableName()
                : Objects.requireNonNullElse(output.getClauseId(), "result");
    }

    private static Object output(HistoricDecisionOutputInstance output) {
        Object value = FactEncoder.toJsonValue(output.getValue());
        return value == null ? "null" : value;
    }

    /** Collects the outputs of several matched rules in rule order. */
    private static Object append(Object before, Object next) {
        List<Object> all = new ArrayList<>(before instanceof List<?> list ? list : List.of(before));
        all.add(next);
        return all;
    }
}
