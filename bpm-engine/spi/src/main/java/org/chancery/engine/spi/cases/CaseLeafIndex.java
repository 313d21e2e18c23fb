package org.chancery.engine.spi.cases;

import java.util.List;
import java.util.Optional;

/** Finds a case's records in the ledger, within one transaction. */
public interface CaseLeafIndex {

    /** Returns the case's leaf indexes in ascending order. */
    List<Long> findByCase(String caseNumber);

    /** Returns the case's public pseudonym: 16 bytes of the salt-keyed HMAC-SHA-256 of its number, in base64url. */
    Optional<String> pseudonym(String rootId);
}
