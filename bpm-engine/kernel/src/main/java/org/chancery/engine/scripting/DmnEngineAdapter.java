package org.chancery.engine.scripting;

import java.util.List;
import java.util.Map;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.expression.DecisionOutcome;
import org.chancery.engine.expression.DmnDecision;
import org.chancery.engine.expression.DmnDom;
import org.chancery.engine.expression.DmnModel;
import org.chancery.engine.expression.FeelEnvironment;
import org.operaton.bpm.dmn.engine.DmnDecisionLogic;
import org.operaton.bpm.dmn.engine.DmnDecisionResult;
import org.operaton.bpm.dmn.engine.DmnDecisionResultEntries;
import org.operaton.bpm.dmn.engine.impl.DefaultDmnEngine;
import org.operaton.bpm.dmn.engine.impl.DefaultDmnEngineConfiguration;
import org.operaton.bpm.dmn.engine.impl.DmnDecisionResultEntriesImpl;
import org.operaton.bpm.dmn.engine.impl.DmnDecisionResultImpl;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.dmn.deployer.DecisionRequirementsDefinitionDeployer;
import org.operaton.bpm.engine.impl.dmn.entity.repository.DecisionDefinitionEntity;
import org.operaton.bpm.engine.impl.dmn.entity.repository.DecisionRequirementsDefinitionEntity;
import org.operaton.bpm.engine.impl.persistence.entity.DeploymentEntity;
import org.operaton.bpm.engine.impl.persistence.entity.ResourceEntity;
import org.operaton.bpm.engine.impl.util.ClockUtil;
import org.operaton.bpm.engine.variable.Variables;
import org.operaton.bpm.engine.variable.context.VariableContext;
import org.operaton.bpm.engine.variable.impl.value.UntypedValueImpl;
import org.w3c.dom.Element;

/**
 * Makes Operaton deploy and evaluate decisions with {@link DmnModel}. Nothing is written to Operaton's decision
 * history, which no erasure would cover (I6).
 */
public final class DmnEngineAdapter extends DefaultDmnEngine {

    /** @param modelText the text of the file, whose quoted strings are the classes that may be published */
    public record Logic(DmnDecision decision, String modelText) implements DmnDecisionLogic {}

    public DmnEngineAdapter() {
        super(new DefaultDmnEngineConfiguration());
    }

    /** Evaluates a decision outside any case, for the REST API. */
    @Override
    public DmnDecisionResult evaluateDecision(
            org.operaton.bpm.dmn.engine.DmnDecision definition, VariableContext variables) {
        FeelEnvironment environment = new FeelEnvironment(
                name -> variables.containsVariable(name)
                        ? CaseValues.normalize(variables.resolve(name).getValue())
                        : null,
                OfficeZone.current(),
                CommandBudget.FEEL::spend);
        DecisionOutcome outcome = ((Logic) definition.getDecisionLogic())
                .decision()
                .evaluateWithRequirements(
                        environment, ClockUtil.getCurrentTime().toInstant())
                .getLast();
        return new DmnDecisionResultImpl(
                outcome.rows().stream().map(DmnEngineAdapter::toEntries).toList());
    }

    private static DmnDecisionResultEntries toEntries(Map<String, Object> row) {
        DmnDecisionResultEntriesImpl entries = new DmnDecisionResultEntriesImpl();
        row.forEach((name, value) -> {
            UntypedValueImpl untyped = new UntypedValueImpl(value);
            entries.putValue(
                    name,
                    value == null
                            ? Variables.untypedNullValue()
                            : Context.getProcessEngineConfiguration()
                                    .getVariableSerializers()
                                    .findSerializerForValue(untyped)
                                    .convertToTypedValue(untyped));
        });
        return entries;
    }

    /** Replaces Operaton's parser, which refuses much of DMN. */
    public static final class GraphDeployer extends DecisionRequirementsDefinitionDeployer {

        @Override
        protected List<DecisionRequirementsDefinitionEntity> transformDefinitions(
                DeploymentEntity deployment,
                ResourceEntity resource,
                org.operaton.bpm.engine.impl.core.model.Properties properties) {
            Element root = DmnDom.parse(resource.getBytes());
            DmnModel model = DmnModel.parse(root);
            String text = root.getTextContent();
            DecisionRequirementsDefinitionEntity graph = new DecisionRequirementsDefinitionEntity();
            graph.setKey(DmnDom.key(root));
            graph.setName(DmnDom.displayName(root));
            graph.setCategory(root.getAttribute("namespace"));
            for (Element element : DmnDom.children(root, "decision")) {
                DecisionDefinitionEntity decision = new DecisionDefinitionEntity();
                decision.setKey(DmnDom.key(element));
                decision.setName(DmnDom.displayName(element));
                decision.setCategory(graph.getCategory());
                String tag = element.getAttributeNS(DmnDom.CAMUNDA, "versionTag");
                decision.setVersionTag(tag.isEmpty() ? null : tag);
                decision.setDecisionLogic(new Logic(model.decisions().get(decision.getKey()), text));
                graph.addDecision(decision);
            }
            return List.of(graph);
        }
    }
}
