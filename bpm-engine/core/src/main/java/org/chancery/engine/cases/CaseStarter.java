package org.chancery.engine.cases;

import java.sql.Connection;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.account.AssurancePolicy;
import org.chancery.engine.admin.ServiceSuspensionRepository;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.account.AssuranceRequirement;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.deployment.ReleaseScheduler;
import org.chancery.engine.persistence.CaseNumberGenerator;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.ErasureRepository;
import org.chancery.engine.persistence.FormSubmission;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.persistence.SubmittedPersonalData;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.shard.ShardIdScheme;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.CaseSubjectIds;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.module.WriteRateLimiter;
import org.chancery.engine.spi.privacy.CaseKeyProvider;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.RuntimeService;
import org.operaton.bpm.engine.repository.ProcessDefinition;

/** Submits an application: validates the form, separates personal values and starts the case's process. */
public final class CaseStarter {

    /** Error code used when another version becomes active during a submission. */
    private static final String VERSION_REPLACED = "case.version-replaced";

    private static final int MAX_ATTEMPTS = 3;

    private final TransactionRunner transactions;
    private final DefaultModelService models;
    private final ReleaseScheduler deployer;
    private final RuntimeService runtime;
    private final SubjectKeyStore keys;
    private final CaseKeyProvider caseKeys;
    private final FormInputValidator input;
    private final AssurancePolicy assurance;
    private final DuplicateSubmissionFinder duplicates;
    private final CaseNumberGenerator numbers;
    private final ShardContext shard;
    private final Clock clock;
    private final WriteRateLimiter filings;

    public CaseStarter(
            TransactionRunner transactions,
            DefaultModelService models,
            ReleaseScheduler deployer,
            RuntimeService runtime,
            SubjectKeyStore keys,
            FormInputValidator input,
            AssurancePolicy assurance,
            ShardContext shard,
            Clock clock,
            int filingsPerHour) {
        this.filings = new WriteRateLimiter(clock, filingsPerHour, "case.rate-limited");
        this.transactions = transactions;
        this.models = models;
        this.deployer = deployer;
        this.runtime = runtime;
        this.keys = keys;
        this.caseKeys = new CaseKeyProvider(keys);
        this.input = input;
        this.assurance = assurance;
        this.duplicates = new DuplicateSubmissionFinder(transactions, models, keys, input.forEarlierInput());
        this.numbers = new CaseNumberGenerator(clock, ShardIdScheme.caseNumberSuffix(shard.name()));
        this.shard = shard;
        this.clock = clock;
    }

    /** @param actor the applicant, or the clerk or agent who applies on their behalf */
    String start(Actor actor, Actor applicant, String service, Map<String, Object> entered, String idempotencyKey) {
        IdempotencyKey requestKey = IdempotencyKey.of(actor, applicant, service, entered, idempotencyKey);
        return duplicates.findCaseNumber(requestKey, entered).orElseGet(() -> {
            for (int attempt = 1; ; attempt++) {
                try {
                    return startLatestVersion(actor, applicant, service, entered, requestKey);
                } catch (NotPermitted | EngineException.NotFound | EngineException.InvalidInput rejection) {
                    // checked only after a rejection, so the normal path has no extra cost
                    boolean versionChanged =
                            deployer.awaitDueDeployments() || rejection.code().equals(VERSION_REPLACED);
                    if (!versionChanged || attempt == MAX_ATTEMPTS) {
                        throw rejection;
                    }
                }
            }
        });
    }

    private String startLatestVersion(
            Actor actor, Actor applicant, String service, Map<String, Object> entered, IdempotencyKey requestKey) {
        shard.replicateModels();
        ProcessDefinition definition = models.requireLatestActive(service);
        ServiceSuspensionRepository.requireNotSuspended(shard, transactions, service);
        FormSchema form = startForm(definition);
        Actor acting = applicant.agent().isPresent() ? applicant : actor;
        Map<String, Object> values = validate(acting, applicant, definition, entered);
        filings.acquire(actor.personId(), 1);
        try {
            return ActorContext.runAs(acting, () -> submit(actor, applicant, definition, form, values, requestKey));
        } catch (EngineException e) {
            if (e instanceof EngineException.NoQuorum
                    || e instanceof EngineException.NotCurrent
                    || e instanceof EngineException.DiskFull) {
                filings.refund(actor.personId()); // these are retried automatically
            }
            return findConcurrentDuplicate(requestKey, entered).orElseThrow(() -> e);
        }
    }

    /** Checks that the applicant may apply with this input, and returns the form's values. */
    private Map<String, Object> validate(
            Actor acting, Actor applicant, ProcessDefinition definition, Map<String, Object> entered) {
        FormSchema form = startForm(definition);
        models.files().process(definition.getId()).applicants().check(applicant);
        Map<String, Object> values = input.validateWithoutDocuments(form, entered);
        AssuranceRequirement requirement =
                models.files().process(definition.getId()).assurance();
        assurance.requireIdentity(requirement, applicant, form.fields(), values);
        assurance.requirePresence(requirement, acting, applicant.personId());
        assurance.requireOwnConsent(acting, applicant.personId(), form.fields(), values);
        return values;
    }

