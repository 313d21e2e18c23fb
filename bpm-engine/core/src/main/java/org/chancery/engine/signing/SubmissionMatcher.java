package org.chancery.engine.signing;

import static org.chancery.engine.signing.MismatchException.require;

import java.time.ZoneId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.value.CaseValueCodec;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.api.value.StoredVariable;
import org.chancery.engine.gate.OpenedRecord;
import org.chancery.engine.persistence.FormSubmission;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.persistence.SubmittedPersonalData;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.engine.spi.record.RecordDigests;
import org.chancery.ledger.CommittedValue;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Compares what a user has entered in a form with a record's events and rows.
 *
 * @param salt that of the record's case
 */
record SubmissionMatcher(OpenedRecord record, byte[] salt, SubjectKeyStore keys, ZoneId zone) {

    /** @throws MismatchException if a value is changed, missing or added */
    void match(FormSubmission submission) {
        List<CommittedValue> committed = record.committedValues(salt);
        matchVariables(submission, committed);
        matchPersonalData(submission.personal(), committed);
    }

    /** The same for an answer to a request. The validator treats its variables as the executor's. */
    void matchCorrections(SubmittedPersonalData corrections) {
        matchPersonalData(corrections, record.committedValues(salt));
    }

    /** A form's variables precede the first step. After that, only a mapping may change them, which the validator checks. */
    private void matchVariables(FormSubmission submission, List<CommittedValue> committed) {
        String scope = submission
                .calledProcess()
                .map(id -> RecordDigests.activityTag(salt, id))
                .orElse("");
        int firstStep = record.firstStep();
        Map<String, Object> recorded = new HashMap<>();
        for (int number = 0; number < record.transitions().size(); number++) {
            ParsedTransition event = record.transitions().get(number);
            if (!event.type().equals("variable") || !event.text("mapping").isEmpty() || !isOfCase(event)) {
                continue;
            }
            Map<String, Object> values = readVariables(number, committed);
            if (number < firstStep) {
                require(
                        event.text("instance").equals(scope)
                                || submission.localVariables().containsAll(values.keySet()),
                        "it stores the answers in another scope");
                require(Collections.disjoint(recorded.keySet(), values.keySet()), "it sets a variable twice");
                recorded.putAll(values);
            } else {
                values.keySet()
                        .forEach(name -> require(
                                !submission.variables().containsKey(name)
                                        && !submission.copies().containsKey(name),
                                "it overwrites " + name));
            }
        }
        recorded.remove("caseNumber", caseNumber());
        submission
                .copies()
                .forEach((name, value) -> require(
                        recorded.containsKey(name) && isCopyOf(value, recorded.remove(name)),
                        "it hides the personal field " + name));
        require(recorded.keySet().equals(submission.variables().keySet()), "it sets other variables than the form has");
        submission
                .variables()
                .forEach((name, value) -> require(
                        !(recorded.get(name) instanceof StoredVariable)
                                && CaseValues.areEqual(
                                        CaseValues.asVariable(value, zone),
                                        CaseValues.asVariable(recorded.get(name), zone)),
                        "it changes the value of " + name));
    }

    private boolean isCopyOf(Object submitted, Object recorded) {
        Object value = recorded instanceof StoredVariable encrypted ? decrypt(encrypted.text()) : recorded;
        return CaseValues.areEqual(CaseValues.asVariable(submitted, zone), CaseValues.asVariable(value, zone))
                || submitted == null && (List.of().equals(value) || "".equals(value));
    }

    /** Only the value to which the variable commits can be read from it, so any row that has this value will do. */
    private Object decrypt(String commitment) {
        return Stream.concat(
                        record.part().images().stream(),
                        record.part().history().values().stream().flatMap(List::stream))
                .filter(row -> row.table().name().equals("ACT_GE_BYTEARRAY") && row.value("BYTES_") != null)
                .flatMap(row ->
                        new PersonalValue.Encrypted((byte[]) row.value("BYTES_"), commitment).decrypt(keys).stream())
                .findFirst()
                .orElseThrow(() -> new EngineException.NotCurrent(null))
                .value();
    }

    private Map<String, Object> readVariables(int transition, List<CommittedValue> committed) {
        Map<String, Object> values = new HashMap<>();
        record.transitions()
                .get(transition)
                .members()
                .path("facts")
                .propertyStream()
                .forEach(fact -> values.put(fact.getKey(), CaseValueCodec.decode(fact.getValue())));
        for (CommittedValue value : committed) {
            if (value.transition() == transition) {
                require(
                        value.opened().isPresent() && !values.containsKey(value.name()),
                        "it does not have one value of " + value.name());
                StoredVariable stored =
                        StoredVariable.parse(value.opened().orElseThrow().value());
                values.put(value.name(), stored.isPersonal() ? stored : stored.value());
            }
        }
        return values;
    }

    private void matchPersonalData(SubmittedPersonalData personal, List<CommittedValue> committed) {
        Set<String> entered = committed.stream()
                .filter(value ->
                        record.transitions().get(value.transition()).type().equals("entered")
                                && isOfCase(record.transitions().get(value.transition())))
                .map(CommittedValue::name)
                .collect(Collectors.toSet());
        require(entered.containsAll(personal.names()), "it leaves out a personal field");
        require(personal.names().containsAll(entered), "it sets a personal field that the user has not entered");
        for (String name : personal.names()) {
            List<RowImage> rows = record.images("CH_FIELD")
                    .filter(row -> row.key()[1].equals(name))
                    .toList();
            require(
                    !rows.isEmpty() && rows.stream().allMatch(row -> holds(row, personal)),
                    "it changes the personal field " + name);
        }
    }

    private boolean holds(RowImage row, SubmittedPersonalData personal) {
        return row.key()[0].equals(caseNumber())
                && row.value("PERSON_ID_") instanceof String subject
                && row.value("CIPHERTEXT_") instanceof byte[] ciphertext
                && row.value("COMMITMENT_") instanceof String commitment
                && personal.isStoredIn(
                        caseNumber(),
                        new PersonalFieldRepository.EncryptedRow(
                                (String) row.key()[1], subject, ciphertext, commitment),
                        keys);
    }

    private boolean isOfCase(ParsedTransition event) {
        return event.inherited("case").equals(RecordDigests.pseudonym(salt, caseNumber()));
    }

    private String caseNumber() {
        return record.part().cases().getFirst();
    }
}
