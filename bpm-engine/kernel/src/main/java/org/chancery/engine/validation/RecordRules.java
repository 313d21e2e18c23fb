package org.chancery.engine.validation;

import static org.chancery.engine.validation.InvalidRecordException.require;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.gate.LedgerRecordFactory;
import org.chancery.engine.gate.OpenedRecord;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.engine.spi.record.RecordDigests;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.MemberSignature;
import org.chancery.ledger.SideLedgerService;
import org.chancery.ledger.Violation.Rule;
import tools.jackson.databind.JsonNode;

/** The rules that change no state: a record's form, its signature, its signer's authority and its values. */
record RecordRules(RecordIndex index, MemberRoster roster) {

    private static final Set<String> KINDS =
            Set.of("business", "technical", "deployment", "schema", "barrier", "log-key");

    /** The events by which one organisation could change the others' models, or the course or answers of their cases. */
    private static final Set<String> SHARED_EVENTS =
            Set.of("deployed", "modified", "migrated", "moved", "edited", "restarted");

    void check(Leaf leaf, OpenedRecord record) throws InvalidRecordException {
        checkForm(leaf, record);
        checkCases(record);
        if (record.header().has("actor") || record.part().actor().isPresent()) {
            checkSigner(record);
        }
        if (roster.isShared()) {
            checkNoSharedChange(record);
        }
    }

    private static void checkForm(Leaf leaf, OpenedRecord record) throws InvalidRecordException {
        JsonNode header = record.header();
        int version = header.path("v").asInt(0);
        require(
                version >= LedgerRecordFactory.OLDEST_VERSION && version <= LedgerRecordFactory.VERSION,
                Rule.FORMAT,
                "its version is unknown");
        require(KINDS.contains(header.path("kind").asString("")), Rule.FORMAT, "its kind is unknown");
        require(record.id().equals(leaf.id()), Rule.FORMAT, "it has two ids");
        require(
                header.path("private")
                        .asString("")
                        .equals(leaf.privatePart().length == 0 ? "" : RecordDigests.hash(leaf.privatePart())),
                Rule.FORMAT,
                "its private part does not have the stated hash");
    }

    /** Ties the events, which name cases by pseudonym, to the rows, which name them by number. */
    private void checkCases(OpenedRecord record) throws InvalidRecordException {
        Set<Object> salted = new HashSet<>();
        for (RowImage row : record.images("CH_CASE_SALT").toList()) {
            require(
                    row.change() == RowImage.Change.INSERT
                            && row.value("NUMBER_") instanceof String number
                            && !index.hasSalt(number)
                            && salted.add(number),
                    Rule.FORMAT,
                    "it changes the salt of a case");
        }
        List<String> names = record.part().cases().stream()
                .map(number -> index.findSalt(record, number)
                        .map(salt -> RecordDigests.pseudonym(salt, number))
                        .orElse(""))
                .toList();
        List<String> named = record.transitions().stream()
                .map(event -> event.inherited("case"))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        require(named.equals(names), Rule.FORMAT, "its events and its private part name different cases");
    }

    private void checkSigner(OpenedRecord record) throws InvalidRecordException {
        MemberSignature signature = record.signature()
                .orElseThrow(() -> new InvalidRecordException(Rule.SIGNATURE, "it names a user, but is not signed"));
        MemberRoster.Member signer = signature
                .verify(roster)
                .orElseThrow(() -> new InvalidRecordException(
                        Rule.SIGNATURE, "no member's key has made its signature for this log"));
        require(
                signature.claims().equals(record.claims(roster.log(), signer.name())),
                Rule.SIGNATURE,
                signer.name() + " has signed something else");
        require(
                signer.departments().contains(record.actor("org")),
                Rule.AUTHORITY,
                signer.name() + " has signed for the department " + record.actor("org"));
        String pseudonym = record.actor(record.header().path("actor").has("agent") ? "agent" : "key");
        require(
                record.part()
                        .actor()
                        .map(person -> RecordDigests.personKey(index.firstSalt(record), person))
                        .equals(Optional.of(pseudonym)),
                Rule.FORMAT,
                "its events and its private part name different users");
        require(
                !roster.isShared()
                        || signer.departments().contains(Actor.PUBLIC)
                        || !record.header().path("actor").has("agent") && !index.isByParticipant(record),
                Rule.AUTHORITY,
                signer.name() + " has signed for an applicant or a party");
    }

    private void checkNoSharedChange(OpenedRecord record) throws InvalidRecordException {
        for (ParsedTransition event : record.transitions()) {
            boolean addsShard = event.type().equals(SideLedgerService.ADDED)
                    && event.members().has(SideLedgerService.SHARD);
            require(
                    !SHARED_EVENTS.contains(event.type()) && !addsShard,
                    Rule.SHARED_CHANGE,
                    "it has the event " + event.type());
        }
        for (RowImage row : record.part().changes()) {
            String table = row.table().name();
            require(
                    !table.startsWith("ACT_RE_")
                            && !(table.equals("ACT_GE_BYTEARRAY") && index.isDeployedResource(row)),
                    Rule.SHARED_CHANGE,
                    "it changes a deployed model");
        }
    }
}
