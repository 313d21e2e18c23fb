package org.chancery.engine.spi.cases;

import java.sql.Connection;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.OrganisationService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.ledger.MemberScope;
import org.chancery.ledger.SubjectKeyStore;

/**
 * What a module may read and change of the engine's own state, in the transaction that runs on this thread. Nothing here
 * checks permissions. Not thread-safe.
 */
public interface EngineTransaction {

    /** One deployed version of a process. */
    record ProcessVersion(String definitionId, int number) {}

    /** @param connection the transaction's connection, or the projection's during a query of that transaction */
    static EngineTransaction of(Connection connection) {
        return EngineRuntime.INSTANCE.transaction(connection);
    }

    /** Returns the engine's time, which in a sandbox is the scenario's. */
    static Instant now() {
        return EngineRuntime.INSTANCE.now();
    }

    /** Returns the office's time zone, for dates and times without an offset; UTC outside a transaction. */
    static ZoneId zone() {
        return EngineRuntime.INSTANCE.zone();
    }

    /**
     * Returns the exception to throw if another transaction has changed what this one relies on. The transaction is
     * rolled back and repeated, and a job loses none of its retries.
     */
    static RuntimeException conflict(String message) {
        return EngineRuntime.INSTANCE.conflict(message);
    }

    /** Encrypts a value with this shard's keys of its subjects. Needs a transaction. */
    static PersonalValue.Encrypted encrypt(PersonalValue value) {
        return EngineRuntime.INSTANCE.encrypt(value);
    }

    /**
     * Decrypts a value with this shard's keys. Needs a transaction.
     *
     * @throws EngineException.NotPermitted if a subject has been erased
     */
    static PersonalValue decrypt(PersonalValue.Encrypted value) {
        return EngineRuntime.INSTANCE.decrypt(value);
    }

    /** Returns what this node's organisation may change. See also {@link OwnedRows}. */
    MemberScope memberScope();

    CaseStore cases();

    PartyStore parties();

    /** Returns whether an employee is the case's applicant, filer or party, with this account or their private one. */
    boolean isOwnCase(CaseEntity file, String employee);

    PersonalFieldStore personalFields(SubjectKeyStore keys);

    CaseLeafIndex leaves();

    CaseHistoryReader history();

    ProjectionReader projection();

    /** Returns the deployed versions of a process, newest first. */
    List<ProcessVersion> findVersions(String process);

    /** Returns the {@linkplain ModelFiles#format format} of the pack with which a process version was deployed. */
    int findPackFormat(String definitionId);

    /**
     * Returns the declarations of one kind in the latest version of every pack, by the pack's main process.
     *
     * @param suffix such as {@code .register}
     */
    SortedMap<String, ModelFiles> findDeclarations(String suffix);

    /** Returns whether a case's root process instance has not ended. */
    boolean isRunning(String rootId);

    /** Finds a member of staff. Only in the main shard. */
    Optional<OrganisationService.Member> findStaff(String personId);

    /** Returns the scope of the user's own work, without that of the people whom they substitute for. */
    WorkScope workScopeOf(Actor user);

    /** See {@link WaitingStep#findAll}. */
    List<WaitingStep> findWaitingSteps(String template);

    /** @param template empty for a step of any template */
    Optional<WaitingStep> findWaitingStep(String executionId, Optional<String> template);

    /** Adds a transition, with or without a case, to the transaction's record. */
    void annotate(BusinessTransition transition);

    /** Increments a counter of this shard and returns its new value. */
    long increment(String counter);

    /** Refuses an erasure that concerns a held case. Locks the case, so that no hold is placed meanwhile. */
    void requireNoLegalHold(String caseNumber);

    /** Returns whether the person's erasure is confirmed but not done. Locks their open erasures. */
    boolean isBeingErased(String personId);
}
