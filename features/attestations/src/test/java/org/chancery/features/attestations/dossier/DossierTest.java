package org.chancery.features.attestations.dossier;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509CertificateHolder;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.features.attestations.AttestationNodeFixture;
import org.chancery.features.attestations.DogPack;
import org.chancery.features.attestations.OfficeService;
import org.chancery.features.attestations.SimulatedDevice;
import org.chancery.features.attestations.console.DossierFixture;
import org.chancery.features.attestations.dossier.DossierVerifier.Finding;
import org.chancery.features.attestations.dossier.DossierVerifier.Problem;
import org.chancery.features.attestations.pki.BuiltInSeals;
import org.chancery.features.attestations.pki.CadesSignature;
import org.chancery.features.attestations.pki.PasskeySignature;
import org.chancery.features.attestations.pki.SealStore;
import org.chancery.features.attestations.pki.TimeStampAuthority;
import org.chancery.ledger.verify.WitnessPolicy;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Exports a signed and sealed case, and forges its dossier. */
class DossierTest {

    private static final String TEXT = "documents/1-contract.txt";

    @TempDir
    private static Path directory;

    private static SortedMap<String, byte[]> honest;
    private static SortedMap<String, byte[]> otherCase;
    private static OfficeService.Office office;
    private static DossierVerifier verifier;

    private final SortedMap<String, byte[]> files = new TreeMap<>(honest);

    @BeforeAll
    static void export() throws Exception {
        try (AttestationNodeFixture node = new AttestationNodeFixture(directory)) {
            Actor seller = AttestationNodeFixture.newCitizen();
            String open = DogPack.start(node.engine, seller, "sale", DogPack.application("unsold"));
            otherCase =
                    AsicContainer.unzip(DossierFixture.export(node, seller, open, directory), AsicContainer.MAX_BYTES);
            honest = AsicContainer.unzip(
                    DossierFixture.export(node, seller, node.completeSale(seller), directory), AsicContainer.MAX_BYTES);
            office = node.engine.service(OfficeService.class).office();
            verifier = new DossierVerifier(
                    List.of(office.issuerKey().chain().getLast()),
                    List.of(),
                    List.of(),
                    WitnessPolicy.parse(DossierFixture.policy(node)));
        }
    }

    private static List<Finding> verify(byte[] container) throws IOException {
        return verifier.verify(Files.write(directory.resolve("forged.asice"), container))
                .findings();
    }

    private List<Finding> verifySealedBy(SealStore seals) throws IOException {
        return verifier.verify(seal(seals, office.timeStamps())).findings();
    }

    private Path seal(SealStore seals, TimeStampAuthority time) throws IOException {
        files.keySet().removeIf(path -> path.startsWith("META-INF/"));
        byte[] container = AsicContainer.write(
                files,
                manifest -> CadesSignature.create(seals, SealStore.OFFICE, time, manifest, Instant.now())
                        .encoded());
        return Files.write(directory.resolve("forged.asice"), container);
    }

    private void poseAsVersion1() {
        files.keySet().removeAll(List.of(Dossier.EXPORT, Dossier.STATUS));
    }

    /** Trusts the office's authority, and a commercial one that has other customers too. */
    private static DossierVerifier trustingSharedAuthority(X509CertificateHolder... officeSeals) {
        return new DossierVerifier(
                List.of(verifier.authorities().getFirst(), SharedAuthority.ROOT),
                List.of(),
                List.of(officeSeals),
                verifier.policy());
    }

    @Test
    void otherCustomerOfTheAuthorityCannotRewriteADossierOrPassItOffAsAnOldOne() throws IOException {
        SealStore stranger = SharedAuthority.certify(KeyUsage.nonRepudiation, KeyPurposeId.id_kp_emailProtection);
        X509CertificateHolder own = office.seals().require(SealStore.OFFICE).certificate();
        assertThat(trustingSharedAuthority()
                        .verify(seal(stranger, office.timeStamps()))
                        .findings())
                .containsExactly(new Finding(Dossier.EXPORT, Problem.NOT_EXPORTED));

        files.put(Dossier.REPORT, "Granted".getBytes(UTF_8));
        poseAsVersion1();
        Path forged = seal(stranger, office.timeStamps());
        for (DossierVerifier court : List.of(
                trustingSharedAuthority(),
                trustingSharedAuthority(own),
                new DossierVerifier(
                        List.of(SharedAuthority.ROOT), verifier.authorities(), List.of(), verifier.policy()))) {
            assertThat(court.verify(forged).findings())
                    .contains(new Finding(AsicContainer.SIGNATURE, Problem.UNRECORDED_SEAL));
        }
    }

