package org.chancery.engine.spi.cases;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The people who take part in a case besides its applicant, within one transaction. */
public interface PartyStore {

    /** Returns the person id of each party that has joined, by party name. */
    Map<String, String> findJoined(String caseNumber);

    /** Returns the name of the party as which the person has joined. */
    Optional<String> findName(String caseNumber, String personId);

    /**
     * Returns the person ids of the applicant, the parties and the clerk who applied at the counter, none of whom may work
     * on the case for an office.
     */
    Set<String> findParticipants(CaseEntity file);

    /** Returns the id of the person's subject key in the case, if they are its applicant or a party. */
    Optional<String> findSubjectId(CaseEntity file, String personId);
}
