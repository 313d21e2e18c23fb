package org.chancery.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SignatureException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.pdfbox.text.TextPosition;
import org.chancery.cli.ChanceryCommand;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.console.account.AccountStore;
import org.chancery.console.print.DocumentPrinter;
import org.chancery.console.print.DocumentWording;
import org.chancery.console.print.Printout;
import org.chancery.console.print.PrintoutFactory;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.workbench.DraftSession;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.printing.DocumentContent;
import org.chancery.engine.api.printing.PrintService;
import org.chancery.engine.spi.form.FormField;
import org.chancery.features.attestations.OfficeService;
import org.chancery.features.attestations.sealing.PdfSeal;
import org.chancery.features.registers.IssuedDocumentService;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.engine.RegisterReader;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.printing.PrintValue;
import org.chancery.printing.PrintedDocument;
import org.chancery.processes.ShippedPacks;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.io.ClassPathResource;

/** Downloads licences and letters from a demo node, and checks them with other people's validators. */
@Tag(Suite.INTEROP)
class SealedDocumentInteropIT {

    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");
    private static final String COMPANY = "乌鲁木齐印章示例软件有限公司";

    @TempDir
    private static Path directory;

    private static ConsoleFixture console;
    private static DocumentDownloads node;
    private static String licence;
    private static byte[] pdf;

    @BeforeAll
    static void start() throws IOException {
        console = new ConsoleFixture(directory.resolve("data"));
        ConsoleFixture.awaitWritable(console.bean(Engine.class));
        node = new DocumentDownloads(console);
        licence = node.certificatePath("founder", node.registerCompany(COMPANY, "刘䶮"));
        pdf = node.download("founder", licence + ".pdf");
        DocumentDownloads.save("business-licence.pdf", pdf);
        Files.write(directory.resolve("sealed.pdf"), pdf);
        byte[] changed = pdf.clone();
        changed[new String(pdf, StandardCharsets.ISO_8859_1).indexOf("Chancery")] ^= 1;
        Files.write(directory.resolve("changed.pdf"), changed);
    }

    @AfterAll
    static void stop() {
        console.close();
    }

