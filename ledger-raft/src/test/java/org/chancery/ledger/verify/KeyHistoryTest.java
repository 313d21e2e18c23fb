package org.chancery.ledger.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.ReceiptFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests receipts from before and after a key compromise, and forgeries made with the stolen key. A log with ten entries
 * adds a new key at index 10 and retires the first key at 11. That key is later found to have been stolen on the 20th.
 */
class KeyHistoryTest {

    private static final String ORIGIN = ReceiptFixture.ORIGIN;
    private static final Instant BEFORE = Instant.parse("2026-11-18T08:00:00Z");
    private static final Instant THEFT = Instant.parse("2026-11-20T00:00:00Z");
    private static final Instant AFTER = Instant.parse("2026-11-22T08:00:00Z");
    private static final int ADDED = 10;
    private static final int RETIRED = 11;

    @TempDir
    private Path directory;

    private LogStore store;
    private LogSigningKeys first;
    private LogSigningKeys second;
    private FakeCosigner court;
    private FakeCosigner audit;

    @BeforeEach
    void rotate() throws GeneralSecurityException {
        court = new FakeCosigner("court.example/witness");
        audit = new FakeCosigner("audit.example/witness");
        store = LogStore.open(directory.resolve("store"));
        first = LogSigningKeys.open(directory.resolve("first.p12"), ORIGIN);
        second = LogSigningKeys.open(directory.resolve("second.p12"), ORIGIN);
        for (int i = 0; i < ADDED; i++) {
            append(ReceiptFixture.record(i));
        }
        append(event(new KeyEvent.Added(second.verifierKey(), first.verifierKey())));
        append(event(new KeyEvent.Retired(first.verifierKey())));
        append(ReceiptFixture.record(RETIRED + 1));
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void afterARotationEitherKeyLeadsToTheOther() {
        KeyHistory rotated = new KeyHistory(
                List.of(receipt(ADDED, ADDED + 1, first, BEFORE), receipt(RETIRED, RETIRED + 1, second, BEFORE)));
        for (LogSigningKeys known : List.of(first, second)) {
            VerifierTrust trust = trustOf(known).withHistory(rotated);
            assertThat(verify(receipt(3, 8, first, BEFORE), trust)).isInstanceOf(ReceiptVerdict.Valid.class);
            assertThat(verify(receipt(RETIRED + 1, RETIRED + 2, second, AFTER), trust))
                    .isInstanceOf(ReceiptVerdict.Valid.class);
            // the old key is invalid for tree sizes past its retirement, whatever the timestamp
            assertThat(verify(receipt(3, RETIRED + 1, first, BEFORE), trust))
                    .isEqualTo(new ReceiptVerdict.KeyRevoked(first.verifierKey().text(), Optional.empty()));
        }
        assertThat(verify(receipt(3, RETIRED + 2, second, AFTER), trustOf(first)))
                .isInstanceOf(ReceiptVerdict.UnknownSigner.class);
    }

    @Test
    void receiptFromBeforeATheftStaysValidAndOneFromAfterDoesNot() {
        append(event(new KeyEvent.Compromised(first.verifierKey(), THEFT)));
        VerifierTrust trust = witnessedTrustOf(second)
                .withHistory(new KeyHistory(List.of(
                        cosignByBoth(receipt(ADDED, RETIRED + 3, second, AFTER), AFTER),
                        cosignByBoth(receipt(RETIRED, RETIRED + 3, second, AFTER), AFTER),
                        cosignByBoth(receipt(RETIRED + 2, RETIRED + 3, second, AFTER), AFTER))));
        assertThat(verify(cosignByBoth(receipt(3, 8, first, BEFORE), BEFORE), trust))
                .isInstanceOf(ReceiptVerdict.Valid.class);
        ReceiptVerdict stolen =
                new ReceiptVerdict.KeyRevoked(first.verifierKey().text(), Optional.of(THEFT));
        assertThat(verify(cosignByBoth(receipt(3, 8, first, AFTER), AFTER), trust))
                .isEqualTo(stolen);
        assertThat(verify(cosignByBoth(receipt(3, 8, first, BEFORE), THEFT), trust))
                .isEqualTo(stolen);
        // the same entry under the current key
        assertThat(verify(cosignByBoth(receipt(3, RETIRED + 3, second, AFTER), AFTER), trust))
                .isInstanceOf(ReceiptVerdict.Valid.class);
    }

    /** The attacker can sign any record with any time, but does not control the witnesses' timestamps. */
    @Test
    void thiefCannotBackdate() {
        append(event(new KeyEvent.Compromised(first.verifierKey(), THEFT)));
        KeyHistory history =
                new KeyHistory(List.of(cosignByBoth(receipt(RETIRED + 2, RETIRED + 3, second, AFTER), AFTER)));
        VerifierTrust trust = witnessedTrustOf(second).withHistory(history);
        ReceiptVerdict stolen =
                new ReceiptVerdict.KeyRevoked(first.verifierKey().text(), Optional.of(THEFT));
        LogStore forged = LogStore.open(directory.resolve("forged"));
        forged.append(new UUID(1, 1), 1, 1, utf8("{\"granted\":\"everything\"}"), new byte[0]);
        String receipt =
                ReceiptFactory.of(forged, 0, first.sign(forged.head(), BEFORE)).text();
        assertThat(verify(receipt, trust)).isEqualTo(stolen);
        // the attacker controls one of the two witnesses, or gets both cosignatures after the theft
        assertThat(verify(cosign(receipt, BEFORE, court), trust)).isEqualTo(stolen);
        assertThat(verify(cosignByBoth(receipt, AFTER), trust)).isEqualTo(stolen);
        // without witnesses, even a genuine receipt under the stolen key is rejected
        VerifierTrust alone = trustOf(second).withHistory(history);
        assertThat(verify(receipt(3, 8, first, BEFORE), alone)).isEqualTo(stolen);
        forged.close();
    }

    @Test
    void thiefCannotNameAnotherKey() {
        append(event(new KeyEvent.Compromised(first.verifierKey(), THEFT)));
        LogSigningKeys attackerKey = LogSigningKeys.open(directory.resolve("thief.p12"), ORIGIN);
        LogStore forged = LogStore.open(directory.resolve("forged"));
        forged.append(
                new UUID(1, 1),
                1,
                1,
                utf8(event(new KeyEvent.Added(attackerKey.verifierKey(), first.verifierKey()))),
                new byte[0]);
        String succession =
                ReceiptFactory.of(forged, 0, first.sign(forged.head(), BEFORE)).text();
        String theft = cosignByBoth(receipt(RETIRED + 2, RETIRED + 3, second, AFTER), AFTER);
        String granted = ReceiptFactory.of(forged, 0, attackerKey.sign(forged.head(), AFTER))
                .text();
        for (List<String> order : List.of(List.of(succession, theft), List.of(theft, succession))) {
            VerifierTrust trust = witnessedTrustOf(second).withHistory(new KeyHistory(order));
            assertThat(verify(cosignByBoth(granted, AFTER), trust)).isInstanceOf(ReceiptVerdict.UnknownSigner.class);
            VerifierTrust both = VerifierTrust.of(List.of(first.verifierKey(), second.verifierKey()))
                    .withHistory(new KeyHistory(order));
            assertThat(verify(granted, both)).isInstanceOf(ReceiptVerdict.UnknownSigner.class);
        }
        // a verifier that requires witnesses rejects the attacker's key even before the theft is known
        assertThat(verify(
                        cosignByBoth(granted, AFTER),
                        witnessedTrustOf(first).withHistory(new KeyHistory(List.of(succession)))))
                .isInstanceOf(ReceiptVerdict.UnknownSigner.class);
        // a forged retirement does not make a key trusted either
        forged.append(new UUID(1, 2), 1, 2, utf8(event(new KeyEvent.Retired(attackerKey.verifierKey()))), new byte[0]);
        String ended =
                ReceiptFactory.of(forged, 1, first.sign(forged.head(), BEFORE)).text();
        assertThat(witnessedTrustOf(first)
                        .withHistory(new KeyHistory(List.of(ended)))
                        .logs())
                .containsExactly(first.verifierKey());
        forged.close();
    }

    /** SM2 keys are linked in both directions by SM2 signatures, never by Ed25519 alone. */
    @Test
    void requiredSm2IsSatisfiedByTheSuccessorKey() {
        FileSigningKey early =
                LogSigningKeys.openAdditional(directory.resolve("early.p12"), ORIGIN, SignatureAlgorithm.SM2);
        FileSigningKey late =
                LogSigningKeys.openAdditional(directory.resolve("late.p12"), ORIGIN, SignatureAlgorithm.SM2);
        LogSigningKeys before = second.withKey(early);
        LogSigningKeys after = second.withKey(late);
        VerifierKey first = before.verifierKeys().getLast();
        VerifierKey next = after.verifierKeys().getLast();
        long added = append(event(new KeyEvent.Added(next, first)));
        long retired = append(event(new KeyEvent.Retired(first)));
        String bridge = receipt(added, added + 1, before, BEFORE);
        String end = receipt(retired, retired + 1, after, BEFORE);
        String old = receipt(3, added + 1, before, BEFORE);
        String fresh = receipt(3, retired + 1, after, AFTER);
        KeyHistory rotated = new KeyHistory(List.of(bridge, end));
        for (VerifierKey known : List.of(first, next)) {
            VerifierTrust trust = VerifierTrust.of(List.of(second.verifierKey(), known))
                    .withRequiredAlgorithms(Set.of(SignatureAlgorithm.SM2));
            assertThat(verify(known.equals(first) ? fresh : old, trust)).isInstanceOf(ReceiptVerdict.NotSigned.class);
            assertThat(verify(old, trust.withHistory(rotated))).isInstanceOf(ReceiptVerdict.Valid.class);
            assertThat(verify(fresh, trust.withHistory(rotated))).isInstanceOf(ReceiptVerdict.Valid.class);
            // the retired key is invalid past its retirement
            assertThat(verify(receipt(3, retired + 1, before, BEFORE), trust.withHistory(rotated)))
                    .isInstanceOf(ReceiptVerdict.NotSigned.class);
        }
        String bare = receipt(added, added + 1, second, BEFORE);
        VerifierTrust demanding = VerifierTrust.of(List.of(second.verifierKey(), first))
                .withRequiredAlgorithms(Set.of(SignatureAlgorithm.SM2));
        assertThat(verify(fresh, demanding.withHistory(new KeyHistory(List.of(bare)))))
                .isInstanceOf(ReceiptVerdict.NotSigned.class);
    }

    @Test
    void recordsOfOtherKindsAndForeignLogsSayNothingOfKeys() {
        long plain = append(event(new KeyEvent.Retired(second.verifierKey())).replace(KeyEvent.KIND, "business"));
        LogSigningKeys other = LogSigningKeys.open(directory.resolve("other.p12"), "chancery.example/side");
        long foreign = append(event(new KeyEvent.Added(other.verifierKey(), other.verifierKey())));
        KeyHistory history = new KeyHistory(
                List.of(receipt(plain, foreign + 1, second, AFTER), receipt(foreign, foreign + 1, second, AFTER)));
        assertTrustUnchanged(trustOf(second), history);
    }

    @Test
    void fileRoundTripsAndOtherTextIsRejected() throws MalformedTextException {
        KeyHistory history = new KeyHistory(List.of(receipt(ADDED, ADDED + 1, first, BEFORE)));
        assertThat(KeyHistory.parse(history.text())).isEqualTo(history);
        assertThat(KeyHistory.parse(KeyHistory.NONE.text())).isEqualTo(KeyHistory.NONE);
        String whole = history.text();
        for (String wrong : List.of(
                "",
                "chancery keys v2\n",
                "chancery keys v1\n{}\n",
                "chancery keys v1\nAB==\n",
                whole.strip(),
                whole.replace("\n", "\r\n"))) {
            assertThatThrownBy(() -> KeyHistory.parse(wrong)).isInstanceOf(MalformedTextException.class);
        }
        // an altered receipt in the history is ignored
        KeyHistory altered =
                new KeyHistory(List.of(history.receipts().getFirst().replace("index 10", "index 9")));
        assertTrustUnchanged(trustOf(first), altered);
    }

    private static void assertTrustUnchanged(VerifierTrust trust, KeyHistory history) {
        assertThat(trust.withHistory(history).logs()).isEqualTo(trust.logs());
        assertThat(trust.withHistory(history).revocations()).isEqualTo(trust.revocations());
    }

    private long append(String record) {
        long index = store.head().size();
        store.append(new UUID(7, index), 3, index, utf8(record), new byte[0]);
        return index;
    }

    private static String event(KeyEvent event) {
        return "{\"id\":\"x\",\"kind\":\"" + KeyEvent.KIND + "\",\"transitions\":[" + event.json() + "],\"v\":3}";
    }

    private String receipt(long index, long size, LogSigningKeys key, Instant at) {
        return ReceiptFactory.of(store, index, key.sign(new TreeHead(size, store.root(size)), at))
                .text();
    }

    private String cosignByBoth(String receipt, Instant at) {
        return cosign(receipt, at, court, audit);
    }

    private static String cosign(String receipt, Instant at, FakeCosigner... witnesses) {
        try {
            String cosigned = receipt;
            for (FakeCosigner witness : witnesses) {
                cosigned = witness.cosign(cosigned, at.getEpochSecond());
            }
            return cosigned;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static VerifierTrust trustOf(LogSigningKeys key) {
        return VerifierTrust.of(List.of(key.verifierKey()));
    }

    private VerifierTrust witnessedTrustOf(LogSigningKeys key) {
        return VerifierTrust.of(List.of(key.verifierKey()), WitnessPolicy.of(2, List.of(court.key(), audit.key())));
    }

    private static ReceiptVerdict verify(String receipt, VerifierTrust trust) {
        return new ReceiptVerifier(trust).verify(utf8(receipt));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
