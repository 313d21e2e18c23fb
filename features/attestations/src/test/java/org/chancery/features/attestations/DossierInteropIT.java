package org.chancery.features.attestations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import eu.europa.esig.dss.enumerations.Indication;
import eu.europa.esig.dss.enumerations.SignatureLevel;
import eu.europa.esig.dss.model.InMemoryDocument;
import eu.europa.esig.dss.simplereport.SimpleReport;
import eu.europa.esig.dss.spi.DSSUtils;
import eu.europa.esig.dss.spi.validation.CommonCertificateVerifier;
import eu.europa.esig.dss.spi.x509.CommonTrustedCertificateSource;
import eu.europa.esig.dss.validation.SignedDocumentValidator;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Stream;
import org.bouncycastle.cert.X509CertificateHolder;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.features.attestations.cli.DossierCommand;
import org.chancery.features.attestations.console.DossierFixture;
import org.chancery.features.attestations.pki.CadesSignature;
import org.chancery.features.attestations.pki.KeyStoreSeals;
import org.chancery.features.attestations.pki.Seal;
import org.chancery.features.attestations.pki.SealStore;
import org.chancery.features.attestations.pki.TimeStampAuthority;
import org.chancery.features.attestations.token.Jwt;
import org.chancery.terminal.CliTerminal;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Checks our signatures with EU DSS and OpenSSL, and signs with OpenSSL's time stamps and keys and with SoftHSM. */
@Tag(Suite.INTEROP)
class DossierInteropIT {

    private static final byte[] CONTENT = "a contract".getBytes(UTF_8);
    private static final String TEXT = "documents/1-contract.txt";

    @TempDir
    private static Path directory;

    private static Path dossier;
    private static OfficeService.Office office;
    private static X509CertificateHolder authority;

    @BeforeAll
    static void export() throws IOException {
        try (AttestationNodeFixture node = new AttestationNodeFixture(directory)) {
            Actor seller = AttestationNodeFixture.newCitizen();
            dossier = DossierFixture.export(node, seller, node.completeSale(seller), directory);
            office = node.engine.service(OfficeService.class).office();
        }
        authority = office.issuerKey().chain().getLast();
        Files.writeString(
                directory.resolve("authority.pem"),
                "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(authority.getEncoded())
                        + "\n-----END CERTIFICATE-----\n");
    }

    private static SimpleReport validate(Path container) throws IOException {
        CommonTrustedCertificateSource trusted = new CommonTrustedCertificateSource();
        trusted.addCertificate(DSSUtils.loadCertificate(authority.getEncoded()));
        CommonCertificateVerifier certificates = new CommonCertificateVerifier(true);
        certificates.setTrustedCertSources(trusted);
        SignedDocumentValidator validator =
                SignedDocumentValidator.fromDocument(new InMemoryDocument(Files.readAllBytes(container), "case.asice"));
        validator.setCertificateVerifier(certificates);
        return validator.validateDocument().getSimpleReport();
    }

    private static String verifyWithOurCommand(Path container, int exitCode) {
        StringWriter out = new StringWriter();
        CommandLine command =
                new DossierCommand().createCommand(CliTerminal.system()).setOut(new PrintWriter(out, true));
        assertThat(command.execute(
                        "verify",
                        container.toString(),
                        "--authorities",
                        directory.resolve("authority.pem").toString(),
                        "--policy",
                        directory.resolve("witnesses.policy").toString()))
                .isEqualTo(exitCode);
        return out.toString();
    }