    /** Checks an application and returns what it would store, without changing anything. Also works on a standby. */
    public FormSubmission preview(
            Actor actor, Actor applicant, String service, Map<String, Object> entered, String idempotencyKey) {
        ProcessDefinition definition = models.requireLatestActive(service);
        FormSchema form = startForm(definition);
        Map<String, Object> values =
                validate(applicant.agent().isPresent() ? applicant : actor, applicant, definition, entered);
        IdempotencyKey requestKey = IdempotencyKey.of(actor, applicant, service, entered, idempotencyKey);
        return new FormSubmission(
                variablesOf(applicant, form, values),
                Map.of(),
                Optional.empty(),
                Set.of(),
                SubmittedPersonalData.ofStartForm(form, values, subjectsOf(applicant, definition, requestKey)));
    }

    /** Returns whether people apply for the service, as opposed to one whose cases the office opens. */
    public boolean hasStartForm(String service) {
        return models.files()
                .process(models.requireLatestActive(service).getId())
                .startForm()
                .isPresent();
    }

    private CaseSubjectIds subjectsOf(Actor applicant, ProcessDefinition definition, IdempotencyKey requestKey) {
        return CaseSubjectIds.of(newEntity(applicant, definition, "", "", requestKey.hash(), ""));
    }

    private static Map<String, Object> variablesOf(Actor applicant, FormSchema form, Map<String, Object> values) {
        Map<String, Object> variables = new HashMap<>();
        variables.put("applicant", applicant.personId());
        variables.put("organisation", applicant.organisation());
        form.fields().stream()
                .filter(field -> !field.personal())
                // set absent fields to null so that FEEL and JUEL can resolve them
                .forEach(field -> variables.put(field.key(), values.getOrDefault(field.key(), field.emptyValue())));
        return variables;
    }

    void validate(String service, Map<String, Object> entered) {
        input.validate(startForm(models.requireLatestActive(service)), entered);
    }

    /** Finds the case if a concurrent identical call has created it. */
    private Optional<String> findConcurrentDuplicate(IdempotencyKey requestKey, Map<String, Object> entered) {
        try {
            return duplicates.findCaseNumber(requestKey, entered);
        } catch (EngineException.NoQuorum | EngineException.NotCurrent unavailable) {
            return Optional
                    .empty(); // these errors imply that nothing changed, which only the original error can establish
        }
    }

    private FormSchema startForm(ProcessDefinition definition) {
        if (models.files().process(definition.getId()).reviewsAppeals()) {
            throw new NotPermitted("appeal.no-decision", Map.of());
        }
        return models.files()
                .process(definition.getId())
                .startForm()
                .map(form -> models.files().form(definition.getId(), form))
                .orElseThrow(() -> new NotPermitted("case.no-start-form", Map.of("service", definition.getKey())));
    }

    private String submit(
            Actor actor,
            Actor applicant,
            ProcessDefinition definition,
            FormSchema form,
            Map<String, Object> values,
            IdempotencyKey requestKey) {
        String routingCode = models.files().process(definition.getId()).routingCodeOf(values);
        Function<Connection, String> start =
                prepare(applicant, definition, form, values, requestKey, (connection, number) -> {
                    if (!actor.equals(applicant)) { // the first steps must already know of the clerk
                        new CaseRepository(connection).updateFiler(number, actor.personId());
                    }
                });
        return shard.submit(transactions, routingCode, connection -> {
            String number = start.apply(connection);
            if (!actor.equals(applicant) && applicant.agent().isEmpty()) { // a record's actor shows an agent
                recordCounterFiling(connection, number);
            }
            return number;
        });
    }

    private static void recordCounterFiling(Connection connection, String number) {
        CaseEntity file = new CaseRepository(connection).findByNumber(number).orElseThrow();
        CaseEventRecorder events = new CaseEventRecorder(connection, file.rootId());
        events.add(events.newTransition("filed-on-behalf").withPerson("for", file.applicant()));
    }

    /**
     * Prepares a case that another case opens, and returns the work for its transaction, which yields the case number.
     *
     * @param applicant owns the case, but is not recorded as the actor
     * @param values already validated
     * @param request unique, and not public
     * @param beforeStart receives the case number before the first step runs
     */
    public Function<Connection, String> prepareOpening(
            Actor applicant,
            ProcessDefinition definition,
            FormSchema form,
            Map<String, Object> values,
            String request,
            BiConsumer<Connection, String> beforeStart) {
        AssuranceRequirement requirement =
                models.files().process(definition.getId()).assurance();
        assurance.requireIdentity(requirement, applicant, form.fields(), values);
        if (requirement.payout()) { // nobody is present to prove a second factor
            throw new NotPermitted("identity.payout-on-behalf", Map.of());
        }
        // A step cannot tick a consent either.
        assurance.requireOwnConsent(applicant.withoutSecondFactor(), applicant.personId(), form.fields(), values);
        return prepare(applicant, definition, form, values, IdempotencyKey.ofOpening(request), beforeStart);
    }

