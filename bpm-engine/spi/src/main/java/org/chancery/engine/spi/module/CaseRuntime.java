package org.chancery.engine.spi.module;

import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.AllowsAgents;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseStore;
import org.chancery.engine.spi.form.FormSchema;
import org.jspecify.annotations.Nullable;

/**
 * Starts and continues cases within a module's own transaction. Nothing here checks permissions. Thread-safe; methods
 * throw {@link EngineException}.
 */
public interface CaseRuntime {

    /** An element of a running process that waits for a message. */
    record MessageSubscription(String message, String definitionId, String element, String executionId) {}

    /**
     * An external task that a worker has locked.
     *
     * @param variables all variables that the task can see
     * @param properties its extension properties
     */
    record LockedTask(
            String id,
            String topic,
            String caseNumber,
            String definitionId,
            String element,
            Map<String, @Nullable Object> variables,
            Map<String, String> properties) {}

    /**
     * A document of a case, without its name and its author.
     *
     * @param size in bytes
     * @param content reads the bytes from the ledger, without a transaction; empty if they were erased meanwhile
     */
    record StoredDocument(String id, DocumentService.Type type, int size, Supplier<Optional<byte[]>> content) {}

    /** @throws EngineException.NotPermitted if an operator has suspended the service */
    void requireNotSuspended(String service);

    /**
     * Opens a case without an applicant, in the latest version of the service.
     *
     * @param form says which values are personal, and which is the title
     * @param values already validated
     * @param request unique, and not public
     * @return the case number
     */
    String open(Connection connection, String service, FormSchema form, Map<String, Object> values, String request);

    /** Returns whether {@link #open} has opened a case for this request. */
    boolean isOpened(Connection connection, String request);

    /** Returns an unused number, for a case that the module {@linkplain CaseStore#insert inserts} itself. */
    String newCaseNumber(Connection connection, String service);

    /** Starts the process of a case that the module has inserted, and returns the id of its root process instance. */
    String startProcess(CaseEntity inserted, Map<String, @Nullable Object> variables);

    /** Returns the oldest subscription to the message in each of the case's processes that is not suspended. */
    List<MessageSubscription> findSubscriptions(CaseEntity caseEntity, String message);

    /** Sets the variables, and runs the case to its next wait states. */
    void deliver(MessageSubscription subscription, Map<String, @Nullable Object> variables);

    /** Locks up to {@code limit} external tasks of these topics, as the current actor. */
    List<LockedTask> fetchAndLock(String worker, Set<String> topics, Duration lockDuration, int limit);

    void completeTask(String taskId, String worker, Map<String, @Nullable Object> variables);

    /**
     * Reports a failed attempt; the last one raises an incident. Does nothing if the task no longer exists.
     *
     * @param attempts how many the task has in total
     */
    void failTask(String taskId, String worker, String reason, int attempts, Duration retryDelay);

    /**
     * Returns up to {@code limit} documents of a case that are neither withdrawn nor erased: those of staff first, and
     * then the newest first. The case may be archived. Writes nothing, not even to the access log.
     */
    List<StoredDocument> findDocuments(Connection connection, String caseNumber, int limit);

    /** Returns whom the user acts as in the case, for a method that cannot use {@link AllowsAgents}. */
    Actor resolveActor(Connection connection, Actor user, CaseEntity caseEntity);

    /** Returns whether the user may open the case. */
    boolean isVisible(Connection connection, Actor user, CaseEntity caseEntity);

    /** Returns the fields visible to a user who reviews the handling of a case without being involved in it. */
    List<CaseService.Field> fieldsForReviewer(Connection connection, CaseEntity caseEntity);
}