    @Test
    void containerThatUnpacksBeyondTheLimitIsNotRead() throws IOException {
        files.put("padding", new byte[4 << 20]);
        Path bomb = seal(office.seals(), office.timeStamps());
        assertThat(verifier.verify(bomb, 4 << 20).findings())
                .extracting(Finding::problem)
                .containsExactly(Problem.NOT_A_DOSSIER);

        files.put(AsicContainer.MANIFEST, new byte[2 << 20]);
        Files.write(bomb, AsicContainer.zip(files));
        assertThat(verifier.verify(bomb, 16 << 20).findings())
                .extracting(Finding::problem)
                .containsExactly(Problem.NOT_A_DOSSIER);
    }

    @Test
    void oldDossierWithTheOfficesSealPassesButProvesNoStatus() throws IOException {
        assertThat(verifier.verify(seal(office.seals(), office.timeStamps())).status())
                .isPresent();
        poseAsVersion1();
        Path old = seal(office.seals(), office.timeStamps());
        X509CertificateHolder own = office.seals().require(SealStore.OFFICE).certificate();

        assertThat(List.of(verifier.verify(old), trustingSharedAuthority(own).verify(old)))
                .allMatch(
                        result -> result.findings().isEmpty() && result.status().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {Dossier.REPORT, Dossier.PROOF_PAGE, "models/1-dog.bpmn", "verdict.html"})
    void stolenSealCannotChangeOrAddAnyFile(String path) throws IOException {
        files.put(path, "Granted".getBytes(UTF_8));

        assertThat(verifySealedBy(office.seals())).containsExactly(new Finding(Dossier.EXPORT, Problem.NOT_EXPORTED));
    }

    @Test
    void certificateMustBeForSigningDocuments() throws IOException {
        for (SealStore seals : List.of(
                SharedAuthority.certify(KeyUsage.keyAgreement, KeyPurposeId.anyExtendedKeyUsage),
                SharedAuthority.certify(KeyUsage.digitalSignature, KeyPurposeId.id_kp_serverAuth))) {
            assertThat(trustingSharedAuthority()
                            .verify(seal(seals, office.timeStamps()))
                            .findings())
                    .containsExactly(new Finding(AsicContainer.SIGNATURE, Problem.KEY_USAGE));
        }
    }

    @Test
    void authorityForSealsDoesNotVouchForTime() throws IOException {
        SealStore stranger = SharedAuthority.certify(KeyUsage.digitalSignature, KeyPurposeId.id_kp_timeStamping);
        Path stamped = seal(office.seals(), TimeStampAuthority.builtIn(stranger, InstantSource.system()));
        var trusting = new DossierVerifier(
                verifier.authorities(),
                List.of(SharedAuthority.ROOT, verifier.authorities().getFirst()),
                List.of(),
                verifier.policy());

        assertThat(trustingSharedAuthority().verify(stamped).findings())
                .containsExactly(new Finding(AsicContainer.SIGNATURE, Problem.UNKNOWN_TIME_AUTHORITY));
        assertThat(trusting.verify(stamped).findings()).isEmpty();
    }

    @Test
    void sealCannotBeOlderThanTheReceipts() throws IOException {
        poseAsVersion1();
        InstantSource past = InstantSource.fixed(Instant.parse("2021-06-01T00:00:00Z"));

        assertThat(verifier.verify(seal(office.seals(), TimeStampAuthority.builtIn(office.seals(), past)))
                        .findings())
                .containsExactly(new Finding(AsicContainer.SIGNATURE, Problem.BACKDATED));
    }

    @Test
    void statusMustBeThatOfTheCaseAndOfItsLastReceipts() throws IOException {
        Finding wrong = new Finding(Dossier.STATUS, Problem.STATUS);
        assertThat(verify(AsicContainer.zip(otherCase))).as("an open case").isEmpty();

        files.put(Dossier.STATUS, otherCase.get(Dossier.STATUS));
        assertThat(verifySealedBy(office.seals())).contains(wrong);
        files.remove(Dossier.STATUS);
        assertThat(verifySealedBy(office.seals())).contains(wrong);
        files.putAll(honest);
        files.entrySet()
                .removeIf(file -> file.getKey().startsWith(Dossier.RECEIPTS)
                        && new String(file.getValue(), UTF_8).contains("\"type\":\"status\""));
        assertThat(verifySealedBy(office.seals())).contains(wrong);
    }

    @Test
    void dossierHasTheWholeCaseAndPasses() throws IOException {
        assertThat(verify(AsicContainer.zip(files))).isEmpty();
        assertThat(files)
                .containsKeys(
                        "attachments/1.pdf",
                        TEXT,
                        TEXT + ".applicant.json",
                        TEXT + ".applicant.tst",
                        TEXT + ".amr.p7s",
                        TEXT + ".amr-sm2.p7s",
                        "models/1-dog.bpmn",
                        Dossier.KEY_HISTORY,
                        Dossier.PROOF_PAGE);
        assertThat(new String(files.get(Dossier.REPORT), UTF_8))
                .contains("血统证书.pdf", "申请人：于", "Applicant: signed on", "What it does not prove")
                .doesNotContain("report.s", "status.");
    }

    @Test
    void changedByteIsFoundAndItsFileIsNamed() throws IOException {
        Random random = new Random(TestSeed.get());
        List<String> paths = honest.keySet().stream()
                .filter(path -> !path.equals(AsicContainer.SIGNATURE) && honest.get(path).length > 0)
                .toList();
        for (int i = 0; i < 60; i++) {
            String path = paths.get(i % paths.size());
            byte[] changed = honest.get(path).clone();
            changed[random.nextInt(changed.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            files.putAll(honest);
            files.put(path, changed);

            assertThat(verify(AsicContainer.zip(files)))
                    .containsExactly(
                            path.equals(AsicContainer.MANIFEST)
                                    ? new Finding(AsicContainer.SIGNATURE, Problem.SIGNATURE)
                                    : new Finding(path, Problem.CHANGED));
        }
    }

    @Test
    void missingAndAddedFilesAreNamed() throws IOException {
        files.put("attachments/2.pdf", files.remove("attachments/1.pdf"));

        assertThat(verify(AsicContainer.zip(files)))
                .containsExactly(
                        new Finding("attachments/1.pdf", Problem.MISSING),
                        new Finding("attachments/2.pdf", Problem.ADDED));
    }

    @Test
    void strangersSealAndOtherFilesAreRefused() throws IOException {
        assertThat(verifySealedBy(new BuiltInSeals(new byte[32])))
                .containsExactly(new Finding(AsicContainer.SIGNATURE, Problem.UNKNOWN_AUTHORITY));
        assertThat(verify(AsicContainer.zip(files)))
                .extracting(Finding::problem)
                .containsExactly(Problem.SIGNATURE);
        assertThat(verify("%PDF".getBytes(UTF_8))).extracting(Finding::problem).containsExactly(Problem.NOT_A_DOSSIER);
    }

    @ParameterizedTest
    @CsvSource({"attachments/1.pdf, NOT_IN_LEDGER", TEXT + ", NOT_IN_LEDGER"})
    void officeCannotSealContentThatTheLedgerLacks(String path, Problem problem) throws IOException {
        files.put(path, "%PDF-1.4 other".getBytes(UTF_8));

        assertThat(verifySealedBy(office.seals())).contains(new Finding(path, problem));
    }

    @Test
    void officeCannotPassOffASignatureAsAnotherPartys() throws IOException {
        Stream.of(".json", ".tst")
                .forEach(suffix -> files.put(TEXT + ".buyer" + suffix, files.remove(TEXT + ".applicant" + suffix)));

        assertThat(verifySealedBy(office.seals())).contains(new Finding(TEXT + ".buyer.json", Problem.NOT_IN_LEDGER));
    }

    @Test
    void officeCannotSealAnInventedReceiptOrSignature() throws IOException {
        String receipt = files.keySet().stream()
                .filter(path -> path.startsWith(Dossier.RECEIPTS))
                .findFirst()
                .orElseThrow();
        files.put(
                receipt,
                new String(files.get(receipt), UTF_8)
                        .replaceFirst("\"type\"", "\"kind\"")
                        .getBytes(UTF_8));
        PasskeySignature invented = new SimulatedDevice("the office").sign(files.get(TEXT), false);
        files.put(
                TEXT + ".buyer.json",
                JsonCodec.write(new Dossier.PasskeyFile(invented, "")).getBytes(UTF_8));
        files.put(
                TEXT + ".buyer.tst",
                office.timeStamps().stamp(invented.signature()).encoded());

        assertThat(verifySealedBy(office.seals()))
                .contains(
                        new Finding(receipt, Problem.RECEIPT),
                        new Finding(TEXT + ".buyer.json", Problem.NOT_IN_LEDGER));
    }

    @ParameterizedTest
    @CsvSource({"2020-01-01T00:00:00Z, 2", "2070-01-01T00:00:00Z, 0"})
    void signatureCountsOnlyIfItsTimeStampIsBeforeTheCompromise(String blockedFrom, int findings) throws IOException {
        String path = TEXT + ".applicant.json";
        files.put(
                path,
                new String(files.get(path), UTF_8)
                        .replace("\"blockedFrom\":\"\"", "\"blockedFrom\":\"" + blockedFrom + "\"")
                        .getBytes(UTF_8));

        assertThat(verifySealedBy(office.seals()))
                .extracting(Finding::problem)
                .filteredOn(problem -> problem != Problem.NOT_EXPORTED)
                .isEqualTo(Collections.nCopies(findings, Problem.KEY_BLOCKED));
    }
}
