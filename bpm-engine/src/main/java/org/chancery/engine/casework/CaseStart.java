package org.chancery.engine.casework;

import java.sql.Connection;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.Edition;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Erasures.State;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseKeys;
import org.chancery.engine.casefile.CaseNumbers;
import org.chancery.engine.casefile.CasePersons;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.ErasureTable;
import org.chancery.engine.casefile.FieldTable;
import org.chancery.engine.casefile.PersonalEntries;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.enactment.Commencement;
import org.chancery.engine.form.FormInput;
import org.chancery.engine.form.FormSchema;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.model.ProcessFile;
import org.chancery.engine.operation.ServiceStops;
import org.chancery.engine.shard.OwnShard;
import org.chancery.engine.shard.ShardMarks;
import org.chancery.ledger.PersonKeys;
import org.operaton.bpm.engine.RuntimeService;
import org.operaton.bpm.engine.repository.ProcessDefinition;

/** Submits an application: validates the form, separates personal values and starts the case's process. */
final class CaseStart {

    /** Error code used when another version becomes active during a submission. */
    private static final String OVERTAKEN = "case.version-replaced";

    private static final int ATTEMPTS = 3;

    private final Transactions transactions;
    private final DeployedModels models;
    private final Commencement commencement;
    private final RuntimeService runtime;
    private final PersonKeys keys;
    private final CaseKeys caseKeys;
    private final FormInput input;
    private final FiledBefore before;
    private final CaseNumbers numbers;
    private final OwnShard shard;
    private final Clock clock;

    CaseStart(
            Transactions transactions,
            DeployedModels models,
            Commencement commencement,
            RuntimeService runtime,
            PersonKeys keys,
            FormInput input,
            OwnShard shard,
            Clock clock) {
        this.transactions = transactions;
        this.models = models;
        this.commencement = commencement;
        this.runtime = runtime;
        this.keys = keys;
        this.caseKeys = new CaseKeys(keys);
        this.input = input;
        this.before = new FiledBefore(transactions, models, keys, input);
        this.numbers = new CaseNumbers(clock, ShardMarks.suffix(shard.name()));
        this.shard = shard;
        this.clock = clock;
    }

    String start(Actor actor, String service, Map<String, Object> entered, String idempotencyKey) {
        if (!actor.is(Role.APPLICANT)) {
            throw new NotPermitted("case.applicants-only", Map.of());
        }
        OnceOnly once = OnceOnly.of(actor, service, entered, idempotencyKey);
        return before.number(once, entered).orElseGet(() -> {
            for (int attempt = 1; ; attempt++) {
                try {
                    return startUnderNewest(actor, service, entered, once);
                } catch (NotPermitted | EngineException.NotFound | EngineException.InvalidInput refusal) {
                    // checked only after a rejection, so the normal path has no extra cost
                    boolean otherLaw = commencement.settle() || refusal.code().equals(OVERTAKEN);
                    if (!otherLaw || attempt == ATTEMPTS) {
                        throw refusal;
                    }
                }
            }
        });
    }

    private String startUnderNewest(Actor actor, String service, Map<String, Object> entered, OnceOnly once) {
        shard.adoptModels();
        ProcessDefinition definition = models.latest(service);
        ServiceStops.requireOpen(shard, transactions, service);
        FormSchema form = startForm(definition);
        Map<String, Object> values = input.check(form, entered);
        try {
            return Acting.as(actor, () -> file(actor, definition, form, values, once));
        } catch (EngineException e) {
            return filedMeanwhile(once, entered).orElseThrow(() -> e);
        }
    }

    /** Finds the case if a concurrent identical call has created it. */
    private Optional<String> filedMeanwhile(OnceOnly once, Map<String, Object> entered) {
        try {
            return before.number(once, entered);
        } catch (EngineException.NoQuorum | EngineException.NotCurrent cannotTell) {
            return Optional.empty(); // these errors imply that nothing changed, which only the original error can establish
        }
    }

    private FormSchema startForm(ProcessDefinition definition) {
        return models.files()
                .process(definition.getId())
                .startForm()
                .map(form -> models.files().form(definition.getId(), form))
                .orElseThrow(() -> new EngineException.NotFound("service", definition.getKey()));
    }

    private String file(
            Actor actor, ProcessDefinition definition, FormSchema form, Map<String, Object> values, OnceOnly once) {
        caseKeys.refuseErased(actor.personId());
        CasePersons persons = new CasePersons(actor.personId(), once.key());
        PersonalEntries personal = PersonalEntries.filed(form, values, persons);
        Map<String, byte[]> made = caseKeys.made(personal.personsAlsoOf(forms(definition)));
        TreeMap<String, byte[]> told = new TreeMap<>(made);
        told.keySet().retainAll(personal.persons());
        String jurisdiction = models.files().process(definition.getId()).jurisdictionOf(values);
        return shard.file(transactions, jurisdiction, connection -> {
            refuseBeingErased(connection, actor.personId());
            CaseTable cases = new CaseTable(connection);
            String number = numbers.next(
                    definition.getKey(), taken -> cases.byNumber(taken).isPresent());
            cases.insert(caseFile(
                    actor, definition, title(form, values, definition), number, once.key(), once.content(told)));
            cases.jurisdiction(number, jurisdiction);
            Map<String, Object> variables = new HashMap<>();
            variables.put("applicant", actor.personId());
            variables.put("caseNumber", number);
            variables.put("organisation", actor.organisation());
            form.fields().stream()
                    .filter(field -> !field.personal())
                    // set absent fields to null so that FEEL and JUEL can resolve them
                    .forEach(field -> variables.put(field.key(), values.get(field.key())));
            Map<String, String> commitments = personal.keep(new FieldTable(connection, keys), number, made);
            String root = runtime.startProcessInstanceById(definition.getId(), number, variables)
                    .getProcessInstanceId();
            new CaseTransitions(connection, root).entered(commitments);
            // a key may have been erased since it was created
            caseKeys.refuseErased(actor.personId());
            made.keySet().forEach(caseKeys::refuseErased);
            if (!commencement.stillHolds(
                    connection, new Edition.Deployed(definition.getKey(), definition.getVersion()))) {
                throw new NotPermitted(OVERTAKEN, Map.of());
            }
            return number;
        });
    }

    /**
     * Rejects an applicant whose erasure is confirmed but unfinished, because the new case would be erased without
     * review. Also locks pending requests so they cannot be confirmed until this transaction ends.
     */
    private static void refuseBeingErased(Connection connection, String applicant) {
        if (new ErasureTable(connection).lockOpen(applicant).stream().anyMatch(one -> one.state() == State.CONFIRMED)) {
            throw new NotPermitted("person.erasing", Map.of());
        }
    }

    /** Returns all forms of the process. Their subject keys are created up front so that clerks need not wait. */
    private List<FormSchema> forms(ProcessDefinition definition) {
        ProcessFile process = models.files().process(definition.getId());
        return Stream.concat(process.startForm().stream(), process.taskForms().values().stream())
                .distinct()
                .map(key -> models.files().form(definition.getId(), key))
                .toList();
    }

    private CaseFile caseFile(
            Actor actor, ProcessDefinition definition, String title, String number, String key, String content) {
        return new CaseFile(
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