    /** Returns whether {@link #prepareOpening} has opened a case for this request. */
    public boolean isOpened(Connection connection, String request) {
        return new CaseRepository(connection)
                .findByIdempotencyKey(IdempotencyKey.ofOpening(request).hash())
                .isPresent();
    }

    /** Returns a number that no case has. */
    public String newCaseNumber(Connection connection, String service) {
        CaseRepository cases = new CaseRepository(connection);
        return numbers.next(service, candidate -> cases.findSummary(candidate).isPresent());
    }

    /** Creates the subject keys, which needs its own quorum round, and returns the work for the transaction. */
    private Function<Connection, String> prepare(
            Actor actor,
            ProcessDefinition definition,
            FormSchema form,
            Map<String, Object> values,
            IdempotencyKey requestKey,
            BiConsumer<Connection, String> beforeStart) {
        caseKeys.requireNotErased(actor.personId());
        CaseSubjectIds persons = subjectsOf(actor, definition, requestKey);
        SubmittedPersonalData personal = SubmittedPersonalData.ofStartForm(form, values, persons);
        Set<String> subjects = personal.personsIncluding(forms(definition));
        models.files()
                .process(definition.getId())
                .taskParties()
                .values()
                .forEach(party -> subjects.add(persons.forSubject(party)));
        Map<String, byte[]> subjectKeys = caseKeys.getOrCreate(subjects);
        TreeMap<String, byte[]> usedKeys = new TreeMap<>(subjectKeys);
        usedKeys.keySet().retainAll(personal.persons());
        String jurisdiction = models.files().process(definition.getId()).jurisdictionOf(values);
        return connection -> {
            requireNoConfirmedErasure(connection, actor.personId());
            CaseRepository cases = new CaseRepository(connection);
            String number = newCaseNumber(connection, definition.getKey());
            cases.insert(newEntity(
                    actor,
                    definition,
                    title(form, values, definition),
                    number,
                    requestKey.hash(),
                    requestKey.contentHash(usedKeys)));
            cases.updateJurisdiction(number, jurisdiction);
            beforeStart.accept(connection, number);
            Map<String, Object> variables = variablesOf(actor, form, values);
            variables.put("caseNumber", number);
            Map<String, String> commitments =
                    personal.store(new PersonalFieldRepository(connection, keys), number, subjectKeys);
            String root = runtime.startProcessInstanceById(definition.getId(), number, variables)
                    .getProcessInstanceId();
            new CaseEventRecorder(connection, root).recordEntered(commitments);
            // a key may have been erased since it was created
            caseKeys.requireNotErased(actor.personId());
            subjectKeys.keySet().forEach(caseKeys::requireNotErased);
            if (!deployer.isStillActive(
                    connection, new ModelRevisionRef.DeployedVersion(definition.getKey(), definition.getVersion()))) {
                throw new NotPermitted(VERSION_REPLACED, Map.of());
            }
            return number;
        };
    }

    /**
     * Rejects an applicant whose erasure is confirmed but unfinished, because the new case would be erased without
     * review. Also locks pending requests so they cannot be confirmed until this transaction ends.
     */
    private static void requireNoConfirmedErasure(Connection connection, String applicant) {
        ErasureRepository erasures = new ErasureRepository(connection);
        if (erasures.lockOpen(applicant).stream().anyMatch(erasures::isBinding)) {
            throw new NotPermitted("person.erasing", Map.of());
        }
    }

    /** Returns all forms of the process. Their subject keys are created up front so that clerks need not wait. */
    private List<FormSchema> forms(ProcessDefinition definition) {
        ProcessMetadata process = models.files().process(definition.getId());
        return Stream.concat(process.startForm().stream(), process.taskForms().values().stream())
                .distinct()
                .map(key -> models.files().form(definition.getId(), key))
                .toList();
    }

    private CaseEntity newEntity(
            Actor actor, ProcessDefinition definition, String title, String number, String key, String content) {
        return new CaseEntity(
                number,
                "",
                definition.getKey(),
                definition.getId(),
                title,
                actor.personId(),
                actor.organisation(),
                Status.OPEN,
                clock.instant(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                key,
                content);
    }

    private static String title(FormSchema form, Map<String, Object> values, ProcessDefinition definition) {
        return form.title(values)
                .orElse(Optional.ofNullable(definition.getName()).orElse(definition.getKey()));
    }
}
