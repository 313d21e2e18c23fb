package org.chancery.engine.spi.module;

import java.sql.Connection;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.bundle.ServiceTaskHandler;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.CaseStaff;
import org.chancery.engine.spi.cases.WaitingStep;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.engine.spi.shard.LocalShard;
import org.chancery.ledger.SubjectKeyStore;
import org.jspecify.annotations.Nullable;

/** A module's view of the case whose service task it runs, within the current transaction. */
public interface ServiceTaskContext extends ServiceTaskHandler.Context {

    /**
     * @param author the person id of whoever attached it
     * @param subjects the ids of the people whose keys encrypt the document
     */
    record Attachment(String id, String author, String name, Set<String> subjects, byte[] content) {}

    /** Returns the context that the engine has passed to a task. */
    static ServiceTaskContext of(ServiceTaskHandler.Context context) {
        return (ServiceTaskContext) context;
    }

    /** Returns the transaction's connection, which must not be committed or closed. */
    Connection connection();

    LocalShard shard();

    SubjectKeyStore keys();

    EngineConfig config();

    /** Returns the key of the process that contains the task, which may have been called by another. */
    String processKey();

    /** Returns the version of the process that contains the task. */
    String definitionId();

    String elementId();

    /** Returns the id of a {@link WaitingStep}. */
    String executionId();

    /** Returns whether the task's process lists the variable in {@code checkedFacts}. */
    boolean isCheckedFact(String name);

    /** Returns a variable or field that is not personal, as an expression reads it; {@code null} if it is empty. */
    @Nullable
    Object read(String name);

    /** Reads any variable or field. The result is a {@link PersonalValue} if it is personal. */
    @Nullable
    Object readProtected(String name);

    /** Reads any variable or field. A value that belongs to nobody yet is assigned to the applicant. */
    PersonalValue readPersonal(String name);

    /** Sets a variable that is stored encrypted. */
    void setPersonalVariable(String name, PersonalValue value);

    /**
     * Returns the exception that ends the task with a BPMN error, if an event catches that code.
     *
     * @param otherwise returned if none does, to reject the whole command
     */
    RuntimeException error(String code, EngineException otherwise);

    /** Returns who has worked on the case so far. Locks the case. */
    CaseStaff staff();

    /** Returns the recorder of the case's events. */
    CaseEventRecorder transitions();

    /**
     * Returns the case's newest document that is not withdrawn, verified against its commitment. Does not check access.
     *
     * @param attachedBy {@code applicant}, a party's name or an organisation's code; empty for anyone's document
     * @return empty if there is none, or one of its subject keys is gone
     */
    Optional<Attachment> findNewestDocument(Optional<String> attachedBy);

    /**
     * Checks that a document which the task issues can be printed. If no font has one of its characters, the document
     * waits as an incident, and the people in the case are told. The case itself goes on.
     *
     * @param name identifies the document within the case
     * @param subjects the ids of the people whom the text is about
     */
    void checkPrintable(String name, String text, Set<String> subjects);
}
