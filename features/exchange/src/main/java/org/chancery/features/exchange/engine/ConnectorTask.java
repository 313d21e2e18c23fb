package org.chancery.features.exchange.engine;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseSubjectIds;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.disclosure.DataRequest;
import org.chancery.engine.spi.expression.StaticType;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.model.DeployedModels;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.privacy.CaseKeyProvider;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;
import tools.jackson.databind.JsonNode;

/**
 * Commits a request with its step. {@link CallDispatcher} sends it and ends the step.
 *
 * @param request variables by field
 * @param response public fields by variable
 * @param personalResponse fields by personal variable
 */
record ConnectorTask(
        String connector,
        Map<String, String> request,
        Map<String, String> response,
        Map<String, String> personalResponse)
        implements TemplateTask {

    private static final Property CONNECTOR =
            Property.required("connectorName", TemplateProperties.CODE).withChoices(Connector.SUFFIX);
    private static final Property REQUEST = Property.optional("requestValues", TemplateProperties.MAPPINGS);
    private static final Property RESPONSE = Property.optional("responseValues", TemplateProperties.MAPPINGS);
    private static final Property PERSONAL = Property.optional("personalResponseValues", TemplateProperties.MAPPINGS);

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "callConnector",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(CONNECTOR, REQUEST, RESPONSE, PERSONAL),
            task -> {
                task.require(
                        PERSONAL,
                        Collections.disjoint(
                                task.getMappings(RESPONSE).keySet(),
                                task.getMappings(PERSONAL).keySet()));
                task.require(
                        REQUEST, !task.getMappings(REQUEST).containsValue("applicant")); // it would link their cases
                return new ConnectorTask(
                        task.get(CONNECTOR),
                        task.getMappings(REQUEST),
                        task.getMappings(RESPONSE),
                        task.getMappings(PERSONAL));
            },
            true);

    /** Returns the connector as it was deployed with the process, so a release does not change a running case. */
    Connector findConnector(DeployedModels models, String definitionId) {
        return Connector.parse(
                models.findFile(definitionId, connector + Connector.SUFFIX).orElseThrow());
    }

    @Override
    public void run(Context handlerContext) {
        ServiceTaskContext context = ServiceTaskContext.of(handlerContext);
        if (!context.shard().isMain()) {
            throw new NotPermitted("exchange.main-shard", Map.of("name", context.processKey()));
        }
        Connector declared = findConnector(context.shard().main().models(), context.definitionId());
        Map<String, Object> values = new HashMap<>();
        Map<String, Set<String>> personal = new HashMap<>();
        request.forEach((field, variable) -> {
            values.put(field, context.readProtected(variable));
            if (values.get(field) instanceof PersonalValue secret) {
                values.put(field, secret.value());
                personal.put(variable, secret.subjects());
            }
        });
        JsonNode message;
        try {
            message = declared.toMessage(
                    values, new FormInputValidator(context.config().checks()));
        } catch (InvalidInput invalid) { // not rethrown, because the user would take it for a problem in their own form
            throw context.error(
                    "invalid",
                    new NotPermitted(
                            "connector.request",
                            Map.of("name", invalid.problems().getFirst().field())));
        }
        CaseEntity caseEntity = EngineTransaction.of(context.connection())
                .cases()
                .findByNumber(context.caseNumber())
                .orElseThrow();
        DataRequest disclosure = DataRequest.ofCase(
                new DataRequest.Reader("", declared.endpoint()), DataRequest.Channel.CONNECTOR, caseEntity, personal);
        if (!context.shard()
                .disclosures()
                .discloseToStep(context.connection(), disclosure)
                .isEmpty()) {
            throw context.error("denied", new NotPermitted("connector.denied", Map.of()));
        }
        Set<String> subjects = personal.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
        boolean getsPersonal = !personalResponse.isEmpty()
                || declared.response().fields().stream().anyMatch(FormField::personal);
        if (subjects.isEmpty() && getsPersonal) {
            subjects = Set.of(CaseSubjectIds.of(caseEntity).applicant());
            if (context.keys().find(CaseSubjectIds.of(caseEntity).applicant()).isEmpty()) { // as in an ex officio case
                new CaseKeyProvider(context.keys()).getOrCreate(subjects);
            }
        }
        var call =
                new ExchangeRepository.Call(context.caseNumber(), context.executionId(), context.definitionId(), this);
        new CallQueue(context.transitions(), context.keys(), context.now())
                .add(call, declared.endpoint(), declared.operation(), message, subjects);
    }

    /** Returns the variables that a response sets. */
    Map<String, Object> toVariables(Map<String, Object> values, Set<String> subjects) {
        Map<String, Object> variables = new TreeMap<>();
        response.forEach((variable, field) -> variables.put(variable, CaseValues.normalize(values.get(field))));
        personalResponse.forEach((variable, field) -> variables.put(
                variable, new PersonalValue(CaseValues.normalize(values.get(field)), subjects, Set.of())));
        return variables;
    }

    @Override
    public Set<String> personalInputs() {
        return Set.copyOf(request.values());
    }

    @Override
    public Map<String, StaticType> outputs() {
        return response.keySet().stream().collect(Collectors.toMap(name -> name, name -> StaticType.ANY));
    }

    @Override
    public Set<String> personalOutputs() {
        return personalResponse.keySet();
    }

    @Override
    public boolean throwsErrors() {
        return true;
    }
}
