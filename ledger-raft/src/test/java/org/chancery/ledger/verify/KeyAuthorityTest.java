package org.chancery.ledger.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.ReceiptFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that key entries need the officers' authorisation, since any holder of the log key can write one. */
class KeyAuthorityTest {

    private static final String ORIGIN = ReceiptFixture.ORIGIN;
    private static final Instant NOW = ReceiptFixture.SIGNED;

    @TempDir
    private static Path directory;

    private static LogSigningKeys first;
    private static LogSigningKeys second;
    private static FileSigningKey clerk;
    private static FileSigningKey auditor;
    private static FileSigningKey attacker;
    private static KeyOfficers officers;

    @TempDir
    private Path logs;

    private int logCount;

    @BeforeAll
    static void createKeys() throws MalformedTextException {
        first = LogSigningKeys.open(directory.resolve("first.p12"), ORIGIN);
        second = LogSigningKeys.open(directory.resolve("second.p12"), ORIGIN);
        clerk = FileSigningKey.open(directory.resolve("clerk.p12"), "officer", "clerk.example");
        auditor = FileSigningKey.open(directory.resolve("auditor.p12"), "officer", "auditor.example");
        attacker = FileSigningKey.open(directory.resolve("thief.p12"), "officer", "clerk.example");
        officers = KeyOfficers.parse(text(clerk) + "\n\n# who audits\n" + text(auditor) + "\n");
    }

    private static String text(FileSigningKey officer) {
        return KeyChangeRecordFixture.key(officer).text();
    }

    private static List<KeyEvent> additionEvents() {
        return List.of(new KeyEvent.Added(second.verifierKey(), first.verifierKey()));
    }

    private static List<KeyEvent> compromiseEvents() {
        return List.of(new KeyEvent.Retired(first.verifierKey()), new KeyEvent.Compromised(first.verifierKey(), NOW));
    }

    /** A key history, and receipts under both keys for the business record that precedes the key records. */
    private record Log(KeyHistory history, byte[] underFirst, byte[] underSecond) {}

    private Log log(String... records) {
        return log(first, records);
    }

    /** Builds a log whose key history is signed with this key. */
    private Log log(LogSigningKeys signer, String... records) {
        try (LogStore store = LogStore.open(logs.resolve("log" + logCount++))) {
            append(store, ReceiptFixture.record(0));
            for (String record : records) {
                append(store, record);
            }
            List<String> recorded = java.util.stream.LongStream.rangeClosed(1, records.length)
                    .mapToObj(i -> ReceiptFactory.of(store, i, signer.sign(store.head(), NOW))
                            .text())
                    .toList();
            return new Log(
                    new KeyHistory(recorded),
                    utf8(ReceiptFactory.of(store, 0, first.sign(store.head(), NOW))
                            .text()),
                    utf8(ReceiptFactory.of(store, 0, second.sign(store.head(), NOW))
                            .text()));
        }
    }

    private static void append(LogStore store, String record) {
        long index = store.head().size();
        store.append(new UUID(7, index), 3, index, utf8(record), new byte[0]);
    }

    private static VerifierTrust trustWithOfficers(Log log) {
        return VerifierTrust.of(List.of(first.verifierKey()))
                .withOfficers(officers)
                .withHistory(log.history());
    }

    private static VerifierTrust trustWithoutOfficers(Log log) {
        return VerifierTrust.of(List.of(first.verifierKey())).withHistory(log.history());
    }

    @Test
    void authorisedChangeIsTrustedAndListsItsOfficers() {
        Log rotated = log(KeyChangeRecordFixture.record(
                additionEvents(), KeyChangeRecordFixture.approvals(ORIGIN, additionEvents(), clerk)));
        assertThat(new ReceiptVerifier(trustWithOfficers(rotated)).verify(rotated.underSecond()))
                .isInstanceOf(ReceiptVerdict.Valid.class);
        assertThat(trustWithOfficers(rotated).revocations().events())
                .containsExactly(new RecordedKeyEvent(
                        additionEvents().getFirst(), 1, new KeyAuthority.Authorized(List.of("clerk.example"))));
        Log stolen = log(KeyChangeRecordFixture.record(
                compromiseEvents(), KeyChangeRecordFixture.approvals(ORIGIN, compromiseEvents(), auditor, clerk)));
        assertThat(new ReceiptVerifier(trustWithOfficers(stolen)).verify(stolen.underFirst()))
                .isInstanceOf(ReceiptVerdict.KeyRevoked.class);
        assertThat(trustWithOfficers(stolen).revocations().events())
                .extracting(RecordedKeyEvent::authority)
                .containsOnly(new KeyAuthority.Authorized(List.of("auditor.example", "clerk.example")));
    }

