package org.chancery.engine.api.printing;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.cases.CaseService;

/**
 * What a letter or a certificate says, before it is worded and laid out.
 *
 * @param name identifies the document within its case
 * @param type names its template {@code TYPE.html}, and its texts {@code document.TYPE.title} and {@code .text}
 * @param definitionId the version of the service that has those
 * @param subjects the ids of the keys whose erasure must destroy its file
 */
public record DocumentContent(
        String caseNumber,
        String name,
        String type,
        String definitionId,
        String department,
        LocalDate issuedOn,
        List<Field> fields,
        Set<String> subjects,
        Optional<LetterDetails> letter) {

    /** @param value a case value; empty if its subject was erased */
    public record Field(String key, String label, Optional<Object> value) {}

    /**
     * @param applicant a person id
     * @param status the case's, at that step
     * @param replaced whether it states a decision that the case no longer has
     * @param due the office's deadline in an acceptance, and the applicant's in a request for corrections
     * @param legalBasis the provisions that the process names
     */
    public record LetterDetails(
            PrintService.Letter letter,
            String applicant,
            LocalDate appliedOn,
            CaseService.Status status,
            boolean replaced,
            Optional<LocalDate> due,
            List<String> legalBasis) {}

    /** Returns whether nothing that it would print has been erased. */
    public boolean isComplete() {
        return fields.stream().allMatch(field -> field.value().isPresent());
    }

    /** Omits the values. */
    @Override
    public String toString() {
        return "DocumentContent[" + caseNumber + ", " + type + "]";
    }
}
