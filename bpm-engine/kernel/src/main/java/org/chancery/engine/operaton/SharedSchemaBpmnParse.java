package org.chancery.engine.operaton;

import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParser;
import javax.xml.parsers.SAXParserFactory;
import javax.xml.validation.Schema;
import javax.xml.validation.SchemaFactory;
import org.operaton.bpm.engine.impl.Condition;
import org.operaton.bpm.engine.impl.bpmn.behavior.ServiceTaskExpressionActivityBehavior;
import org.operaton.bpm.engine.impl.bpmn.parser.BpmnParse;
import org.operaton.bpm.engine.impl.bpmn.parser.BpmnParser;
import org.operaton.bpm.engine.impl.core.model.BaseCallableElement;
import org.operaton.bpm.engine.impl.pvm.process.ActivityImpl;
import org.operaton.bpm.engine.impl.pvm.process.ScopeImpl;
import org.operaton.bpm.engine.impl.util.xml.Element;
import org.xml.sax.SAXException;

/**
 * Validates a model against a BPMN schema that is compiled once per JVM. Operaton compiles it for every model, which
 * takes far longer than parsing the model. Schemas that a model names itself are never loaded.
 */
public class SharedSchemaBpmnParse extends BpmnParse {

    private static final Schema SCHEMA = compileSchema();

    protected SharedSchemaBpmnParse(BpmnParser original) {
        super(original);
        schemaResource = null;
        parser = new BpmnParser(original.getExpressionManager(), SharedSchemaBpmnParse::new) {
            @Override
            protected SAXParser getSaxParser() throws ParserConfigurationException, SAXException {
                SAXParserFactory factory = SAXParserFactory.newDefaultNSInstance();
                factory.setFeature(NAMESPACE_PREFIXES, true);
                setXxeProcessing(factory);
                factory.setSchema(SCHEMA);
                return factory.newSAXParser();
            }
        };
    }

    private static Schema compileSchema() {
        try {
            return SchemaFactory.newDefaultInstance()
                    .newSchema(BpmnParser.class.getResource("/" + BpmnParser.BPMN_20_SCHEMA_LOCATION));
        } catch (SAXException e) {
            throw new IllegalStateException("cannot compile Operaton's BPMN schema", e);
        }
    }

    @Override
    protected Condition parseConditionExpression(Element condition, String ownerId) {
        Condition parsed = super.parseConditionExpression(condition, ownerId);
        return parsed == null
                ? null
                : ExpressionParseListener.TypedCondition.of(
                        parsed, condition.getText().trim());
    }

    /** Operaton's behaviour does not reveal which decision it calls, so the reference is read again. */
    @Override
    protected ActivityImpl parseDmnBusinessRuleTask(Element task, ScopeImpl scope) {
        ActivityImpl activity = super.parseDmnBusinessRuleTask(task, scope);
        BaseCallableElement decision = new BaseCallableElement();
        decision.setDeploymentId(deployment.getId());
        decision.setDefinitionKeyValueProvider(createParameterValueProvider(
                task.attributeNS(OPERATON_BPMN_EXTENSIONS_NS, "decisionRef"), expressionManager));
        parseBinding(task, activity, decision, "decisionRefBinding");
        parseVersion(task, activity, decision, "decisionRefBinding", "decisionRefVersion");
        parseVersionTag(task, activity, decision, "decisionRefBinding", "decisionRefVersionTag");
        activity.setActivityBehavior(new DecisionTaskBehavior(
                decision,
                parseResultVariable(task),
                task.attributeNS(OPERATON_BPMN_EXTENSIONS_NS, "mapDecisionResult", "")));
        return activity;
    }

    @Override
    public void parseServiceTaskLike(ActivityImpl activity, String name, Element task, Element properties) {
        super.parseServiceTaskLike(activity, name, task, properties);
        String result = parseResultVariable(task);
        if (result != null && activity.getActivityBehavior() instanceof ServiceTaskExpressionActivityBehavior) {
            activity.setActivityBehavior(ExpressionParseListener.storeResult(
                    task.attributeNS(OPERATON_BPMN_EXTENSIONS_NS, "expression"), result));
        }
    }
}
