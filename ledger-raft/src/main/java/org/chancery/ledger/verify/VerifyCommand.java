package org.chancery.ledger.verify;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.ledger.CommittedValue;
import org.chancery.ledger.Hash;

/**
 * {@code verify FILE [OTHER…] [--key VKEY | --key-file FILE] [--policy FILE] [--keys FILE] [--officers FILE] [--require
 * ALGORITHM…] [--zone ZONE] [--model FILE]}: verifies a receipt, a case's proof page or its certificates offline.
 * Several files are cross-checked, since a later record can supersede a case's status. By default it trusts the keys in
 * {@code ./data/log.vkey}: one per line, ignoring empty lines and lines starting with {@code #}.
 *
 * <p>Certificates are verified against a certification policy, by default {@code ./data/sealing.policy};
 * {@code --model} gives a BPMN file for element names. Conformance statements are handled by {@link StatementCommand}.
 *
 * <p>Exit codes: 0 valid; 1 not valid; 2 could not be checked.
 */
public final class VerifyCommand {

    private static final Path DEFAULT_KEYS = Path.of("data", "log.vkey");
    /** The office's time zone, as in the console; used unless the page or the user specifies another. */
    private static final ZoneId OFFICE = ZoneId.of("Asia/Shanghai");

    private static final int VALID = 0;
    private static final int NOT_VALID = 1;
    private static final int NOT_CHECKED = 2;

    private final Words words;
    private final PrintStream out;
    private final PrintStream err;

