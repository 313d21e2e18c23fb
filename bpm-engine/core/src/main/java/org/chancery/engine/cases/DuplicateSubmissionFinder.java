package org.chancery.engine.cases;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.SubmittedPersonalData;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseSubjectIds;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.SubjectKeyStore;

/** Makes submissions idempotent: finds the case from an earlier attempt and verifies that the data matches. */
final class DuplicateSubmissionFinder {

    private final TransactionRunner transactions;
    private final DefaultModelService models;
    private final SubjectKeyStore keys;
    private final FormInputValidator input;

    DuplicateSubmissionFinder(
            TransactionRunner transactions,
            DefaultModelService models,
            SubjectKeyStore keys,
            FormInputValidator input) {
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
    Optional<String> findCaseNumber(IdempotencyKey requestKey, Map<String, Object> entered) {
        Optional<CaseEntity> existing =
                transactions.run(connection -> new CaseRepository(connection).findByIdempotencyKey(requestKey.hash()));
        existing.filter(caseEntity -> !hasSameContent(caseEntity, requestKey, entered))
                .ifPresent(caseEntity -> {
                    throw new AlreadyDone("case.key-used", Map.of("case", caseEntity.number()));
                });
        return existing.map(CaseEntity::number);
    }

    /** Compares the content hashes. If a data subject was erased, that is impossible and a match is assumed. */
    private boolean hasSameContent(CaseEntity caseEntity, IdempotencyKey requestKey, Map<String, Object> entered) {
        Set<String> persons;
        try {
            persons = persons(caseEntity, entered);
        } catch (InvalidInput invalid) {
            return false; // the original submission was valid
        }
        if (persons.stream().anyMatch(keys::isErased)) {
            return true;
        }
        TreeMap<String, byte[]> subjectKeys = new TreeMap<>();
        persons.forEach(person -> keys.find(person).ifPresent(key -> subjectKeys.put(person, key)));
        return subjectKeys.size() == persons.size()
                && requestKey.contentHash(subjectKeys).equals(caseEntity.contentHash());
    }

    private Set<String> persons(CaseEntity caseEntity, Map<String, Object> entered) {
        return models.files()
                .process(caseEntity.definitionId())
                .startForm()
                .map(form -> models.files().form(caseEntity.definitionId(), form))
                .map(form -> SubmittedPersonalData.ofStartForm(
                                form, input.validateWithoutDocuments(form, entered), CaseSubjectIds.of(caseEntity))
                        .persons())
                .orElse(Set.of());
    }
}
