package org.chancery.engine.identityproofing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.account.AssurancePolicy;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.AssuranceRequirement;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.cases.ExecutionTaskContext;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.expression.StaticType;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;

/**
 * Finds out whether two fields hold the verified name and number of the applicant or of a party. They never do if a clerk
 * or an agent has applied for the applicant, or if an agent's command runs the step.
 *
 * @param ofParty empty for the applicant
 * @param verifiedIn the variable for the answer; without one, a mismatch rejects the command
 */
record CompareIdentityTask(
        String identityField, String nameField, Optional<String> ofParty, Optional<String> verifiedIn)
        implements TemplateTask {

    private static final Property OF_PARTY = Property.optional("ofParty", TemplateProperties.VARIABLE);
    private static final Property VERIFIED_IN = Property.optional("verifiedIn", TemplateProperties.VARIABLE);

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "compareIdentity",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(BindIdentityTask.IDENTITY_FIELD, BindIdentityTask.NAME_FIELD, OF_PARTY, VERIFIED_IN),
            task -> new CompareIdentityTask(
                    task.get(BindIdentityTask.IDENTITY_FIELD),
                    task.get(BindIdentityTask.NAME_FIELD),
                    task.find(OF_PARTY),
                    task.find(VERIFIED_IN).map(_ -> task.getTarget(VERIFIED_IN))));

    @Override
    public void run(Context handlerContext) {
        ExecutionTaskContext context = ExecutionTaskContext.of(handlerContext);
        boolean verified = findPerson(context)
                .filter(_ -> ActorContext.current().map(Actor::actsInPerson).orElse(true))
                .map(new AssurancePolicy(context.shard(), context::now)::findProfile)
                .filter(profile -> context.personalField(identityField)
                        .filter(profile::hasIdentifier)
                        .isPresent())
                .filter(profile -> context.personalField(nameField)
                        .filter(profile::hasName)
                        .isPresent())
                .isPresent();
        if (verifiedIn.isPresent()) {
            context.setVariable(verifiedIn.get(), verified);
        } else if (!verified) {
            throw new EngineException.NotPermitted(AssuranceRequirement.UNVERIFIED, Map.of());
        }
    }

    private Optional<String> findPerson(ExecutionTaskContext context) {
        EngineTransaction transaction = EngineTransaction.of(context.connection());
        String number = context.caseNumber();
        return ofParty.isPresent()
                ? ofParty.map(transaction.parties().findJoined(number)::get)
                : transaction
                        .cases()
                        .findByNumber(number)
                        .map(CaseEntity::applicant)
                        .filter(_ -> transaction.cases().findFiler(number).isEmpty());
    }

    @Override
    public Set<String> personalInputs() {
        return Set.copyOf(List.of(identityField, nameField));
    }

    @Override
    public Map<String, StaticType> outputs() {
        return verifiedIn.map(name -> Map.of(name, StaticType.BOOLEAN)).orElse(Map.of());
    }

    @Override
    public Set<String> parties() {
        return ofParty.stream().collect(Collectors.toSet());
    }

    @Override
    public boolean mayBeSkipped() {
        return false;
    }
}
