package org.chancery.features.access.engine;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.AccountService;
import org.chancery.engine.EngineException;
import org.chancery.engine.TemplateDescriptor;
import org.chancery.engine.TemplateDescriptor.Property;
import org.chancery.engine.cases.ServiceTaskContext;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.template.TaskTemplate;
import org.chancery.engine.template.TemplateProperties;
import org.chancery.engine.template.TemplateTask;

/**
 * Ends with the BPMN error {@code unverified} unless a field holds the verified identity number of the applicant's
 * account. The record does not say whether the account is unverified or has another number.
 */
record CheckIdentityTask(String identityField) implements TemplateTask {

    private static final Property IDENTITY_FIELD = Property.required("identityField", TemplateProperties.VARIABLE);

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "checkIdentity",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(IDENTITY_FIELD),
            task -> new CheckIdentityTask(task.get(IDENTITY_FIELD)));

    @Override
    public void run(Context handlerContext) {
        ServiceTaskContext context = ServiceTaskContext.of(handlerContext);
        String applicant = new CaseRepository(context.connection())
                .findByNumber(context.caseNumber())
                .orElseThrow()
                .applicant();
        String verified = context.shard()
                .replicas()
                .main()
                .services()
                .service(AccountService.class)
                .findByPersonId(applicant)
                .map(account -> account.profile().verifiedIdentifier())
                .orElse("");
        if (verified.isEmpty()
                || !(context.readPersonal(identityField).value() instanceof String entered
                        && verified.equalsIgnoreCase(entered.strip()))) {
            throw context.error(
                    "unverified", new EngineException.NotPermitted("access.unverified-applicant", Map.of()));
        }
    }

    @Override
    public Set<String> personalInputs() {
        return Set.of(identityField);
    }

    @Override
    public boolean throwsErrors() {
        return true;
    }
}
