package org.chancery.engine.spi.cases;

import java.util.List;

/** The encrypted personal fields of cases, within one transaction. The caller checks permissions. */
public interface PersonalFieldStore {

    /**
     * A personal field, or one entry of a list of persons.
     *
     * @param key the key of the form field
     * @param personId the id of its subject key
     */
    record ReadableField(String key, String personId, String value) {}

    /**
     * Inserts or replaces a field.
     *
     * @param key the subject key; obtained before the transaction, because creating one needs a separate quorum round
     * @return the commitment to the value in base64url: an HMAC-SHA-256 keyed with a salt that only the ciphertext
     *     contains
     */
    String put(String caseNumber, String field, String personId, byte[] key, String value);

    /** Returns the fields of a case that have a value and whose subject has not been erased. */
    List<ReadableField> findReadable(String caseNumber);
}
