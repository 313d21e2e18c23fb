package org.chancery.features.registers;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How the portal shows an open register's entries as public notices. Every name is the key of a public field.
 *
 * @param title the text field that heads a notice
 * @param columns what a list shows below the title
 * @param fields what a notice's page shows, in this order
 * @param amounts the number fields that are money
 * @param links the text fields that hold an HTTPS address
 * @param attachments the text fields that hold the SHA-256 of a document that anyone may download
 */
public record NoticeDesign(
        String title,
        List<String> columns,
        List<String> fields,
        List<String> amounts,
        List<String> links,
        List<String> attachments,
        List<Action> actions) {

    /**
     * A service that a reader can start from a notice. The service itself decides whether an application is in time.
     *
     * @param until the date field with the last day
     * @param when a FEEL condition on the public fields
     */
    public record Action(String service, Optional<String> until, Optional<String> when) {

        /** Returns false if the last day is missing, or the condition cannot be evaluated. */
        public boolean isOffered(Map<String, Object> values, LocalDate today) {
            return until.map(field -> values.get(field) instanceof LocalDate last && !today.isAfter(last))
                            .orElse(true)
                    && when.map(condition -> RegisterDeclaration.holds(condition, values))
                            .orElse(true);
        }
    }
}