    VerifyCommand(Locale locale, PrintStream out, PrintStream err) {
        this.words = new Words(locale);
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

    /** @param folder the base for relative paths */
    int run(Path folder, List<String> arguments) {
        try {
            return StatementCommand.isMeant(folder, arguments)
                    ? new StatementCommand(words, out, err).run(folder, arguments)
                    : check(folder, VerifyRequest.of(arguments));
        } catch (NotChecked e) {
            err.println(e.said(words));
            if (e.key().equals("error.option")) {
                err.println(words.say("usage", DEFAULT_KEYS));
            }
            return NOT_CHECKED;
        } catch (InvalidPathException e) {
            err.println(words.say("error.name", e.getInput()));
            return NOT_CHECKED;
        } catch (RuntimeException | VirtualMachineError e) { // if uncaught, the exit code would be 1, which means not valid
            err.println(words.say("error.unexpected", e));
            return NOT_CHECKED;
        }
    }

    private int check(Path folder, VerifyRequest request) throws NotChecked {
        List<CheckedFile.Read> files = new ArrayList<>();
        for (Path name : request.files()) {
            files.add(new CheckedFile.Read(name, read(folder.resolve(name))));
        }
        Optional<CheckedFile.Read> certificate = files.stream()
                .filter(file -> CaseCertificateNote.begins(file.bytes()))
                .findFirst();
        if (certificate.isPresent()) {
            return certificate(folder, request, certificate.get().bytes()) ? VALID : NOT_VALID;
        }
        if (request.model().isPresent()) {
            throw new NotChecked("error.model.alone", request.model().get());
        }
        Trust trust = trust(folder, request);
        ReceiptVerifier verifier = new ReceiptVerifier(trust);
        CheckedFile file = CheckedFile.of(files, verifier);
        out.println(words.verdict(file.verdict()));
        if (files.size() > 1) {
            out.println(words.say("file", file.name()));
        }
        try {
            told(file, verifier, trust, request);
        } catch (MalformedTextException e) {
            throw new IllegalStateException("cannot parse a verified receipt", e);
        }
        return file.holds() ? VALID : NOT_VALID;
    }

    private Trust trust(Path folder, VerifyRequest request) throws NotChecked {
        Optional<WitnessPolicy> policy = policy(folder, request);
        List<VerifierKey> trusted = keys(folder, request, policy);
        Trust trust = policy.map(known -> Trust.in(trusted, known))
                .orElseGet(() -> Trust.in(trusted))
                .demanding(request.required());
        return (request.officers().isEmpty()
                        ? trust
                        : trust.orderedBy(officers(folder, request.officers().get())))
                .inTheLightOf(history(folder, request));
    }

    /** Prints the content of an authentic file, even if its status was superseded. */
    private void told(CheckedFile file, ReceiptVerifier verifier, Trust trust, VerifyRequest request)
            throws MalformedTextException {
        if (file.alone() instanceof Verdict.ValidCase page) {
            PageText text = PageText.parse(file.bytes()).data();
            ZoneId zone = request.zone()
                    .or(() -> text.zone().flatMap(ValueWords::zone))
                    .orElse(OFFICE);
            ValueWords values = new ValueWords(words, zone, words.titles(text.files()));
            page.records().forEach(record -> entry(record, values));
            clock(new ClockStatement(page).lines(words, zone));
            keys(trust.inTheLightOf(text.history()));
            return;
        }
        if (file.alone() instanceof Verdict.Anchored side) {
            side(side, SideReceiptText.parse(file.bytes()), verifier);
        }
        if (file.alone() instanceof Verdict.Measured measured) {
            side(measured.entry(), ReadingReceiptText.parse(file.bytes()).entry(), verifier);
        }
        if (file.alone() instanceof Verdict.Valid valid) {
            ValueWords values = new ValueWords(words, request.zone().orElse(OFFICE), Map.of());
            erasures(valid);
            ReceiptText receipt = ReceiptText.parse(file.bytes());
            details(receipt, verifier.signers(receipt), values);
            witnesses(valid);
        }
        keys(trust);
    }

    private void side(Verdict.Anchored side, SideReceiptText receipt, ReceiptVerifier verifier) {
        out.println();
        out.println(words.say("record"));
        out.println(Words.harmless(receipt.record()).indent(2).stripTrailing());
        out.println();
        out.println(words.say("anchor", side.anchor().index()));
        ReceiptText anchored = receipt.anchored();
        details(anchored, verifier.signers(anchored), new ValueWords(words, OFFICE, Map.of()));
        witnesses(side.anchor());
    }

    private boolean certificate(Path folder, VerifyRequest request, byte[] file) throws NotChecked {
        if (request.key().isPresent()
                || request.keyFile().isPresent()
                || request.history().isPresent()
                || request.officers().isPresent()
                || !request.required().isEmpty()
                || request.files().size() > 1) {
            throw new NotChecked("error.certificate", "");
        }
        Path named = request.policy().orElseGet(CertificateCommand::defaultPolicy);
        try {
            SealPolicy policy = SealPolicy.parse(new String(read(folder.resolve(named)), StandardCharsets.UTF_8));
            return new CertificateCommand(words, out, request.zone().orElse(OFFICE))
                    .check(file, policy, model(folder, request));
        } catch (MalformedTextException e) {
            throw new NotChecked("error.sealing", named, e.line());
        }
    }

    private static ModelNames model(Path folder, VerifyRequest request) throws NotChecked {
        if (request.model().isEmpty()) {
            return ModelNames.NONE;
        }
        return ModelNames.in(read(folder.resolve(request.model().get())))
                .orElseThrow(() -> new NotChecked("error.model", request.model().get()));
    }

    private void clock(List<String> lines) {
        if (!lines.isEmpty()) {
            out.println();
            out.println(words.say("clock"));
            lines.forEach(line -> out.println("  " + line.replace('\n', ' ')));
        }
    }

    /** Prints the log's key events and who authorised them. */
    private void keys(Trust trust) {
        List<KeyAct> acts = trust.limits().acts();
        if (!acts.isEmpty()) {
            out.println();
            out.println(words.say("keys"));
            acts.stream().flatMap(act -> words.keyAct(act).stream()).forEach(line -> out.println("  " + line));
        }
    }

    private void erasures(Verdict.Valid receipt) {
        for (ErasureStatement erased : ErasureStatement.in(receipt)) {
            out.println();
            erased.lines(words).forEach(out::println);
        }
    }

    private void entry(Verdict.Valid record, ValueWords values) {
        out.println();
        out.println(words.say("entry", record.index()));
        out.println(Words.harmless(JsonLayout.of(record.record())).indent(2).stripTrailing());
        record.values().forEach(value -> value(value, values));
    }

    private void details(ReceiptText receipt, List<VerifierKey> signers, ValueWords values) {
        CheckpointNote checkpoint = receipt.checkpoint();
        out.println();
        out.println(words.say("record"));
        out.println(Words.harmless(JsonLayout.of(receipt.record())).indent(2).stripTrailing());
        values(receipt, values);
        out.println();
        out.println(words.say("proof"));
        detail("proof.origin", checkpoint.origin());
        detail("proof.index", receipt.index());
        detail("proof.size", checkpoint.head().size());
        detail("proof.leaf", leafHash(receipt));
        detail("proof.path", words.say("proof.path.value", receipt.proof().size()));
        detail("proof.root", checkpoint.head().root());
        signers.forEach(key -> detail("proof.signer." + key.algorithm().label(), key.text()));
        NodeSignature.in(receipt.record())
                .ifPresent(by -> out.println("  "
                        + words.say("proof.node." + by.key().algorithm().label(), by.node()) + ": "
                        + by.key().text()));
    }

    private void values(ReceiptText receipt, ValueWords values) {
        int count = CommitmentCheck.of(receipt.record()).count();
        if (count == 0) {
            return;
        }
        out.println();
        out.println(words.say("values"));
        if (receipt.values().isEmpty()) {
            out.println("  " + words.say("values.none", count));
        }
        receipt.values().forEach(value -> value(value, values));
    }

    private void value(CommittedValue value, ValueWords values) {
        String line = words.say("list.member", values.name(value.name()), values.value(value));
        out.println("  " + line.replace('\n', ' '));
    }

    private static String leafHash(ReceiptText receipt) {
        byte[] hash = Rfc6962.leaf(receipt.record().getBytes(StandardCharsets.UTF_8));
        return new Hash(hash).base64();
    }

    private void detail(String key, Object value) {
        out.println("  " + words.say(key) + ": " + Words.harmless(value.toString()));
    }

    private void witnesses(Verdict.Valid receipt) {
        receipt.witnesses().signed().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(signed -> detail("proof.witness", signed.getKey() + ", " + words.moment(signed.getValue())));
        receipt.witnesses().unchecked().forEach(name -> detail("proof.unchecked", name));
    }

    private static Optional<WitnessPolicy> policy(Path folder, VerifyRequest request) throws NotChecked {
        if (request.policy().isEmpty()) {
            return Optional.empty();
        }
        Path file = request.policy().get();
        try {
            return Optional.of(WitnessPolicy.parse(new String(read(folder.resolve(file)), StandardCharsets.UTF_8)));
        } catch (MalformedTextException e) {
            throw new NotChecked("error.policy", file, e.line());
        }
    }

    private static Officers officers(Path folder, Path file) throws NotChecked {
        try {
            return Officers.parse(new String(read(folder.resolve(file)), StandardCharsets.UTF_8));
        } catch (MalformedTextException e) {
            throw new NotChecked("error.officers", file, e.line());
        }
    }

    private static KeyHistory history(Path folder, VerifyRequest request) throws NotChecked {
        if (request.history().isEmpty()) {
            return KeyHistory.NONE;
        }
        Path file = request.history().get();
        try {
            return KeyHistory.parse(new String(read(folder.resolve(file)), StandardCharsets.UTF_8));
        } catch (MalformedTextException e) {
            throw new NotChecked("error.history", file, e.line());
        }
    }

    /** Returns the explicit keys, else the policy's log keys, else the local node's. */
    private static List<VerifierKey> keys(Path folder, VerifyRequest request, Optional<WitnessPolicy> policy)
            throws NotChecked {
        List<VerifierKey> logs = policy.stream()
                .flatMap(known -> known.logs().stream())
                .map(WitnessPolicy.Log::key)
                .toList();
        return logs.isEmpty() || request.key().isPresent() || request.keyFile().isPresent()
                ? keys(folder, request)
                : logs;
    }

    private static List<VerifierKey> keys(Path folder, VerifyRequest request) throws NotChecked {
        if (request.key().isPresent()) {
            return List.of(key(request.key().get()));
        }
        Path file = folder.resolve(request.keyFile().orElse(DEFAULT_KEYS));
        List<VerifierKey> keys = new ArrayList<>();
        if (Files.exists(file) || request.keyFile().isPresent()) {
            for (String line : new String(read(file), StandardCharsets.UTF_8).split("\\R")) {
                if (!line.isBlank() && !line.startsWith("#")) {
                    keys.add(key(line.strip()));
                }
            }
        }
        if (keys.isEmpty()) {
            throw new NotChecked("error.keys", file);
        }
        return keys;
    }

    private static VerifierKey key(String text) throws NotChecked {
        try {
            return VerifierKey.parse(text);
        } catch (MalformedTextException e) {
            throw new NotChecked("error.key", text);
        }
    }

    /** Reads at most one byte past the page size limit, which is enough to detect an oversized file. */
    private static byte[] read(Path file) throws NotChecked {
        try (var in = Files.newInputStream(file)) {
            return in.readNBytes(PageText.MAX_BYTES + 1);
        } catch (IOException e) {
            throw new NotChecked("error.read", file, e.getClass().getSimpleName());
        }
    }
}
