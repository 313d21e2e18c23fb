package org.chancery.audit;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.audit.attestation.CaseCertificateNote;
import org.chancery.audit.attestation.CertificationPolicy;
import org.chancery.ledger.CommittedValue;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TextSanitizer;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.CommitmentVerifier;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.KeyOfficers;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.MerkleHasher;
import org.chancery.ledger.verify.NodeSignature;
import org.chancery.ledger.verify.ReadingReceiptText;
import org.chancery.ledger.verify.ReceiptText;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.RecordedKeyEvent;
import org.chancery.ledger.verify.SideReceiptText;
import org.chancery.ledger.verify.SignedRoster;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.verify.VerifierTrust;
import org.chancery.ledger.verify.WitnessPolicy;

/**
 * Verifies a receipt, an extract, a case's proof page or its certificates offline; also the standalone verifier's main
 * class. Several files are cross-checked, since a later record can supersede a case's status. It trusts only what
 * its options name, and a receipt is valid only under a policy with a witness quorum.
 *
 * <p>Certificates are verified against a certification policy;
 * {@code --model} gives a BPMN file for element names. Conformance statements are handled by
 * {@link VerifyStatementCommand}.
 *
 * <p>Exit codes: 0 valid; 1 not valid; 2 could not be checked.
 */
public final class VerifyCommand {
    /** The office's time zone, as in the console; used unless the page or the user specifies another. */
    private static final ZoneId DEFAULT_ZONE = ZoneId.of("Asia/Shanghai");

    private static final int VALID = 0;
    private static final int NOT_VALID = 1;
    private static final int NOT_CHECKED = 2;

    private final VerifierMessages messages;
    private final PrintStream out;
    private final PrintStream err;

    public VerifyCommand(Locale locale, PrintStream out, PrintStream err) {
        this.messages = new VerifierMessages(locale);
        this.out = out;
        this.err = err;
    }

    public static void main(String[] arguments) {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        PrintStream err = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        System.exit(run(Locale.getDefault(), out, err, List.of(arguments)));
    }

    /** Runs the command inside another program and returns its exit code. */
    public static int run(Locale locale, PrintStream out, PrintStream err, List<String> arguments) {
        return new VerifyCommand(locale, out, err).run(Path.of(""), arguments);
    }