    /** Neither the key that a forged entry adds nor the key that it retires is accepted. */
    @Test
    void forgedAuthorisationIsRejected() {
        List<KeyChangeRecordFixture.Forgery> additions = KeyChangeRecordFixture.forgeries(
                ORIGIN, additionEvents(), compromiseEvents(), List.of(clerk), attacker);
        List<KeyChangeRecordFixture.Forgery> thefts = KeyChangeRecordFixture.forgeries(
                ORIGIN, compromiseEvents(), additionEvents(), List.of(clerk, auditor), attacker);
        for (KeyChangeRecordFixture.Forgery forged : additions) {
            Log log = log(forged.record());
            if (!forged.description().equals("under what was not ordered")) {
                assertUnauthorized(forged.description(), log.underSecond(), trustWithOfficers(log), second);
                assertThat(trustWithOfficers(log).logs()).containsExactly(first.verifierKey());
            }
        }
        for (KeyChangeRecordFixture.Forgery forged : thefts) {
            Log log = log(forged.record());
            boolean ofAdded = forged.description().equals("under what was not ordered");
            assertUnauthorized(
                    forged.description(),
                    ofAdded ? log.underSecond() : log.underFirst(),
                    trustWithOfficers(log),
                    ofAdded ? second : first);
        }
        assertThat(additions.size() + thefts.size()).isGreaterThan(80);
    }

    /** One officer can authorise a rotation, unless another signature is forged or malformed. */
    @Test
    void invalidSignatureInvalidatesValidOnes() {
        KeyChangeRecordFixture.Approval good = KeyChangeRecordFixture.approval(auditor, ORIGIN, additionEvents());
        for (KeyChangeRecordFixture.Approval bad : List.of(
                KeyChangeRecordFixture.approval(clerk, ORIGIN, compromiseEvents()),
                new KeyChangeRecordFixture.Approval(text(clerk), "!"),
                new KeyChangeRecordFixture.Approval("x", good.signature()))) {
            Log log = log(KeyChangeRecordFixture.record(additionEvents(), List.of(good, bad)));
            assertUnauthorized(bad.json(), log.underSecond(), trustWithOfficers(log), second);
            assertUnauthorized(bad.json(), log.underSecond(), trustWithoutOfficers(log), second);
        }
    }

    private static void assertUnauthorized(String what, byte[] receipt, VerifierTrust trust, LogSigningKeys key) {
        ReceiptVerdict verdict = new ReceiptVerifier(trust).verify(receipt);
        assertThat(verdict).as(what).isInstanceOf(ReceiptVerdict.KeyUnauthorized.class);
        ReceiptVerdict.KeyUnauthorized unauthorized = (ReceiptVerdict.KeyUnauthorized) verdict;
        assertThat(unauthorized.key()).as(what).isEqualTo(key.verifierKey().text());
        assertThat(unauthorized.index()).isEqualTo(1);
    }

    /** A verifier without trusted officers relies on the log key, but rejects inconsistent authorisations. */
    @Test
    void claimedOfficersAreReportedWithoutAnOfficerList() {
        Log silent = log(KeyChangeRecordFixture.record(additionEvents(), List.of()));
        assertThat(trustWithoutOfficers(silent).revocations().events())
                .extracting(RecordedKeyEvent::authority)
                .containsExactly(new KeyAuthority.Claimed(List.of()));
        assertThat(new ReceiptVerifier(trustWithoutOfficers(silent)).verify(silent.underSecond()))
                .isInstanceOf(ReceiptVerdict.Valid.class);
        Log impersonated = log(KeyChangeRecordFixture.record(
                additionEvents(), KeyChangeRecordFixture.approvals(ORIGIN, additionEvents(), attacker)));
        assertThat(trustWithoutOfficers(impersonated).revocations().events())
                .extracting(RecordedKeyEvent::authority)
                .containsExactly(new KeyAuthority.Claimed(List.of("clerk.example")));
        for (KeyChangeRecordFixture.Forgery forged : KeyChangeRecordFixture.forgeries(
                ORIGIN, compromiseEvents(), additionEvents(), List.of(clerk, auditor), attacker)) {
            if (forged.description().startsWith("bit")
                    || forged.description().startsWith("swapped")
                    || forged.description().startsWith("alone")
                    || forged.description().startsWith("twice")) {
                Log log = log(forged.record());
                assertUnauthorized(forged.description(), log.underFirst(), trustWithoutOfficers(log), first);
            }
        }
    }

    @Test
    void formerOfficersEarlierApprovalsStayValid() throws MalformedTextException {
        Log rotated = log(KeyChangeRecordFixture.record(
                additionEvents(), KeyChangeRecordFixture.approvals(ORIGIN, additionEvents(), clerk)));
        for (int until : List.of(0, 1, 2, 3)) {
            KeyOfficers now = KeyOfficers.parse("until " + until + " " + text(clerk) + "\n" + text(auditor));
            VerifierTrust trust = VerifierTrust.of(List.of(first.verifierKey()))
                    .withHistory(rotated.history())
                    .withOfficers(now);
            assertThat(new ReceiptVerifier(trust).verify(rotated.underSecond()))
                    .isInstanceOf(until > 1 ? ReceiptVerdict.Valid.class : ReceiptVerdict.KeyUnauthorized.class);
            assertThat(now.all().getFirst().isActive()).isFalse();
        }
    }

