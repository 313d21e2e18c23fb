package org.chancery.audit;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.chancery.audit.attestation.CaseCertificateNote;

/**
 * Formats a certificate's finding in the user's language, with public organisation names and model element names.
 * People are shown only as members of their organisation.
 */
final class CertificationFindingFormatter {

    private final VerifierMessages messages;
    private final ModelElementNames model;
    private final ZoneId zone;

    CertificationFindingFormatter(VerifierMessages messages, ModelElementNames model, ZoneId zone) {
        this.messages = messages;
        this.model = model;
        this.zone = zone;
    }

    /** Uses the localised message if its English version equals the signed reason, otherwise the signed reason. */
    String format(CaseCertificateNote.Finding finding) {
        Optional<StructuredMessage> signed = message(VerifierMessages.ENGLISH, finding);
        return signed.filter(message -> message.plain().equals(finding.reason()))
                .flatMap(message -> message(messages.findings(), finding))
                .map(this::render)
                .orElse(finding.reason());
    }

    private static Optional<StructuredMessage> message(FindingMessages language, CaseCertificateNote.Finding finding) {
        return language.of(finding.code(), finding.element(), finding.details());
    }

    private String render(StructuredMessage sentence) {
        StringBuilder text = new StringBuilder();
        List<StructuredMessage.Term> persons = new ArrayList<>();
        for (StructuredMessage.Part part : sentence.parts()) {
            switch (part) {
                case StructuredMessage.Text(String message) -> text.append(message);
                case StructuredMessage.Term term -> {
                    text.append(render(term, persons));
                    if (term.kind() == StructuredMessage.Kind.PERSON) {
                        persons.add(term);
                    }
                }
            }
        }
        return text.toString();
    }

    private String render(StructuredMessage.Term term, List<StructuredMessage.Term> before) {
        return switch (term.kind()) {
            case ELEMENT, PROCESS ->
                formatEach(
                        term,
                        id -> model.name(id)
                                .map(name -> messages.format("named", name, id))
                                .orElse(id));
            case ORG -> formatEach(term, messages::organisation);
            case PERSON -> formatPerson(term, before);
            case TIME -> formatTime(term.value());
            case ROLE -> messages.role(term.value());
            case OFFICER -> formatOfficer(term.value());
            case FINDING -> messages.findings().title(term.value()).orElse(term.value());
            case VALUE, FACT, RULE -> term.value();
        };
    }

    private String formatEach(StructuredMessage.Term term, UnaryOperator<String> name) {
        return String.join(
                messages.format("list.and"), term.values().stream().map(name).toList());
    }

    private String formatPerson(StructuredMessage.Term term, List<StructuredMessage.Term> before) {
        boolean another = before.stream().anyMatch(one -> one.organisation().equals(term.organisation()));
        if (term.organisation().isEmpty() || term.organisation().equals("public")) {
            return messages.format(another ? "person.another" : "person");
        }
        return messages.format(another ? "person.of.another" : "person.of", messages.organisation(term.organisation()));
    }

    private String formatOfficer(String value) {
        String[] parts = value.split(" ", 2);
        return parts.length < 2
                ? value
                : messages.format("officer", messages.organisation(parts[0]), messages.role(parts[1]));
    }

    private String formatTime(String value) {
        try {
            return messages.formatTime(Instant.parse(value), zone);
        } catch (DateTimeException e) {
            return value;
        }
    }
}
