package org.chancery.features.attestations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.chancery.features.attestations.AttestationNodeFixture.assertRefused;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.features.attestations.pki.CadesSignature;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Signs, time-stamps and seals a document. */
@EachDatabase
class SignatureTest {

    private static AttestationNodeFixture node;

    @BeforeAll
    static void start(@TempDir Path directory) {
        node = new AttestationNodeFixture(directory);
    }

    @AfterAll
    static void checkAndStop() {
        node.close();
    }

    private final Actor seller = AttestationNodeFixture.newCitizen();
    private final SimulatedDevice passkey = new SimulatedDevice(seller.personId());
    private final SignatureService signatures = node.engine.service(SignatureService.class);

    private String offerSale() {
        return DogPack.start(node.engine, seller, "sale", DogPack.application("A\u202e1"));
    }

    @Test
    void signedDocumentGetsBothKindsOfSeal() throws GeneralSecurityException {
        SignatureService.Content content = signatures.get(seller, node.completeSale(seller), 1);

        assertThat(content.text()).contains("chip: sold", "keeper: " + DogPack.KEEPER);
        content.signatures().getFirst().signature().verify(content.bytes());
        assertThat(content.seals()).containsOnlyKeys("amr", "amr-sm2");
        assertThat(CadesSignature.verify(content.seals().get("amr"), content.bytes())
                        .signer()
                        .name())
                .contains("CN=amr");
        assertThat(CadesSignature.verify(content.seals().get("amr-sm2"), content.bytes())
                        .signer()
                        .certificate()
                        .getSubjectPublicKeyInfo()
                        .getAlgorithm()
                        .getParameters())
                .hasToString("1.2.156.10197.1.301");
    }

    @Test
    void taskNeedsTheSignersOwnSignatureOnThisText() {
        String number = offerSale();
        byte[] text = signatures.get(seller, number, 1).bytes();

        assertThat(new String(text, UTF_8)).contains("chip: A 1");
        assertRefused("signature.unsigned", () -> DogPack.completeTask(node.engine, seller, number));
        assertRefused(
                Actor.SECOND_FACTOR_REQUIRED, () -> signatures.sign(seller, number, 1, passkey.sign(text, false)));
        assertRefused(
                "signature.wrong",
                () -> signatures.sign(
                        seller.withSecondFactorAt(Instant.MAX),
                        number,
                        1,
                        passkey.sign(signatures.get(seller, offerSale(), 1).bytes(), false)));
        assertThatThrownBy(() -> signatures.list(AttestationNodeFixture.newCitizen(), number))
                .isInstanceOf(EngineException.class);
        node.sign(seller, number, passkey);
        assertRefused("signature.not-wanted", () -> node.sign(seller, number, passkey));
    }

    @Test
    void blockedBatchStopsNewSignaturesAndKeepsEarlierOnes() {
        String earlier = offerSale();
        String later = offerSale();
        node.sign(seller, earlier, passkey);
        Instant signedAt = signatures.list(seller, earlier).getFirst().signed().get("applicant");
        DogPack.load(
                node.engine,
                "identity-keys",
                Map.of("keyId", passkey.sign(new byte[0], false).keyId(), "keyBatch", "roca"));
        assertThat(signatures.isKeyBlocked(passkey.sign(new byte[0], false).keyId()))
                .isFalse();

        DogPack.load(
                node.engine,
                "key-batches",
                Map.of(
                        "keyBatch",
                        "roca",
                        "blockedFrom",
                        signedAt.plusSeconds(1).toString()));
        await().until(() -> Instant.now().isAfter(signedAt.plusSeconds(1)));

        assertRefused("signature.blocked", () -> node.sign(seller, later, passkey));
        assertThat(signatures.list(seller, earlier).getFirst().signed()).containsKey("applicant");
        assertThat(signatures.isKeyBlocked(passkey.sign(new byte[0], false).keyId()))
                .isTrue();

        DogPack.load(
                node.engine,
                "key-batches",
                Map.of(
                        "keyBatch",
                        "roca",
                        "blockedFrom",
                        signedAt.minusSeconds(60).toString()));

        assertRefused("signature.blocked", () -> DogPack.completeTask(node.engine, seller, earlier));
        node.sign(seller, earlier, new SimulatedDevice("a new key"));
        DogPack.completeTask(node.engine, seller, earlier);
    }

    @Test
    void nothingIsSignedAndSealsWaitWhileTheTimeStampAuthorityIsDown() {
        String signed = offerSale();
        String unsigned = offerSale();
        node.sign(seller, signed, passkey);
        AtomicInteger requests = new AtomicInteger();
        OfficeService office = node.engine.service(OfficeService.class);
        office.configure(
                new OfficeService.Settings(() -> AttestationNodeFixture.URL, Optional.empty(), Optional.of(request -> {
                    requests.incrementAndGet();
                    throw new IOException("down");
                })));
        try {
            assertRefused("seal.no-time-stamp", () -> node.sign(seller, unsigned, passkey));
            DogPack.completeTask(node.engine, seller, signed);
            await().atMost(Duration.ofMinutes(1)).until(() -> requests.get() > 2);
            assertThat(node.hasEnded(seller, signed)).isFalse();
        } finally {
            office.configure(OfficeService.Settings.builtIn(AttestationNodeFixture.URL));
        }

        await().atMost(Duration.ofMinutes(1)).until(() -> node.hasEnded(seller, signed));
    }

    @Test
    void erasureDestroysTheTextAndTheSignature() {
        String number = offerSale();
        node.sign(seller, number, passkey);

        node.keys.erase(seller.personId());

        assertRefused("signature.erased", () -> signatures.get(seller, number, 1));
        assertThat(signatures.list(seller, number).getFirst().signed()).isEmpty();
    }
}
