package org.chancery.engine.validation;

import static org.chancery.engine.spi.conformance.InvalidRecordException.require;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.gate.LedgerRecordFactory;
import org.chancery.engine.gate.OpenedRecord;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.spi.conformance.InvalidRecordException;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.engine.spi.record.RecordDigests;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.MemberSignature;
import org.chancery.ledger.MemberSignature.Role;
import org.chancery.ledger.Violation.Rule;
import org.chancery.ledger.proof.Es256;
import tools.jackson.databind.JsonNode;

/** The rules that change no state: a record's form, its signature, its signer's authority and its values. */
record RecordRules(RecordIndex index, MemberRoster roster) {

    private static final Set<String> KINDS =
            Set.of("business", "technical", "deployment", "schema", "barrier", "log-key");

    /** The events from which rules derive a right. The checker sees them only in a case. */
    private static final Set<String> CASE_EVENTS = Set.of("""
            started passed completed cancelled taken variable entered status deadlines sent-back request-opened
            request-closed filed-on-behalf reopened party-joined""".split("\\s+"));

    /**
     * Checks that the record's parts belong together, and that its executor has signed them.
     *
     * @return that organisation; empty unless the ledger is shared, and the record changes rows or has events
     */
    Optional<String> authenticate(Leaf leaf, OpenedRecord record) throws InvalidRecordException {
        checkForm(leaf, record);
        if (!roster.isShared() || isEmpty(leaf, record)) {
            return Optional.empty();
        }
        Role role = record.signature(Role.EXECUTOR).isPresent() ? Role.EXECUTOR : Role.USER;
        require(
                verify(record, role).name().equals(record.executor()),
                Rule.SIGNATURE,
                "the organisation that has executed it has not signed it");
        return Optional.of(record.executor());
    }

    /** The leader itself writes barriers, and the records of log keys, which officers authorise. */
    private static boolean isEmpty(Leaf leaf, OpenedRecord record) {
        boolean ofLogKeys = record.header().path("kind").asString("").equals("log-key");
        return leaf.privatePart().length == 0
                && Stream.of("case", "actor", "executor").noneMatch(record.header()::has)
                && record.transitions().stream()
                        .allMatch(event -> ofLogKeys
                                && event.type().startsWith("key-")
                                && !event.members().has("case"));
    }

    void check(OpenedRecord record) throws InvalidRecordException {
        for (ParsedTransition event : record.transitions()) {
            checkMembers(event.members());
            require(
                    !event.inherited("case").isEmpty() || !CASE_EVENTS.contains(event.type()),
                    Rule.FORMAT,
                    "its event " + event.type() + " has no case");
        }
        checkMembers(record.header());
        checkCases(record);
        if (record.header().has("actor") || record.part().actor().isPresent()) {
            checkUser(record);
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

    /** Rules out what the engine and the checker, which parse a record separately, could read differently. */
    private static void checkMembers(JsonNode members) throws InvalidRecordException {
        require(
                members.valueStream().noneMatch(value -> value.isNull() || value.isFloatingPointNumber()),
                Rule.FORMAT,
                "it has a member that is null or a fraction");
        require(
                Collections.disjoint(
                        members.path("set").propertyNames(),
                        members.path("facts").propertyNames()),
                Rule.FORMAT,
                "it has two values of one name");
        require(
                !members.has("process")
                        || members.has("model") && members.path("version").isIntegralNumber(),
                Rule.FORMAT,
                "it names a process without its model and version");
        require(
                !members.has("model")
                        || members.has("process")
                        || members.path("type").asString("").equals("deployed"),
                Rule.FORMAT,
                "it names a model without its process");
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

    private MemberRoster.Member verify(OpenedRecord record, Role role) throws InvalidRecordException {
        MemberSignature signature = record.signature(role)
                .orElseThrow(() -> new InvalidRecordException(Rule.SIGNATURE, "it is not signed"));
        MemberRoster.Member signer = signature
                .verify(roster, Es256::verify)
                .orElseThrow(() -> new InvalidRecordException(
                        Rule.SIGNATURE, "no member's key has made its signature for this log"));
        require(
                signature.claims().equals(record.claims(roster.log(), signer.name())),
                Rule.SIGNATURE,
                signer.name() + " has signed something else");
        return signer;
    }

    private void checkUser(OpenedRecord record) throws InvalidRecordException {
        boolean authenticated =
                roster.isShared() && record.signature(Role.EXECUTOR).isEmpty();
        MemberRoster.Member signer =
                authenticated ? roster.findByName(record.executor()).orElseThrow() : verify(record, Role.USER);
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
                !record.header().path("actor").has("agent") || signer.equals(roster.portal()),
                Rule.AUTHORITY,
                signer.name() + " has signed for an agent");
        require(
                !record.has("filed-on-behalf")
                        || signer.equals(roster.portal())
                        || signer.name().equals(record.executor())
                        || !roster.isShared(),
                Rule.AUTHORITY,
                signer.name() + " has applied for a citizen to another organisation");
    }
}