    private static String run(Object... command) throws IOException {
        Process process = new ProcessBuilder(
                        Stream.of(command).map(Object::toString).toList())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8) + "exit "
                + process.onExit().join().exitValue();
    }

    @Test
    void licenceIsTheSameFileAtEveryDownloadAndOnlyForItsHolderAndCustodian() throws IOException {
        assertThat(DocumentDownloads.text(pdf)).contains("营业执照", COMPANY, "刘䶮", "万元整", "SPECIMEN");
        assertThat(node.download("founder", licence + ".pdf")).isEqualTo(pdf);
        assertThat(node.download("registrar", licence + ".pdf")).isEqualTo(pdf);
        assertThat(node.get("buyer", licence + ".pdf").statusCode()).isEqualTo(404);
        assertThat(node.get("admin", licence + ".ofd").statusCode()).isEqualTo(404);
    }

    @Test
    @Requires(Tool.POPPLER)
    void pdfsigAcceptsTheSealAndRejectsOneChangedByte() throws IOException {
        assertThat(run(Tool.POPPLER.path(), "-nocert", "sealed.pdf"))
                .contains("Common Name: amr", "ETSI.CAdES.detached", "Total document signed", "Signature is Valid");
        assertThat(run(Tool.POPPLER.path(), "-nocert", "changed.pdf")).contains("Digest Mismatch");
    }

    @Test
    void dssAndVeraPdfAcceptTheLicenceAndALetter() throws IOException {
        Files.write(directory.resolve("authority.pem"), node.download("", "credentials/authority.pem"));
        Files.write(
                directory.resolve("letter.pdf"),
                node.download(
                        "founder", "api/letters/" + RegistrationCaseFixture.submit(console, "乌鲁木齐文书示例有限公司") + "/1"));

        String report =
                validate("ValidatePdf.java", "jdk15on", "authority.pem", "sealed.pdf", "letter.pdf", "changed.pdf");

        for (String file : List.of("sealed.pdf", "letter.pdf")) {
            assertThat(report)
                    .contains(
                            file + " TOTAL_PASSED PAdES-BASELINE-",
                            file + " time stamp PASSED",
                            file + " PDF/A-3b true");
        }
        assertThat(report).contains("changed.pdf TOTAL_FAILED");
    }

    @Test
    void ofdrwAcceptsTheOfdAndRejectsAChangedOne() throws Exception {
        byte[] ofd = node.download("founder", licence + ".ofd");
        DocumentDownloads.save("business-licence.ofd", ofd);
        Path file = Files.write(directory.resolve("licence.ofd"), ofd);
        assertThat(validate("ValidateOfd.java", "jdk18on", file)).endsWith("exit 0");
        assertThat(node.download("founder", licence + ".ofd")).isEqualTo(ofd);

        try (FileSystem zip = FileSystems.newFileSystem(file)) {
            String metadata = Files.readString(zip.getPath("OFD.xml"));
            assertThat(metadata).contains(COMPANY);
            Files.writeString(zip.getPath("OFD.xml"), metadata.replace("刘", "李"));
        }

        assertThat(validate("ValidateOfd.java", "jdk18on", file)).contains("FileIntegrityException");
    }

    /** @param without leaves out the Bouncy Castle of the other program */
    private static String validate(String program, String without, Object... arguments) throws IOException {
        Path sources = Path.of("src/test/validators").toAbsolutePath();
        Path libraries = directory.resolve("lib");
        if (!Files.exists(libraries)) {
            assertThat(run(
                            Path.of("../mvnw").toAbsolutePath(),
                            "-B",
                            "-q",
                            "-f",
                            sources,
                            "dependency:copy-dependencies",
                            "-DoutputDirectory=" + libraries))
                    .endsWith("exit 0");
        }
        try (Stream<Path> jars = Files.list(libraries)) {
            String classPath = jars.map(Path::toString)
                    .filter(jar -> !jar.contains(without))
                    .collect(Collectors.joining(File.pathSeparator));
            return run(Stream.concat(Stream.of(JAVA, "-cp", classPath, sources.resolve(program)), Stream.of(arguments))
                    .toArray());
        }
    }

    @Test
    void commandAndPortalAcceptTheFileItselfAndNoOther() throws IOException {
        Files.write(directory.resolve("log.policy"), node.download("", "log.policy"));
        Files.write(directory.resolve("longer.pdf"), Arrays.copyOf(pdf, pdf.length + 1));

        assertThat(verify("sealed.pdf")).contains("CN=amr").endsWith("exit 0");
        assertThat(verify("changed.pdf")).startsWith("NOT VALID").endsWith("exit 1");
        assertThat(verify("longer.pdf")).endsWith("exit 1");
        assertThat(checkInPortal(pdf)).contains("This office issued this file", "check/document/");
        assertThat(checkInPortal(Arrays.copyOf(pdf, pdf.length + 1))).contains("has not issued this file");
    }

    @Test
    void genuineReceiptDoesNotVouchForAnotherSealOrAnotherDocument() throws Exception {
        String receipt = new String(PdfSeal.verify(pdf).receipt(), StandardCharsets.UTF_8);
        OfficeService.Office office =
                console.bean(Engine.class).service(OfficeService.class).office();
        byte[] original = Arrays.copyOf(pdf, new String(pdf, StandardCharsets.ISO_8859_1).indexOf("%%EOF\n") + 6);
        byte[] altered = Arrays.copyOf(Files.readAllBytes(directory.resolve("changed.pdf")), original.length);
        ByteArrayOutputStream picture = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB), "png", picture);
        Function<byte[], PrintedDocument> printed = bytes -> new PrintedDocument(
                bytes, picture.toByteArray(), new PrintedDocument.Area(0, 1, 1, 9, 9), new byte[0][]);

        PdfSeal.verify(
                PdfSeal.apply(printed.apply(original), receipt, office.seals().require("amr"), office));
        for (byte[] forged : List.of(
                PdfSeal.apply(printed.apply(original), receipt, office.seals().require("land"), office),
                PdfSeal.apply(printed.apply(altered), receipt, office.seals().require("amr"), office))) {
            assertThatThrownBy(() -> PdfSeal.verify(forged)).isInstanceOf(SignatureException.class);
        }
    }

    private static String verify(String file) throws IOException {
        return run(
                JAVA,
                "-Duser.language=en",
                "-cp",
                System.getProperty("java.class.path"),
                ChanceryCommand.class.getName(),
                "verify",
                file,
                "--policy",
                "log.policy");
    }

    private static String checkInPortal(byte[] file) {
        return new String(node.download("", "check/file?sha256=" + Sha256.hex(file)), StandardCharsets.UTF_8);
    }

    @Test
    void refusalGivesItsReasonsItsLegalBasisAndHowToAppeal() throws IOException {
        String number = RegistrationCaseFixture.createRefused(console).number();
        PrintService printing = console.bean(Engine.class).service(PrintService.class);
        Actor founder = RegistrationCaseFixture.actor(console, "founder");
        await().untilAsserted(() -> assertThat(printing.listLetters(founder, number))
                .extracting(letter -> letter.kind().name())
                .containsExactly("RECEIPT", "ACCEPTANCE", "REFUSAL"));

        byte[] refusal = node.download("founder", "api/letters/" + number + "/3");

        DocumentDownloads.save("refusal.pdf", refusal);
        DocumentDownloads.save("acceptance.pdf", node.download("founder", "api/letters/" + number + "/2"));
        assertThat(DocumentDownloads.text(refusal))
                .contains("市场监管局", "不予字〔2026〕第" + number + "-3号", "不予登记", "住所证明与申请不符", "《市场主体登记管理条例》", "行政复议");
        try (PDDocument document = Loader.loadPDF(refusal)) {
            assertThat(document.getNumberOfPages()).isOne();
        }
        assertThat(node.get("registrar", "api/letters/" + number + "/3").statusCode())
                .isEqualTo(404);
    }

    @Test
    void erasureDestroysTheStoredFilesAndLeavesOnlyAMarkedCopy() throws IOException {
        Engine engine = console.bean(Engine.class);
        String number = node.registerCompany("乌鲁木齐删除示例软件有限公司", "马删除");
        String path = node.certificatePath("founder", number) + ".pdf";
        String name = path.substring(path.lastIndexOf('/') + 1);
        node.download("founder", path);
        assertThat(engine.service(PrintService.class).findFile(number, name)).isPresent();

        Actor founder = RegistrationCaseFixture.actor(console, "founder");
        engine.service(IssuedDocumentService.class)
                .read(founder, name.replace(".pdf", ""))
                .content()
                .subjects()
                .forEach(console.bean(LedgerNode.class).subjectKeys()::erase);

        assertThat(engine.service(PrintService.class).findFile(number, name)).isEmpty();
        byte[] copy = node.download("founder", path);
        assertThat(DocumentDownloads.text(copy)).contains("Cannotbeconfirmed").doesNotContain("马删除");
        assertThatThrownBy(() -> PdfSeal.verify(copy)).isInstanceOf(SignatureException.class);
    }

    @Test
    void recoveredAccountGetsNoCertificateAndItsLettersSayThatItsNameIsNotVerified() throws IOException {
        Engine engine = console.bean(Engine.class);
        String user = "robbed@example.org";
        Actor owner = new Actor("p-robbed", Actor.PUBLIC, Set.of(Actor.Role.APPLICANT), Set.of());
        String hash = console.bean(AccountStore.class)
                .findByUsername("founder")
                .orElseThrow()
                .passwordHash();
        Map<String, String> names = Map.of("und", "马示例");
        engine.accounts()
                .provision(List.of(UserAccount.of(owner, user, names, hash)
                        .with(new UserAccount.Profile(names, UserAccount.AssuranceLevel.HIGH, "65010219900307003X"))));
        String number =
                engine.cases().start(owner, "est", RegistrationCaseFixture.application("乌鲁木齐找回示例有限公司"), "robbed");
        RegistrationCaseFixture.confirmAtCounter(console, number);
        RegistrationCaseFixture.complete(console, "registrar", number, Map.of("registrarDecision", "grant"));
        IssuedDocumentService documents = engine.service(IssuedDocumentService.class);
        String code = await().until(() -> documents.list(owner, number), found -> !found.isEmpty())
                .getFirst()
                .code();
        assertThat(DocumentDownloads.text(node.download(user, "api/letters/" + number + "/1")))
                .contains("马示例")
                .doesNotContain("未经核验");

        engine.accounts().recover(user, hash);

        assertThat(node.get(user, "api/certificates/" + code + ".pdf").statusCode())
                .isEqualTo(403);
        assertThatThrownBy(() -> documents.getClaims(owner, code)).isInstanceOf(EngineException.NotPermitted.class);
        assertThat(DocumentDownloads.text(node.download(user, "api/letters/" + number + "/2")))
                .contains("未经核验");
    }

    /** Each shipped certificate, with the longest value of each field. */
    static Stream<Named<Printout>> longestDocuments() throws IOException {
        List<Printout> printouts = new ArrayList<>();
        for (ModelFiles pack : ShippedPacks.available()) {
            List<RegisterDeclaration> registers = pack.filterBySuffix(RegisterDeclaration.SUFFIX).values().stream()
                    .map(RegisterReader::parse)
                    .toList();
            for (RegisterDeclaration register : registers) {
                for (RegisterDeclaration.DocumentType type : register.documents()) {
                    Stream<FormField> details = type.details().stream()
                            .flatMap(other -> registers.stream()
                                    .filter(one -> one.name().equals(other.register()))
                                    .flatMap(one -> other.fields().stream().flatMap(key -> one.field(key).stream())));
                    List<DocumentContent.Field> fields = Stream.concat(
                                    type.fields().stream().flatMap(key -> register.field(key).stream()), details)
                            .map(field ->
                                    new DocumentContent.Field(field.key(), field.label(), Optional.of(longest(field))))
                            .toList();
                    printouts.add(word(pack, type.name(), register.custodian(), fields, Optional.empty())
                            .withCheckPage(
                                    Optional.of("https://zwfw.a-rather-long-name.example.gov.cn/"),
                                    "check/document/" + "W".repeat(22)));
                }
            }
        }
        ModelFiles registration = ShippedPacks.files(ShippedPacks.BUSINESS_REGISTRATION);
        LocalDate day = LocalDate.of(2026, 12, 28);
        printouts.add(word(
                registration,
                "letter-refusal",
                "hrss",
                List.of(new DocumentContent.Field(PrintService.REQUEST_FIELD, "amr", Optional.of("长".repeat(2000)))),
                Optional.of(new DocumentContent.LetterDetails(
                        new PrintService.Letter(12, PrintService.LetterKind.REFUSAL, day, 1),
                        "",
                        day,
                        CaseService.Status.REFUSED,
                        false,
                        Optional.empty(),
                        List.of("《行政许可法》第三十二条")))));
        Printout base = word(registration, "payment-receipt", "hpf", List.of(), Optional.empty());
        PrintValue amount = PrintValue.of("999999999999999.99");
        PrintValue name = PrintValue.of("长".repeat(100));
        String receipt = new ClassPathResource("org/chancery/features/accounts/console/payment-receipt.html")
                .getContentAsString(StandardCharsets.UTF_8);
        printouts.add(new Printout(base.content(), receipt, base.values(), "", "")
                .with(Map.of(
                        "paymentReference",
                        PrintValue.of("W".repeat(35)),
                        "caseNumber",
                        PrintValue.of(base.content().caseNumber()),
                        "serviceName",
                        name,
                        "purpose",
                        name,
                        "payerName",
                        name,
                        "amount",
                        amount,
                        "currency",
                        PrintValue.of("CNY"),
                        "amountInCapitals",
                        PrintValue.of(amount.capitals()))));
        return printouts.stream()
                .map(printout -> Named.of(
                        printout.content().department() + "-"
                                + printout.content().type(),
                        printout));
    }

    private static Printout word(
            ModelFiles pack,
            String type,
            String department,
            List<DocumentContent.Field> fields,
            Optional<DocumentContent.LetterDetails> letter) {
        return console.bean(PrintoutFactory.class)
                .create(
                        new DocumentContent(
                                "PROPERTY-TRANSFER-20261228-WWWWWW",
                                "",
                                type,
                                "",
                                department,
                                LocalDate.of(2026, 12, 28),
                                fields,
                                Set.of(),
                                letter),
                        new DocumentWording(
                                console.bean(MessageBundles.class),
                                locale -> DraftSession.texts(
                                        pack, pack.manifest().orElseThrow().process(), locale)),
                        name -> Optional.ofNullable(pack.texts().get(name + ".html")),
                        applicant -> PrintValue.of("长".repeat(100)));
    }

    private static Object longest(FormField field) {
        return switch (field.kind()) {
            case NUMBER -> new BigDecimal("999999999999999.99");
            case DATE -> LocalDate.of(2026, 12, 28);
            case CHOICE -> field.options().iterator().next();
            case CHOICES -> List.copyOf(field.options());
            default ->
                (field.key().matches(".*(Number|Code|Hash|Capital)") ? "9" : "长")
                        .repeat(field.limits().maxLength().orElse(field.key().matches(".*(Number|Code)") ? 32 : 100));
        };
    }

    @ParameterizedTest
    @MethodSource("longestDocuments")
    void longestValuesNeitherOverlapNorLeaveThePage(Printout printout) throws IOException {
        byte[] page = console.bean(DocumentPrinter.class).preview(printout).pdf();
        DocumentDownloads.save(
                "longest-" + printout.content().department() + "-"
                        + printout.content().type() + ".pdf",
                page);
        Map<Integer, List<Rectangle2D>> glyphs = new HashMap<>();

        try (PDDocument document = Loader.loadPDF(page)) {
            new PDFTextStripper() {
                @Override
                protected void processTextPosition(TextPosition glyph) {
                    if (glyph.getTextMatrix().getShearX() == 0
                            && !glyph.getUnicode().isBlank()) { // not the watermark
                        Rectangle2D ink = new Rectangle2D.Float(
                                glyph.getX() + glyph.getWidth() / 4,
                                glyph.getY() - glyph.getYScale() * 0.7f,
                                glyph.getWidth() / 2,
                                glyph.getYScale() * 0.7f);
                        List<Rectangle2D> others = glyphs.computeIfAbsent(getCurrentPageNo(), _ -> new ArrayList<>());
                        assertThat(others.stream().filter(ink::intersects))
                                .as(glyph.getUnicode())
                                .isEmpty();
                        assertThat(new Rectangle2D.Float(15, 15, glyph.getPageWidth() - 30, glyph.getPageHeight() - 30)
                                        .contains(ink))
                                .isTrue();
                        others.add(ink);
                    }
                }
            }.getText(document);
        }

        assertThat(DocumentDownloads.text(page)
                        .chars()
                        .filter(character -> character == '长')
                        .count())
                .isGreaterThanOrEqualTo(printout.content().fields().stream()
                        .flatMapToInt(field -> field.value().toString().chars())
                        .filter(character -> character == '长')
                        .count());
    }
}
