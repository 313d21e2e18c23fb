package org.chancery.engine.spi.cases;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.node.ShardRegistry;

/** A module that observes cases or restricts access to them. Unless noted, methods run in the case's transaction. */
public interface CaseExtension extends EngineModule {

    /** The root process instance of a case that is ending. */
    interface EndedProcess {

        /** Returns false if the case was cancelled. */
        boolean isCompleted();

        Optional<Object> variable(String name);
    }

    /** Returns the enabled modules with this extension. */
    static List<CaseExtension> installed() {
        return EngineModules.enabled(CaseExtension.class);
    }

    /** Returns the module's tables whose rows are archived with their case. */
    default List<CaseTable> caseTables() {
        return List.of();
    }

    /** Called while a case starts. */
    default void onCaseStarted(String caseNumber, InstantSource clock) {}

    /** Called when a case's status, deadlines or next actions may have changed, possibly several times in one transaction. */
    default void onCaseChanged(String caseNumber, InstantSource clock) {}

    /** Called while a case's root process instance ends, whether it completed or was cancelled. */
    default void onCaseEnded(Connection connection, CaseEntity ended, EndedProcess instance) {}

    /** Called when a member of staff writes to the applicant. */
    default void onMessageToApplicant(String caseNumber, InstantSource clock) {}

    /** Called when a document of the case begins or ends to wait for a font. The case may be archived. */
    default void onDocumentDelay(String caseNumber, boolean waits, InstantSource clock) {}

    /** Called on the user's node after they have applied or joined as a party, also if it was a retry. Must not throw. */
    default void afterSubmission(ShardRegistry shards, Actor applicant, String caseNumber) {}

    /**
     * Returns an error code if the user must not open the case or its tasks, although their groups allow it. Not called
     * for the applicant or for roles that see all cases. Called for every row of a case list, so it must be cheap.
     */
    default Optional<String> vetoAccess(Connection connection, CaseEntity subject, Actor user) {
        return Optional.empty();
    }

    /**
     * Returns the number of the case to which an item of this module belongs, so that its owner executes a command on a
     * shared ledger. An empty number stands for the portal.
     *
     * @param command the name of any module's command
     * @param id the command's first argument after its user
     */
    default Optional<String> findCaseOfItem(Connection connection, String command, String id) {
        return Optional.empty();
    }
}