    private static String run(Object program, String arguments) throws IOException {
        Process process = new ProcessBuilder(
                        Stream.concat(Stream.of(program.toString()), Stream.of(arguments.split(" ")))
                                .toList())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.onExit().join().exitValue()).as(output).isZero();
        return output;
    }

    private static String openssl(String arguments) throws IOException {
        return run(Tool.OPENSSL.path(), arguments);
    }

    @Test
    void dssPassesTheDossierAndFailsItWithOneChangedByte() throws IOException {
        SimpleReport report = validate(dossier);
        String id = report.getFirstSignatureId();

        assertThat(report.getIndication(id))
                .as("%s", report.getAdESValidationErrors(id))
                .isEqualTo(Indication.TOTAL_PASSED);
        assertThat(report.getSignatureFormat(id))
                .isIn(SignatureLevel.CAdES_BASELINE_T, SignatureLevel.CAdES_BASELINE_LT);
        assertThat(report.getSignatureTimestamps(id))
                .singleElement()
                .extracting(stamp -> stamp.getIndication())
                .isEqualTo(Indication.PASSED);
        assertThat(verifyWithOurCommand(dossier, 0)).startsWith("PASSED");

        Path changed = Files.copy(dossier, directory.resolve("changed.asice"));
        try (FileSystem zip = FileSystems.newFileSystem(changed)) {
            Files.writeString(zip.getPath("attachments/1.pdf"), "%PDF-1.4 pedigreE");
        }

        assertThat(validate(changed).getIndication(id)).isEqualTo(Indication.TOTAL_FAILED);
        assertThat(verifyWithOurCommand(changed, 1)).contains("FAILED", "attachments/1.pdf");
    }

    @Test
    @Requires(Tool.OPENSSL)
    void opensslVerifiesThePasskeysTimeStampAndTheSeal() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(dossier)) {
            Files.write(
                    directory.resolve("value"),
                    JsonCodec.parse(Files.readAllBytes(zip.getPath(TEXT + ".applicant.json")))
                            .at("/signature/signature")
                            .binaryValue());
            Files.copy(zip.getPath(TEXT + ".applicant.tst"), directory.resolve("stamp.tst"));
            Files.copy(zip.getPath(TEXT + ".amr.p7s"), directory.resolve("seal.p7s"));
            Files.copy(zip.getPath(TEXT), directory.resolve("contract.txt"));
        }

        assertThat(openssl("ts -verify -data value -in stamp.tst -token_in -CAfile authority.pem"))
                .contains("Verification: OK");
        assertThat(openssl("cms -verify -binary -inform DER -in seal.p7s -content contract.txt -CAfile authority.pem"))
                .contains("successful");
    }

    @Test
    @Requires(Tool.OPENSSL)
    void sealsFromOpensslsKeyStoresGetItsTimeStampsOverHttp() throws Exception {
        openssl(
                "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout tsa.key -out tsa.pem -subj /CN=Outside -addext extendedKeyUsage=critical,timeStamping");
        Files.writeString(
                directory.resolve("tsa.cnf"),
                "[tsa]\ndefault_tsa=t\n[t]\nserial=serial\nsigner_digest=sha256\ndefault_policy=1.2.3\ndigests=sha256\n");
        HttpServer server = HttpServer.create(new InetSocketAddress("localhost", 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                Files.write(
                        directory.resolve("query"), exchange.getRequestBody().readAllBytes());
                run("openssl", "ts -reply -config tsa.cnf -queryfile query -signer tsa.pem -inkey tsa.key -out reply");
                exchange.sendResponseHeaders(200, 0);
                Files.copy(directory.resolve("reply"), exchange.getResponseBody());
            }
        });
        server.start();
        try {
            TimeStampAuthority outside = TimeStampAuthority.at(
                    URI.create("http://localhost:" + server.getAddress().getPort()));
            for (Map.Entry<String, String> key : Map.of(
                            "land", "ec -pkeyopt ec_paramgen_curve:P-256", "land-sm2", "sm2")
                    .entrySet()) {
                openssl("req -x509 -newkey " + key.getValue()
                        + " -nodes -keyout seal.key -out seal.pem -subj /CN=Land");
                openssl("pkcs12 -export -inkey seal.key -in seal.pem -passout pass:secret -out seal.p12 -name "
                        + key.getKey());

                CadesSignature seal = CadesSignature.create(
                        KeyStoreSeals.ofFile(directory.resolve("seal.p12"), "secret".toCharArray()),
                        key.getKey(),
                        outside,
                        CONTENT,
                        Instant.now());

                assertThat(seal.signer().name()).isEqualTo("CN=Land");
                assertThat(seal.timeStamp().authority().name()).isEqualTo("CN=Outside");
            }
        } finally {
            server.stop(0);
        }
    }

    /** SoftHSM finds its configuration through an environment variable, which the build sets. */
    @Test
    @Requires(Tool.SOFTHSM)
    void keyInATokenSealsAndIssues() throws Exception {
        Path settings = Path.of(System.getenv("SOFTHSM2_CONF"));
        Files.createDirectories(settings.getParent());
        Files.writeString(
                settings, "directories.tokendir = " + Files.createDirectories(directory.resolve("tokens")) + "\n");
        String slot = run("softhsm2-util", "--init-token --free --label seals --so-pin 123456 --pin 654321")
                .replaceAll("(?s).*reassigned to slot (\\d+).*", "$1");
        Path configuration = Files.writeString(
                directory.resolve("token.cfg"),
                "name = seals\nlibrary = " + Tool.SOFTHSM.path() + "\nslot = " + slot
                        + "\nattributes(generate,CKO_PRIVATE_KEY,*) = {\nCKA_SENSITIVE = true\nCKA_EXTRACTABLE = false\n}\n");
        run(
                Path.of(System.getProperty("java.home"), "bin", "keytool"),
                "-genkeypair -keyalg EC -groupname secp256r1 -dname CN=Token -alias issuer -keystore NONE -storetype PKCS11"
                        + " -addprovider SunPKCS11 -providerArg token.cfg -storepass 654321");

        SealStore token = KeyStoreSeals.ofToken(configuration, "654321".toCharArray());

        Seal key = token.require(SealStore.ISSUER);
        assertThat(key.key().getEncoded()).isNull();
        assertThat(CadesSignature.create(token, SealStore.ISSUER, office.timeStamps(), CONTENT, Instant.now())
                        .signer()
                        .name())
                .isEqualTo("CN=Token");
        assertThat(Jwt.parse(Jwt.sign(key, "JWT", Map.of()), "JWT").isSignedBy(Jwt.publicKey(key)))
                .isTrue();
    }
}
