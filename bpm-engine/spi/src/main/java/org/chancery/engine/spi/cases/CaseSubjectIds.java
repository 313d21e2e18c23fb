package org.chancery.engine.spi.cases;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import org.chancery.engine.spi.form.FormField;
import org.chancery.ledger.Sha256;

/**
 * Derives the subject key ids of the people in a case. The applicant uses their person id, which the case stores
 * anyway. Everyone else gets a pseudonym per case and subject, so a person cannot be linked across cases. It is the
 * first 16 bytes, in base64url, of the HMAC-SHA-256 of 'person', a zero byte and the subject, keyed with the case's
 * idempotency key. A retried application therefore finds the keys of the first attempt.
 *
 * @param applicant person id
 * @param idempotencyKey as in {@link CaseEntity}
 */
public record CaseSubjectIds(String applicant, String idempotencyKey) {

    private static final int LENGTH = 16;

    /**
     * Returns the ids for a case. A case without an applicant uses a pseudonym, because erasing the twin's id would
     * affect every city case.
     */
    public static CaseSubjectIds of(CaseEntity caseEntity) {
        return of(caseEntity.applicant(), caseEntity.idempotencyKey());
    }

    /** Like {@link #of(CaseEntity)}, from the case's columns. */
    public static CaseSubjectIds of(String applicant, String idempotencyKey) {
        CaseSubjectIds persons = new CaseSubjectIds(applicant, idempotencyKey);
        return CaseEntity.isExOfficio(applicant)
                ? new CaseSubjectIds(persons.pseudonym(FormField.APPLICANT), idempotencyKey)
                : persons;
    }

    /** Returns the id of a personal field's data subject. */
    public String of(FormField field) {
        return forSubject(field.subject());
    }

    /** @param subject the subject name used in forms */
    public String forSubject(String subject) {
        return subject.equals(FormField.APPLICANT) ? applicant : pseudonym(subject);
    }

    private String pseudonym(String subject) {
        byte[] pseudonym = Sha256.hmac(idempotencyKey.getBytes(StandardCharsets.UTF_8), "person\0" + subject);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Arrays.copyOf(pseudonym, LENGTH));
    }

    /** Returns the id of the data subject of an entry in a list of persons. */
    public String forListEntry(FormField list, int index) {
        return pseudonym(entryName(list.key(), index));
    }

    /** Returns the name under which an entry in a list of persons is stored. */
    public static String entryName(String list, int index) {
        return list + "[" + index + "]";
    }
}
