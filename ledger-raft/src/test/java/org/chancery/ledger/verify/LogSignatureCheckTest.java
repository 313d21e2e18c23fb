package org.chancery.ledger.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.chancery.ledger.log.LogSigningKeys;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests checkpoints signed with several algorithms against different trust settings and forgeries. */
class LogSignatureCheckTest {

    @TempDir
    private static Path directory;

    private static ReceiptFixture log;
    private static LogSigningKeys key;
    private static VerifierKey ed25519;
    private static VerifierKey p256;
    private static VerifierKey sm2;
    private static ReceiptText genuine;

    @BeforeAll
    static void signWithThree() throws MalformedTextException {
        log = new ReceiptFixture(directory, 9);
        key = withAdditionalKeys(log.key, directory);
        ed25519 = key.verifierKeys().get(0);
        p256 = key.verifierKeys().get(1);
        sm2 = key.verifierKeys().get(2);
        genuine = ReceiptText.parse(log.receipt(4, key.sign(log.store.head(), ReceiptFixture.SIGNED)));
    }

    private static LogSigningKeys withAdditionalKeys(LogSigningKeys main, Path directory) {
        LogSigningKeys all = main;
        for (SignatureAlgorithm each : List.of(SignatureAlgorithm.P256, SignatureAlgorithm.SM2)) {
            all = all.withKey(LogSigningKeys.openAdditional(
                    directory.resolve(each.label() + ".p12"), ReceiptFixture.ORIGIN, each));
        }
        return all;
    }

    @AfterAll
    static void close() {
        log.close();
    }

    @Test
    void verifiesWithEverySubsetOfTheLogsKeys() {
        for (List<VerifierKey> known : List.of(
                List.of(ed25519),
                List.of(p256),
                List.of(sm2),
                List.of(sm2, ed25519),
                List.of(p256, sm2),
                List.of(ed25519, p256, sm2))) {
            assertThat(verify(genuine, VerifierTrust.of(known))).isInstanceOf(ReceiptVerdict.Valid.class);
            assertThat(new ReceiptVerifier(VerifierTrust.of(known)).signers(genuine))
                    .containsExactlyInAnyOrderElementsOf(known);
        }
        assertThat(((ReceiptVerdict.Valid) verify(genuine, VerifierTrust.of(List.of(ed25519))))
                        .witnesses()
                        .unchecked())
                .containsExactly(ReceiptFixture.ORIGIN, ReceiptFixture.ORIGIN);
        assertThat(new ReceiptVerifier(VerifierTrust.of(List.of(sm2, ed25519)))
                        .signers(genuine)
                        .getFirst())
                .isEqualTo(ed25519);
    }

    @Test
    void requiredSm2CannotBeOmitted() {
        VerifierTrust all = trustRequiring(Set.of(SignatureAlgorithm.SM2), ed25519, p256, sm2);
        assertThat(verify(genuine, all)).isInstanceOf(ReceiptVerdict.Valid.class);
        assertThat(verify(receiptWithout(sm2), all)).isEqualTo(new ReceiptVerdict.NotSigned(List.of("sm2")));
        // a signature by an untrusted key does not count
        assertThat(verify(genuine, trustRequiring(Set.of(SignatureAlgorithm.SM2), ed25519)))
                .isEqualTo(new ReceiptVerdict.NotSigned(List.of("sm2")));
        assertThat(verify(
                        receiptWithout(sm2),
                        trustRequiring(Set.of(SignatureAlgorithm.SM2, SignatureAlgorithm.P256), ed25519)))
                .isEqualTo(new ReceiptVerdict.NotSigned(List.of("p-256", "sm2")));
        // SM2 can also be required by trusting only the SM2 key
        assertThat(verify(receiptWithout(sm2), VerifierTrust.of(List.of(sm2))))
                .isInstanceOf(ReceiptVerdict.UnknownSigner.class);
    }

    @Test
    void furtherAlgorithmsDoNotTakeThePlaceOfEd25519() {
        assertThat(verify(receiptWithout(ed25519), VerifierTrust.of(List.of(ed25519, p256, sm2))))
                .isInstanceOf(ReceiptVerdict.UnknownSigner.class);
        assertThat(verify(receiptWithout(ed25519), VerifierTrust.of(List.of(p256, sm2))))
                .isInstanceOf(ReceiptVerdict.Valid.class);
    }

    @Test
    void invalidSignatureOfAKnownKeyInvalidatesTheNote() {
        for (VerifierKey each : List.of(ed25519, p256, sm2)) {
            List<SignedNote.Signature> lines = alterSignature(each, bytes -> {
                bytes[bytes.length - 1] ^= 1;
                return bytes;
            });
            assertThat(verify(receiptWith(lines), VerifierTrust.of(List.of(ed25519, p256, sm2))))
                    .isEqualTo(new ReceiptVerdict.Altered(ReceiptVerdict.Part.CHECKPOINT));
        }
    }