    /** An unsigned copy of a key change does not invalidate the authorised one. */
    @Test
    void authorisationInAnotherEntryCounts() {
        String genuine = KeyChangeRecordFixture.record(
                additionEvents(), KeyChangeRecordFixture.approvals(ORIGIN, additionEvents(), auditor));
        String bare = KeyChangeRecordFixture.record(additionEvents(), List.of());
        for (Log log : List.of(log(genuine, bare), log(bare, genuine))) {
            assertThat(new ReceiptVerifier(trustWithOfficers(log)).verify(log.underSecond()))
                    .isInstanceOf(ReceiptVerdict.Valid.class);
        }
    }

    @Test
    void officerFileHasOneCanonicalForm() {
        for (String wrong : List.of(
                "",
                "# nobody\n",
                "x",
                "until " + text(clerk),
                "until x " + text(clerk),
                "until 1  " + text(clerk),
                "since 3 " + text(clerk),
                text(clerk) + "\n" + text(clerk),
                text(clerk) + "\nuntil 7 " + text(clerk),
                text(clerk) + "\n" + new VerifierKey("auditor.example", clerk.publicKey()).text(),
                "\u2003" + text(clerk),
                text(clerk) + " " + text(auditor))) {
            assertThatThrownBy(() -> KeyOfficers.parse(wrong)).as(wrong).isInstanceOf(MalformedTextException.class);
        }
    }

    /** Recorded after the key was lost, so it cannot sign a receipt. The officers' signatures suffice. */
    @Test
    void compromiseByTwoOfficersIsTrustedUnderAnyCheckpointKey() {
        String genuine = KeyChangeRecordFixture.record(
                compromiseEvents(), KeyChangeRecordFixture.approvals(ORIGIN, compromiseEvents(), clerk, auditor));
        Log recorded = log(second, genuine);
        assertThat(new ReceiptVerifier(trustWithOfficers(recorded)).verify(recorded.underFirst()))
                .isEqualTo(new ReceiptVerdict.KeyRevoked(first.verifierKey().text(), Optional.of(NOW)));
        assertThat(trustWithOfficers(recorded).logs()).containsExactly(first.verifierKey());
        assertThat(new ReceiptVerifier(trustWithoutOfficers(recorded)).verify(recorded.underFirst()))
                .as("who names no officers goes by the log's key")
                .isInstanceOf(ReceiptVerdict.Valid.class);
        // other events are ignored: a new key, or a retirement at an unproven index
        List<KeyEvent> end = List.of(new KeyEvent.Retired(first.verifierKey()));
        for (List<KeyEvent> other : List.of(additionEvents(), end)) {
            Log unknown = log(
                    second,
                    KeyChangeRecordFixture.record(
                            other, KeyChangeRecordFixture.approvals(ORIGIN, other, clerk, auditor)));
            assertThat(trustWithOfficers(unknown).logs()).containsExactly(first.verifierKey());
            assertThat(trustWithOfficers(unknown).revocations()).isEqualTo(KeyRevocations.NONE);
        }
        // a forged entry does not revoke a key either
        for (KeyChangeRecordFixture.Forgery forged : KeyChangeRecordFixture.forgeries(
                ORIGIN, compromiseEvents(), additionEvents(), List.of(clerk, auditor), attacker)) {
            Log log = log(second, forged.record());
            assertThat(trustWithOfficers(log).revocations())
                    .as(forged.description())
                    .isEqualTo(KeyRevocations.NONE);
        }
    }

    /** An unknown key cannot prove an entry's index, so former officers could backdate it into their term. */
    @Test
    void formerOfficerCannotDeclareACompromise() throws MalformedTextException {
        String authorization = KeyChangeRecordFixture.record(
                compromiseEvents(), KeyChangeRecordFixture.approvals(ORIGIN, compromiseEvents(), clerk, auditor));
        Log unproven = log(second, authorization);
        Log proven = log(authorization);
        for (String auditorToo : List.of("", "until 100 ")) {
            KeyOfficers now = KeyOfficers.parse("until 100 " + text(clerk) + "\n" + auditorToo + text(auditor));
            VerifierTrust trust = VerifierTrust.of(List.of(first.verifierKey())).withOfficers(now);
            assertThat(new ReceiptVerifier(trust.withHistory(unproven.history())).verify(unproven.underFirst()))
                    .isInstanceOf(ReceiptVerdict.Valid.class);
            assertThat(new ReceiptVerifier(trust.withHistory(proven.history())).verify(proven.underFirst()))
                    .as("an entry that the log's key places")
                    .isInstanceOf(ReceiptVerdict.KeyRevoked.class);
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
