package org.chancery.engine.documents;

import java.sql.Connection;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.document.DocumentService.State;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.authorization.CaseAccessPolicy;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.PartyRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.privacy.CaseKeyProvider;
import org.chancery.engine.spi.privacy.JointSubjectKey;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.engine.task.StaffAnonymityPolicy;
import org.chancery.ledger.SubjectKeyStore;

/** Access control, encryption and recording shared by documents, comments and drafts. */
record DocumentContext(
        TransactionRunner transactions,
        CaseAccessPolicy rights,
        SubjectKeyStore keys,
        DefaultModelService models,
        Clock clock) {

    /** A case that the actor may not see is reported as not found. */
    CaseViewer requireViewer(Connection connection, Actor actor, String number) {
        return findViewer(connection, actor, number).orElseThrow(() -> new NotFound("case", number));
    }

    Optional<CaseViewer> findViewer(Connection connection, Actor actor, String number) {
        CaseRepository cases = new CaseRepository(connection);
        return cases.findByNumber(number)
                .flatMap(file -> rights.visibility(actor, file, cases)
                        .map(visibility -> new CaseViewer(
                                actor,
                                file,
                                visibility,
                                isStaff(connection, actor, file),
                                rights.isReviewer(actor, file, cases),
                                new PartyRepository(connection).findJoined(number),
                                new StaffAnonymityPolicy(models.files())
                                        .findHidden(connection, file, actor, visibility.outsider()))));
    }

    static boolean isStaff(Connection connection, Actor actor, CaseEntity file) {
        return !new PartyRepository(connection).findParticipants(file).contains(actor.personId())
                && CaseAccessPolicy.isInvolved(actor, file, new CaseRepository(connection));
    }

    /** Like {@link #requireViewer}, but also locks the case and its documents until the transaction ends. */
    CaseViewer lockCase(Connection connection, Actor actor, String number) {
        new CaseRepository(connection).lock(number);
        return requireViewer(connection, actor, number);
    }

    /** Returns the label of a field in the case's forms, by language tag. */
    Map<String, String> labels(CaseEntity file, FormField field) {
        return Stream.of("zh-CN", "en")
                .collect(Collectors.toMap(
                        language -> language,
                        language -> models.texts(file.definitionId(), language)
                                .getOrDefault("field." + field.key(), field.label())));
    }

    DataSubjectResolver parties(Connection connection, CaseViewer viewer) {
        return new DataSubjectResolver(connection, viewer, keys, models);
    }

    /** @throws NotPermitted if {@link #jointKey} is empty */
    JointSubjectKey requireJointKey(Collection<String> persons) {
        return jointKey(persons).orElseThrow(() -> new NotPermitted("person.erased", Map.of()));
    }

    /**
     * Returns the joint key of the persons who are not erased. Call outside a transaction: creating a key waits for its
     * own quorum.
     */
    Optional<JointSubjectKey> jointKey(Collection<String> persons) {
        List<String> notErased =
                persons.stream().filter(person -> !keys.isErased(person)).toList();
        if (notErased.isEmpty()) {
            return Optional.empty();
        }
        CaseKeyProvider caseKeys = new CaseKeyProvider(keys);
        return Optional.of(new JointSubjectKey(
                caseKeys.allExist(notErased) ? caseKeys.requireExisting(notErased) : caseKeys.getOrCreate(notErased)));
    }

    Optional<byte[]> decrypt(String associatedData, byte[] ciphertext) {
        return JointSubjectKey.decrypt(keys, associatedData, ciphertext);
    }

    /** Returns the reason why {@link #decrypt} failed. */
    State unreadableState(byte[] ciphertext) {
        return JointSubjectKey.readSubjects(ciphertext).stream().anyMatch(keys::isErased)
                ? State.ERASED
                : State.UNREADABLE;
    }

    /** Runs a transaction as the actor. If it changes anything, its record gets this id. */
    void runAs(Actor actor, UUID id, Consumer<Connection> change) {
        CommandIdContext.runWith(id, () -> {
            if (actor.personId()
                    .equals(Actor.NO_APPLICANT)) { // the engine copies it, and no organisation has such a user
                return transactions.runWithRetry(connection -> {
                    change.accept(connection);
                    return id;
                });
            }
            transactions.executeWithRetry(actor, change);
            return id;
        });
    }

    /** Records an action without revealing the case, which appears only in the private part. */
    void recordWithoutCase(Connection connection, String type) {
        CaseEventRecorder.annotate(connection, new BusinessTransition(type, clock.instant()));
    }
}
