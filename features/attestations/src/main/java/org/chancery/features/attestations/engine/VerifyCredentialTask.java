package org.chancery.features.attestations.engine;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.expression.StaticType;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.features.attestations.SignatureService;
import org.chancery.features.attestations.token.Credential;
import org.chancery.features.attestations.token.CredentialVerifier;
import org.chancery.features.attestations.token.Refusal;

/**
 * Takes a person's presentation for the case, and sets variables from it. Ends with the BPMN error {@code absent} if they
 * have presented none with these claims, and with {@code invalid} if it is no longer valid and no variable gets its status.
 *
 * @param presenter {@code applicant}, a party's name, or {@code user} for whoever has completed the form before the step
 * @param recheck whether it reads the presentation that the case has taken before
 * @param claims by variable; likewise {@code personalClaims} and {@code facts}
 */
record VerifyCredentialTask(
        String type,
        String presenter,
        boolean recheck,
        Map<String, String> claims,
        Map<String, String> personalClaims,
        Map<String, String> facts)
        implements TemplateTask {

    private static final String USER = "user";
    private static final Map<String, StaticType> FACTS = Map.of(
            "status",
            StaticType.STRING,
            "issuer",
            StaticType.STRING,
            "asOf",
            StaticType.DATE,
            "commitment",
            StaticType.STRING);

    private static final Property TYPE = Property.required("credentialType", DefaultPresentationService.TYPE);
    private static final Property PRESENTER = Property.optional("presentedBy", TemplateProperties.CODE);
    private static final Property RECHECK = Property.optional("recheck", "true|false");
    private static final Property CLAIMS = Property.optional("claimValues", TemplateProperties.MAPPINGS);
    private static final Property PERSONAL = Property.optional("personalClaimValues", TemplateProperties.MAPPINGS);
    private static final Property FACT_VALUES = Property.optional("credentialFacts", TemplateProperties.MAPPINGS);

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "verifyCredential",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(TYPE, PRESENTER, RECHECK, CLAIMS, PERSONAL, FACT_VALUES),
            VerifyCredentialTask::configure);

    private static VerifyCredentialTask configure(TemplateProperties task) {
        var configured = new VerifyCredentialTask(
                task.get(TYPE),
                task.find(PRESENTER).orElse(SignatureService.APPLICANT),
                task.isTrue(RECHECK),
                task.getMappings(CLAIMS),
                task.getMappings(PERSONAL),
                task.getMappings(FACT_VALUES));
        task.require(
                FACT_VALUES,
                FACTS.keySet().containsAll(configured.facts.values())
                        && Collections.disjoint(configured.facts.keySet(), configured.claims.keySet()));
        task.require(
                PERSONAL,
                Collections.disjoint(
                        configured.personalClaims.keySet(), configured.outputs().keySet()));
        return configured;
    }

    @Override
    public void run(Context handlerContext) {
        ServiceTaskContext context = ServiceTaskContext.of(handlerContext);
        CaseEntity caseEntity = EngineTransaction.of(context.connection())
                .cases()
                .findByNumber(context.caseNumber())
                .orElseThrow();
        Optional<String> person = presenter.equals(USER)
                ? ActorContext.current().map(Actor::personId)
                : AttestationContext.findParticipant(context.connection(), caseEntity, presenter);
        CredentialVerifier.Presentation presentation = person.flatMap(id -> take(context, id))
                .orElseThrow(() ->
                        context.error("absent", new EngineException.NotPermitted("presentation.absent", Map.of())));
        StoredCredentialService.Status status = AttestationContext.mainService(
                        context.shard(), StoredCredentialService.class)
                .check(presentation.token());
        if (!status.code().equals(StoredCredentialService.Status.VALID) && !facts.containsValue("status")) {
            throw context.error("invalid", new EngineException.NotPermitted(Refusal.PREFIX + status.code(), Map.of()));
        }
        Map<String, Object> known = Map.of(
                "status",
                status.code(),
                "issuer",
                status.issuer(),
                "asOf",
                status.asOf(),
                "commitment",
                presentation.jwt().hash());
        facts.forEach((variable, fact) -> context.setVariable(variable, known.get(fact)));
        claims.forEach((variable, claim) ->
                context.setVariable(variable, presentation.claims().get(claim)));
        Set<String> subjects = Set.of(EngineTransaction.of(context.connection())
                .parties()
                .findSubjectId(caseEntity, person.get())
                .orElse(person.get()));
        personalClaims.forEach((variable, claim) -> context.setPersonalVariable(
                variable,
                new PersonalValue(CaseValues.normalize(presentation.claims().get(claim)), subjects, Set.of())));
    }

    private Optional<CredentialVerifier.Presentation> take(ServiceTaskContext context, String person) {
        PresentationRepository presentations = new PresentationRepository(context.connection(), context.keys());
        String vct = Credential.toVct(type);
        return (recheck
                        ? presentations.findUsed(person, vct, context.caseNumber())
                        : presentations.findUnused(person, vct, context.now()))
                .filter(row -> row.content().claims().keySet().containsAll(claims.values())
                        && row.content().claims().keySet().containsAll(personalClaims.values()))
                .filter(row -> recheck || presentations.use(row.id(), context.caseNumber()))
                .map(PresentationRepository.Row::content);
    }

    @Override
    public Map<String, StaticType> outputs() {
        Map<String, StaticType> types = new HashMap<>();
        claims.keySet().forEach(variable -> types.put(variable, StaticType.ANY));
        facts.forEach((variable, fact) -> types.put(variable, FACTS.get(fact)));
        return types;
    }

    @Override
    public Set<String> personalOutputs() {
        return personalClaims.keySet();
    }

    @Override
    public Set<String> parties() {
        return presenter.equals(USER) || presenter.equals(SignatureService.APPLICANT) ? Set.of() : Set.of(presenter);
    }

    @Override
    public boolean throwsErrors() {
        return true;
    }
}
