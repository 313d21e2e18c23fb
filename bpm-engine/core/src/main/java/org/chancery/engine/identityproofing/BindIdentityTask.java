package org.chancery.engine.identityproofing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.IdentityBindingService;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.cases.ExecutionTaskContext;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;

/**
 * Verifies the applicant's account with the name and number in the case, or announces that a number will move. Ends
 * with the BPMN error {@code taken} if an account would lose a number without its user's chance to object, and with
 * {@code account-changed} if the applicant's account was recovered, reset or disabled during the case.
 *
 * <p>Whatever the model says, the task runs only after two separated tasks of an identity group (I11).
 *
 * @param nameField empty for the announcement
 */
record BindIdentityTask(String identityField, Optional<String> nameField) implements TemplateTask {

    /** Matches the groups whose members may check identity documents. */
    private static final String IDENTITY_GROUP = "(.+-)?identity";

    static final Property IDENTITY_FIELD = Property.required("identityField", TemplateProperties.VARIABLE);
    static final Property NAME_FIELD = Property.required("nameField", TemplateProperties.VARIABLE);

    static final List<TaskTemplate> TEMPLATES = List.of(
            new TaskTemplate(
                    "bindIdentity",
                    TemplateDescriptor.Shape.SERVICE_TASK,
                    List.of(IDENTITY_FIELD, NAME_FIELD),
                    task -> new BindIdentityTask(task.get(IDENTITY_FIELD), Optional.of(task.get(NAME_FIELD)))),
            new TaskTemplate(
                    "announceIdentityMove",
                    TemplateDescriptor.Shape.SERVICE_TASK,
                    List.of(IDENTITY_FIELD),
                    task -> new BindIdentityTask(task.get(IDENTITY_FIELD), Optional.empty())));

    @Override
    public void run(Context handlerContext) {
        ExecutionTaskContext context = ExecutionTaskContext.of(handlerContext);
        CaseEntity file = new CaseRepository(context.connection())
                .findByNumber(context.caseNumber())
                .orElseThrow();
        if (!context.shard().isMain()) {
            throw new EngineException.NotPermitted("identity.other-shard", Map.of());
        }
        context.staffOf(group -> group.matches(IDENTITY_GROUP)).requireTwoPeople();
        IdentityBindingService identities = context.shard().main().services().service(IdentityBindingService.class);
        String identifier = readEntered(context, identityField);
        if (nameField.isEmpty()) {
            identities.announceMove(file.applicant(), identifier, file.number());
        } else if (!identities.hasSameUserSince(file.applicant(), file.startedAt())) {
            throw context.error(
                    "account-changed", new EngineException.NotPermitted("identity.account-changed", Map.of()));
        } else if (!identities.bind(
                file.applicant(), readEntered(context, nameField.get()), identifier, file.number())) {
            throw context.error("taken", new EngineException.NotPermitted("user.identifier-taken", Map.of()));
        }
    }

    /** Reads the form's value, which an operator cannot edit, and not a variable of the same name. */
    private static String readEntered(ExecutionTaskContext context, String field) {
        return context.personalField(field)
                .orElseThrow(() -> new EngineException.NotPermitted("person.erased", Map.of()))
                .strip();
    }

    @Override
    public Set<String> personalInputs() {
        return Stream.concat(Stream.of(identityField), nameField.stream()).collect(Collectors.toSet());
    }

    @Override
    public boolean throwsErrors() {
        return nameField.isPresent();
    }

    @Override
    public boolean hasLastingEffect() {
        return nameField.isPresent();
    }
}
