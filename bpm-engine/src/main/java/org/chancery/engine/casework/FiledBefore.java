package org.chancery.engine.casework;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CasePersons;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.PersonalEntries;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.form.FormInput;
import org.chancery.engine.model.DeployedModels;
import org.chancery.ledger.PersonKeys;

/** Makes submissions idempotent: finds the case from an earlier attempt and verifies that the data matches. */
final class FiledBefore {

    private final Transactions transactions;
    private final DeployedModels models;
    private final PersonKeys keys;
    private final FormInput input;

    FiledBefore(Transactions transactions, DeployedModels models, PersonKeys keys, FormInput input) {
        this.transactions = transactions;
        this.models = models;
        this.keys = keys;
        this.input = input;
    }

    /**
     * Returns the existing case's number, if any.
     *
     * @throws AlreadyDone if the idempotency key was used for different data
     */
    Optional<String> number(OnceOnly once, Map<String, Object> entered) {
        Optional<CaseFile> filed =
                transactions.run(connection -> new CaseTable(connection).byIdempotencyKey(once.key()));
        filed.filter(file -> !isSame(file, once, entered)).ifPresent(file -> {
            throw new AlreadyDone("case.key-used", Map.of("case", file.number()));
        });
        return filed.map(CaseFile::number);
    }

    /** Compares the content hashes. If a data subject was erased, that is impossible and a match is assumed. */
    private boolean isSame(CaseFile file, OnceOnly once, Map<String, Object> entered) {
        Set<String> persons;
        try {
            persons = persons(file, entered);
        } catch (InvalidInput other) {
            return false; // the original submission was valid
        }
        if (persons.stream().anyMatch(keys::erased)) {
            return true;
        }
        TreeMap<String, byte[]> held = new TreeMap<>();
        persons.forEach(person -> keys.find(person).ifPresent(key -> held.put(person, key)));
        return held.size() == persons.size() && once.content(held).equals(file.filedContent());
    }

    private Set<String> persons(CaseFile file, Map<String, Object> entered) {
        return models.files()
                .process(file.definitionId())
                .startForm()
                .map(form -> models.files().form(file.definitionId(), form))
                .map(form -> PersonalEntries.filed(form, input.check(form, entered), CasePersons.of(file))
                        .persons())
                .orElse(Set.of());
    }
}