    /** Runs the standalone verifier. It contains no third-party code, so it splits its arguments without picocli. */
    public int run(Path directory, List<String> arguments) {
        List<String> files = new ArrayList<>();
        Map<VerifyOption, List<String>> values = new EnumMap<>(VerifyOption.class);
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String argument = rest.next();
            Optional<VerifyOption> option =
                    VerifyOption.find(argument).filter(known -> known.isRepeatable() || !values.containsKey(known));
            if (!argument.startsWith("-")) {
                files.add(argument);
            } else if (option.isPresent() && rest.hasNext()) {
                values.computeIfAbsent(option.get(), first -> new ArrayList<>()).add(rest.next());
            } else if (arguments.equals(List.of("--help"))) {
                printUsage(out);
                return VALID;
            } else {
                err.println(messages.format("error.option", argument));
                return NOT_CHECKED;
            }
        }
        if (files.isEmpty()) {
            printUsage(err);
            return NOT_CHECKED;
        }
        return run(directory, files, values);
    }

    private void printUsage(PrintStream stream) {
        stream.println(messages.format("usage"));
        for (VerifyOption option : VerifyOption.values()) {
            stream.printf("  %-20s %s%n", option.flag() + " " + option.label(), messages.format("option." + option));
        }
    }

    /**
     * Verifies one or more files and returns the exit code.
     *
     * @param directory the base for relative paths
     */
    public int run(Path directory, List<String> files, Map<VerifyOption, List<String>> values) {
        try {
            VerifyOptions request = VerifyOptions.of(files, values);
            return VerifyStatementCommand.appliesTo(directory, request)
                    ? new VerifyStatementCommand(messages, out).run(directory, request)
                    : check(directory, request);
        } catch (CannotVerifyException e) {
            err.println(e.describe(messages));
            return NOT_CHECKED;
        } catch (InvalidPathException e) {
            err.println(messages.format("error.name", e.getInput()));
            return NOT_CHECKED;
        } catch (RuntimeException
                | VirtualMachineError e) { // if uncaught, the exit code would be 1, which means not valid
            err.println(messages.format("error.unexpected", e));
            return NOT_CHECKED;
        }
    }

    private int check(Path directory, VerifyOptions request) throws CannotVerifyException {
        List<FileVerdict.InputFile> files = new ArrayList<>();
        for (Path name : request.files()) {
            files.add(new FileVerdict.InputFile(name, read(directory.resolve(name))));
        }
        Optional<FileVerdict.InputFile> certificate = files.stream()
                .filter(file -> CaseCertificateNote.hasHeader(file.bytes()))
                .findFirst();
        if (certificate.isPresent()) {
            return checkCertificate(directory, request, certificate.get().bytes()) ? VALID : NOT_VALID;
        }
        if (request.model().isPresent()) {
            throw new CannotVerifyException("error.model.alone", request.model().get());
        }
        VerifierTrust trust = buildTrust(directory, request);
        ReceiptVerifier verifier = new ReceiptVerifier(trust);
        List<FileVerdict> verdicts = FileVerdict.verifyAll(files, new CaseProofVerifier(verifier), trust.policy());
        FileVerdict file = verdicts.getFirst();
        List<MemberSignatureReport> signatures = checkSignatures(file, directory, request);
        Optional<MemberSignatureReport> refuted =
                signatures.stream().filter(MemberSignatureReport::refuted).findFirst();
        if (refuted.isPresent()) {
            out.println(refuted.get().line());
            return NOT_VALID;
        }
        printVerdict(file, trust, request);
        signatures.forEach(signature -> out.println(signature.line()));
        out.println(messages.format("trust", request.trustAnchor(directory)));
        if (files.size() > 1) {
            out.println(messages.format("file", file.name()));
        }
        if (file.isValid() || file.verdict() instanceof CaseVerdict.Revoked) {
            printOtherExtracts(verdicts, trust, request);
        }
        try {
            printContent(file, verifier, trust, request);
        } catch (MalformedTextException e) {
            throw new IllegalStateException("cannot parse a verified receipt", e);
        }
        return file.isValid() ? VALID : NOT_VALID;
    }

    private List<MemberSignatureReport> checkSignatures(FileVerdict file, Path directory, VerifyOptions request)
            throws CannotVerifyException {
        Optional<SignedRoster> roster = load(directory, request.members(), SignedRoster::parse, "error.members");
        try {
            return MemberSignatureReport.of(file, roster.map(SignedRoster::roster), messages);
        } catch (MalformedTextException e) {
            throw new IllegalStateException("cannot parse a verified receipt", e);
        }
    }

    private void printVerdict(FileVerdict file, VerifierTrust trust, VerifyOptions request) {
        out.println(messages.verdict(file.verdict()));
        if (file.verdict() instanceof ExtractVerdict.Proven extract) {
            new ExtractReport(extract, messages, request.zone().orElse(DEFAULT_ZONE))
                    .lines()
                    .forEach(out::println);
        }
        new VerdictCaveats(FileVerdict.signedRecords(file.individualVerdict()), trust.policy(), messages)
                .lines()
                .forEach(out::println);
    }

    /** Prints the extracts that accompany the first file, and what each status extract means for that file. */
    private void printOtherExtracts(List<FileVerdict> verdicts, VerifierTrust trust, VerifyOptions request) {
        FileVerdict first = verdicts.getFirst();
        for (FileVerdict other : verdicts.subList(1, verdicts.size())) {
            if (other.verdict() instanceof ExtractVerdict.Status status
                    && first.isValid()
                    && !(first.verdict() instanceof ExtractVerdict)) {
                printHeading(
                        StatusRevocationChecker.confirms(status, first.verdict())
                                ? "extract.not-revoked"
                                : "extract.unrelated",
                        first.name(),
                        other.name(),
                        messages.formatTime(status.root().asOf()));
            }
            if (other.verdict() instanceof ExtractVerdict.Proven) {
                printHeading("file", other.name());
                printVerdict(other, trust, request);
            }
        }
    }

    private VerifierTrust buildTrust(Path directory, VerifyOptions request) throws CannotVerifyException {
        Optional<WitnessPolicy> policy = load(directory, request.policy(), WitnessPolicy::parse, "error.policy");
        List<VerifierKey> trusted = loadKeys(directory, request, policy);
        Optional<KeyOfficers> officers = load(directory, request.officers(), KeyOfficers::parse, "error.officers");
        Optional<KeyHistory> history = load(directory, request.history(), KeyHistory::parse, "error.history");
        VerifierTrust trust = policy.map(known -> VerifierTrust.of(trusted, known))
                .orElseGet(() -> VerifierTrust.of(trusted))
                .withRequiredAlgorithms(request.required());
        return officers.map(trust::withOfficers).orElse(trust).withHistory(history.orElse(KeyHistory.NONE));
    }

    /** Prints the content of an authentic file, even if its status was superseded. */
    private void printContent(FileVerdict file, ReceiptVerifier verifier, VerifierTrust trust, VerifyOptions request)
            throws MalformedTextException {
        if (file.individualVerdict() instanceof CaseVerdict.ValidCase page) {
            ProofPageData text = ProofPageData.parse(file.bytes()).data();
            ZoneId zone = request.zone()
                    .or(() -> CommittedValueFormatter.parseZone(text.zone()))
                    .orElse(DEFAULT_ZONE);
            CommittedValueFormatter formatter =
                    new CommittedValueFormatter(messages, zone, messages.titles(text.files()));
            page.records().forEach(record -> printEntry(record, formatter));
            printClock(new SlaClockReport(page).lines(messages, zone));
            printTolerance(trust.policy());
            printKeyHistory(trust.withHistory(text.history()));
            return;
        }
        if (file.individualVerdict() instanceof ReceiptVerdict.Anchored side) {
            printSideRecord(side, SideReceiptText.parse(file.bytes()), verifier);
        }
        if (file.individualVerdict() instanceof ReceiptVerdict.Measured measured) {
            printSideRecord(
                    measured.entry(), ReadingReceiptText.parse(file.bytes()).entry(), verifier);
        }
        if (file.individualVerdict() instanceof ReceiptVerdict.Valid valid) {
            CommittedValueFormatter formatter =
                    new CommittedValueFormatter(messages, request.zone().orElse(DEFAULT_ZONE), Map.of());
            printErasures(valid);
            ReceiptText receipt = ReceiptText.parse(file.bytes());
            printDetails(receipt, verifier.signers(receipt), formatter);
            printWitnesses(valid);
        }
        if (file.individualVerdict() instanceof ExtractVerdict.Proven extract) {
            printHeading("proof");
            printWitnesses(extract.root().receipt());
        }
        if (file.isValid()) {
            printTolerance(trust.policy());
        }
        printKeyHistory(trust);
    }

    private void printTolerance(WitnessPolicy policy) {
        printHeading("tolerance", policy.toleratedLiars(), policy.countingWitnesses());
    }

    private void printSideRecord(ReceiptVerdict.Anchored side, SideReceiptText receipt, ReceiptVerifier verifier) {
        printHeading("record");
        printIndented(receipt.record());
        printHeading("anchor", side.anchor().index());
        ReceiptText anchored = receipt.anchorReceipt();
        printDetails(
                anchored, verifier.signers(anchored), new CommittedValueFormatter(messages, DEFAULT_ZONE, Map.of()));
        printWitnesses(side.anchor());
    }

    private boolean checkCertificate(Path directory, VerifyOptions request, byte[] file) throws CannotVerifyException {
        if (request.key().isPresent()
                || request.keyFile().isPresent()
                || request.history().isPresent()
                || request.officers().isPresent()
                || request.members().isPresent()
                || !request.required().isEmpty()
                || request.files().size() > 1) {
            throw new CannotVerifyException("error.certificate", "");
        }
        CertificationPolicy policy = load(directory, request.policy(), CertificationPolicy::parse, "error.sealing")
                .orElseThrow(() -> new CannotVerifyException("error.trust", "--policy", "certification.policy"));
        boolean certified = new VerifyCertificateCommand(
                        messages, out, request.zone().orElse(DEFAULT_ZONE))
                .check(file, policy, loadModel(directory, request));
        printHeading("trust", request.trustAnchor(directory));
        return certified;
    }

    static ModelElementNames loadModel(Path directory, VerifyOptions request) throws CannotVerifyException {
        if (request.model().isEmpty()) {
            return ModelElementNames.NONE;
        }
        return ModelElementNames.parse(read(directory.resolve(request.model().get())))
                .orElseThrow(() ->
                        new CannotVerifyException("error.model", request.model().get()));
    }

    private void printClock(List<String> lines) {
        if (!lines.isEmpty()) {
            printHeading("clock");
            lines.forEach(line -> out.println("  " + line.replace('\n', ' ')));
        }
    }

    /** Prints the log's key events and who authorised them. */
    private void printKeyHistory(VerifierTrust trust) {
        List<RecordedKeyEvent> events = trust.revocations().events();
        if (!events.isEmpty()) {
            printHeading("keys");
            events.stream()
                    .flatMap(event -> messages.keyEvent(event).stream())
                    .forEach(line -> out.println("  " + line));
        }
    }

    private void printErasures(ReceiptVerdict.Valid receipt) {
        for (ErasureReport erased : ErasureReport.findAll(receipt)) {
            out.println();
            erased.lines(messages).forEach(out::println);
        }
    }

    private void printEntry(ReceiptVerdict.Valid record, CommittedValueFormatter formatter) {
        printHeading("entry", record.index());
        printIndented(JsonPrettyPrinter.format(record.record()));
        record.values().forEach(value -> printValue(value, formatter));
    }

    private void printDetails(ReceiptText receipt, List<VerifierKey> signers, CommittedValueFormatter formatter) {
        CheckpointNote checkpoint = receipt.checkpoint();
        printHeading("record");
        printIndented(JsonPrettyPrinter.format(receipt.openedRecord()));
        printValues(receipt, formatter);
        printHeading("proof");
        printDetail("proof.origin", checkpoint.origin());
        printDetail("proof.index", receipt.index());
        printDetail("proof.size", checkpoint.head().size());
        printDetail("proof.leaf", leafHash(receipt));
        printDetail(
                "proof.path",
                messages.format("proof.path.value", receipt.proof().size()));
        printDetail("proof.root", checkpoint.head().root());
        signers.forEach(key -> printDetail("proof.signer." + key.algorithm().label(), key.text()));
        NodeSignature.findValid(receipt.record())
                .ifPresent(by -> out.println("  "
                        + messages.format("proof.node." + by.key().algorithm().label(), by.node()) + ": "
                        + by.key().text()));
    }

    private void printValues(ReceiptText receipt, CommittedValueFormatter formatter) {
        int count = CommitmentVerifier.of(receipt.openedRecord()).count();
        if (count == 0) {
            return;
        }
        printHeading("values");
        if (receipt.values().isEmpty()) {
            out.println("  " + messages.format("values.none", count));
        }
        receipt.values().forEach(value -> printValue(value, formatter));
    }

    private void printValue(CommittedValue value, CommittedValueFormatter formatter) {
        String line = messages.format("list.member", formatter.formatName(value.name()), formatter.formatValue(value));
        out.println("  " + line.replace('\n', ' '));
    }

    private static String leafHash(ReceiptText receipt) {
        byte[] hash = MerkleHasher.leaf(receipt.record().getBytes(StandardCharsets.UTF_8));
        return new Hash(hash).base64();
    }

    private void printDetail(String key, Object value) {
        out.println("  " + messages.format(key) + ": " + TextSanitizer.sanitize(value.toString()));
    }

    private void printHeading(String key, Object... values) {
        out.println();
        out.println(messages.format(key, values));
    }

    private void printIndented(String text) {
        out.println(TextSanitizer.sanitize(text).indent(2).stripTrailing());
    }

    private void printWitnesses(ReceiptVerdict.Valid receipt) {
        receipt.witnesses().signed().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(signed ->
                        printDetail("proof.witness", signed.getKey() + ", " + messages.formatTime(signed.getValue())));
        receipt.witnesses().unchecked().forEach(name -> printDetail("proof.unchecked", name));
    }

    private interface TextParser<T> {
        T parse(String text) throws MalformedTextException;
    }

    /** Parses the file of an option, if it was given. The message {@code errorKey} reports a malformed line. */
    private static <T> Optional<T> load(Path directory, Optional<Path> file, TextParser<T> parser, String errorKey)
            throws CannotVerifyException {
        if (file.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(parser.parse(new String(read(directory.resolve(file.get())), StandardCharsets.UTF_8)));
        } catch (MalformedTextException e) {
            throw new CannotVerifyException(errorKey, file.get(), e.line());
        }
    }

    /** Returns the explicit keys, else the policy's log keys. */
    private static List<VerifierKey> loadKeys(Path directory, VerifyOptions request, Optional<WitnessPolicy> policy)
            throws CannotVerifyException {
        List<VerifierKey> logs = policy.stream()
                .flatMap(known -> known.logs().stream())
                .map(WitnessPolicy.Log::key)
                .toList();
        return logs.isEmpty() || request.key().isPresent() || request.keyFile().isPresent()
                ? loadKeys(directory, request)
                : logs;
    }

    private static List<VerifierKey> loadKeys(Path directory, VerifyOptions request) throws CannotVerifyException {
        if (request.key().isPresent()) {
            return List.of(parseKey(request.key().get()));
        }
        Path file = directory.resolve(request.keyFile()
                .orElseThrow(() -> new CannotVerifyException("error.trust", "--policy", "log.policy")));
        List<VerifierKey> keys = new ArrayList<>();
        for (String line : new String(read(file), StandardCharsets.UTF_8).split("\\R")) {
            if (!line.isBlank() && !line.startsWith("#")) {
                keys.add(parseKey(line.strip()));
            }
        }
        if (keys.isEmpty()) {
            throw new CannotVerifyException("error.keys", file);
        }
        return keys;
    }

    static VerifierKey parseKey(String text) throws CannotVerifyException {
        return VerifierKey.tryParse(text).orElseThrow(() -> new CannotVerifyException("error.key", text));
    }

    private static byte[] read(Path file) throws CannotVerifyException {
        return read(file, ProofPageData.MAX_BYTES);
    }

    /** Reads at most one byte past the limit, which is enough to detect an oversized file. */
    static byte[] read(Path file, int maxBytes) throws CannotVerifyException {
        try (var in = Files.newInputStream(file)) {
            return in.readNBytes(maxBytes + 1);
        } catch (IOException e) {
            throw new CannotVerifyException("error.read", file, e);
        }
    }
}
