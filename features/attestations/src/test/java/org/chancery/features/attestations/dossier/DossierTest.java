package org.chancery.features.attestations.dossier;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.features.attestations.AttestationNodeFixture;
import org.chancery.features.attestations.OfficeService;
import org.chancery.features.attestations.SimulatedDevice;
import org.chancery.features.attestations.console.DossierFixture;
import org.chancery.features.attestations.dossier.DossierVerifier.Finding;
import org.chancery.features.attestations.dossier.DossierVerifier.Problem;
import org.chancery.features.attestations.pki.BuiltInSeals;
import org.chancery.features.attestations.pki.CadesSignature;
import org.chancery.features.attestations.pki.PasskeySignature;
import org.chancery.features.attestations.pki.SealStore;
import org.chancery.ledger.verify.WitnessPolicy;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Exports a signed and sealed case, and forges its dossier. */
class DossierTest {

    private static final String TEXT = "documents/1-contract.txt";

    @TempDir
    private static Path directory;

    private static SortedMap<String, byte[]> honest;
    private static OfficeService.Office office;
    private static DossierVerifier verifier;

    private final SortedMap<String, byte[]> files = new TreeMap<>(honest);

    @BeforeAll
    static void export() throws Exception {
        try (AttestationNodeFixture node = new AttestationNodeFixture(directory)) {
            Actor seller = AttestationNodeFixture.newCitizen();
            honest = AsicContainer.unzip(DossierFixture.export(node, seller, node.completeSale(seller), directory));
            office = node.engine.service(OfficeService.class).office();
            verifier = new DossierVerifier(
                    List.of(office.issuerKey().chain().getLast()), WitnessPolicy.parse(DossierFixture.policy(node)));
        }
    }

    private static List<Finding> verify(byte[] container) throws IOException {
        return verifier.verify(Files.write(directory.resolve("forged.asice"), container))
                .findings();
    }

    private List<Finding> verifySealedBy(SealStore seals) throws IOException {
        files.keySet().removeIf(path -> path.startsWith("META-INF/"));
        return verify(AsicContainer.write(
                files,
                manifest -> CadesSignature.create(seals, SealStore.OFFICE, office.timeStamps(), manifest, Instant.now())
                        .encoded()));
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
                        "models/dog.bpmn",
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
                .isEqualTo(Collections.nCopies(findings, Problem.KEY_BLOCKED));
    }
}