    @Test
    void noSignatureOfOneAlgorithmPassesForAnother() {
        List<VerifierKey> all = List.of(ed25519, p256, sm2);
        for (VerifierKey named : all) {
            for (VerifierKey signing : all) {
                if (!named.equals(signing)) {
                    byte[] borrowed = signatureOf(signing).bytes();
                    assertThat(verify(receiptWith(alterSignature(named, own -> borrowed)), VerifierTrust.of(all)))
                            .as("%s as %s", signing.algorithm(), named.algorithm())
                            .isEqualTo(new ReceiptVerdict.Altered(ReceiptVerdict.Part.CHECKPOINT));
                    assertThat(verify(
                                    receiptWith(List.of(withKeyId(signatureOf(signing), named.keyId()))),
                                    VerifierTrust.of(List.of(named))))
                            .isEqualTo(new ReceiptVerdict.Altered(ReceiptVerdict.Part.CHECKPOINT));
                }
            }
        }
    }

    @Test
    void foreignKeysWithTheSameNameAreNotTrusted() {
        LogSigningKeys foreign = withAdditionalKeys(
                LogSigningKeys.open(directory.resolve("f").resolve("log.p12"), ReceiptFixture.ORIGIN),
                directory.resolve("f"));
        List<VerifierKey> trusted = key.verifierKeys();
        List<SignedNote.Signature> forged = noteOf(
                        foreign.sign(log.store.head(), ReceiptFixture.SIGNED).note())
                .signatures();
        assertThat(verify(receiptWith(forged), VerifierTrust.of(trusted)))
                .isInstanceOf(ReceiptVerdict.UnknownSigner.class);
        // foreign signatures next to genuine ones are ignored
        List<SignedNote.Signature> mixed =
                new ArrayList<>(genuine.checkpoint().note().signatures());
        mixed.addAll(forged);
        assertThat(verify(receiptWith(mixed), VerifierTrust.of(trusted))).isInstanceOf(ReceiptVerdict.Valid.class);
        // foreign signatures under the genuine key ids invalidate the checkpoint
        for (int i = 0; i < trusted.size(); i++) {
            List<SignedNote.Signature> spoofed =
                    new ArrayList<>(genuine.checkpoint().note().signatures());
            spoofed.set(i, withKeyId(forged.get(i), trusted.get(i).keyId()));
            assertThat(verify(receiptWith(spoofed), VerifierTrust.of(trusted)))
                    .isEqualTo(new ReceiptVerdict.Altered(ReceiptVerdict.Part.CHECKPOINT));
        }
    }

    @Test
    void signatureOrderIsIrrelevant() {
        List<SignedNote.Signature> reversed =
                new ArrayList<>(genuine.checkpoint().note().signatures());
        Collections.reverse(reversed);
        assertThat(verify(receiptWith(reversed), VerifierTrust.of(key.verifierKeys())))
                .isInstanceOf(ReceiptVerdict.Valid.class);
    }

    private interface Change {
        byte[] apply(byte[] signature);
    }

    private List<SignedNote.Signature> alterSignature(VerifierKey of, Change change) {
        return genuine.checkpoint().note().signatures().stream()
                .map(line -> of.matches(line)
                        ? new SignedNote.Signature(
                                line.name(),
                                line.keyId(),
                                change.apply(line.bytes().clone()))
                        : line)
                .toList();
    }

    private SignedNote.Signature signatureOf(VerifierKey of) {
        return genuine.checkpoint().note().signatures().stream()
                .filter(of::matches)
                .findFirst()
                .orElseThrow();
    }

    private static SignedNote.Signature withKeyId(SignedNote.Signature line, int keyId) {
        return new SignedNote.Signature(line.name(), keyId, line.bytes());
    }

    private ReceiptText receiptWithout(VerifierKey omitted) {
        return receiptWith(genuine.checkpoint().note().signatures().stream()
                .filter(line -> !omitted.matches(line))
                .toList());
    }

    private ReceiptText receiptWith(List<SignedNote.Signature> lines) {
        CheckpointNote old = genuine.checkpoint();
        CheckpointNote other = new CheckpointNote(
                old.origin(),
                old.head(),
                old.signedAt(),
                new SignedNote(old.note().text(), lines));
        return new ReceiptText(genuine.record(), genuine.values(), genuine.index(), genuine.proof(), other);
    }

    private static SignedNote noteOf(String note) {
        try {
            return SignedNote.parse(note);
        } catch (MalformedTextException e) {
            throw new IllegalStateException(e);
        }
    }

    private static VerifierTrust trustRequiring(Set<SignatureAlgorithm> required, VerifierKey... keys) {
        return VerifierTrust.of(List.of(keys)).withRequiredAlgorithms(required);
    }

    private static ReceiptVerdict verify(ReceiptText receipt, VerifierTrust trust) {
        return new ReceiptVerifier(trust).verify(receipt.render().getBytes(StandardCharsets.UTF_8));
    }
}
