package org.chancery.audit;

import static org.chancery.audit.VerifyCommand.read;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.chancery.audit.attestation.ConformanceKeyParser;
import org.chancery.audit.attestation.ConformanceStatementNote;
import org.chancery.audit.attestation.ConformanceStatementVerifier;
import org.chancery.audit.attestation.ConformanceStatementVerifier.Outcome;
import org.chancery.audit.attestation.FindingListCodec;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.ledger.TextSanitizer;
import org.chancery.ledger.verify.FormatError;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.VerifierKey;

/**
 * {@code verify STATEMENT [--findings LIST] [--entry N] [--key VKEY | --key-file FILE] [--model FILE]}: verifies a
 * witness's conformance statement offline. {@code --model} gives a BPMN file for element names. For the key file,
 * see {@link ConformanceKeyParser}.
 *
 * <p>Exit codes: 0 authentic, with no findings (for the zero-based entry N); 1 not authentic, or entry N is not
 * covered; 2 could not be checked; 3 authentic, with deviations or unchecked entries.
 */
final class VerifyStatementCommand {

    private static final int CONFORMANT = 0;
    private static final int NOT_VALID = 1;
    private static final int HAS_FINDINGS = 3;

    private static final byte[] HEADER = ConformanceStatementNote.FIRST_LINE.getBytes(StandardCharsets.US_ASCII);

    private final VerifierMessages messages;
    private final PrintStream out;

    VerifyStatementCommand(VerifierMessages messages, PrintStream out) {
        this.messages = messages;
        this.out = out;
    }

    /** Returns whether the arguments refer to a statement, by their options or the first file's header. */
    static boolean appliesTo(Path directory, VerifyOptions request) {
        return request.findings().isPresent()
                || request.entry().isPresent()
                || hasHeader(directory.resolve(request.files().getFirst()));
    }

    private static boolean hasHeader(Path file) {
        try (var in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(HEADER.length), HEADER);
        } catch (IOException e) {
            return false; // reported when the file is next read
        }
    }

    int run(Path directory, VerifyOptions request) throws CannotVerifyException {
        if (request.files().size() > 1
                || !request.required().isEmpty()
                || Stream.of(request.policy(), request.history(), request.officers(), request.zone())
                        .anyMatch(Optional::isPresent)) {
            throw new CannotVerifyException("statement.options");
        }
        List<VerifierKey> trusted = loadKeys(directory, request);
        byte[] statement = read(directory.resolve(request.files().getFirst()), ConformanceStatementVerifier.MAX_BYTES);
        Optional<byte[]> list = Optional.empty();
        if (request.findings().isPresent()) {
            list = Optional.of(
                    read(directory.resolve(request.findings().get()), ConformanceStatementVerifier.MAX_FINDINGS_BYTES));
        }
        ModelElementNames model = VerifyCommand.loadModel(directory, request);
        Outcome outcome = new ConformanceStatementVerifier(trusted).verify(statement, list);
        int exitCode = NOT_VALID;
        if (outcome instanceof Outcome.Genuine genuine) {
            exitCode = printResult(genuine, request.entry(), model);
        } else {
            out.println(rejectionMessage(outcome));
        }
        out.println(messages.format("trust", request.trustAnchor(directory)));
        return exitCode;
    }

    private String rejectionMessage(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Altered(String signer) -> messages.format("statement.altered", signer);
            case Outcome.OtherList(ConformanceStatementNote note) ->
                messages.format("statement.other-list", note.deviations(), note.unchecked());
            case Outcome.UnknownSigner(String name) ->
                messages.format("unknown", name) + "\n" + messages.format("statement.unknown");
            case Outcome.Malformed(boolean list, int line, FormatError error) ->
                messages.format(
                        list ? "statement.no-list" : "statement.malformed", line, messages.format("flaw." + error));
            case Outcome.Genuine genuine -> throw new IllegalStateException("not a rejection");
        };
    }

    private int printResult(Outcome.Genuine genuine, OptionalLong entry, ModelElementNames model) {
        ConformanceStatementNote note = genuine.note();
        long size = note.head().size();
        boolean allConformant = note.deviations() + note.unchecked() == 0;
        out.println(messages.format(
                allConformant ? "statement.all" : "statement.but", size, note.deviations(), note.unchecked()));
        out.println(messages.format("statement.by", genuine.signer().name(), messages.formatTime(note.at())));
        if (entry.isPresent() && entry.getAsLong() >= size) {
            out.println(messages.format("statement.beyond", entry.getAsLong(), size));
            return NOT_VALID;
        }
        List<ConformanceFinding> listed = genuine.findings().orElse(List.of()).stream()
                .filter(one -> entry.isEmpty() || leaf(one) == entry.getAsLong())
                .toList();
        boolean unknown = genuine.findings().isEmpty() && !allConformant;
        if (unknown) {
            out.println(messages.format("statement.list-wanted"));
        } else if (entry.isPresent()) {
            out.println(
                    messages.format(listed.isEmpty() ? "statement.entry.none" : "statement.entry", entry.getAsLong()));
        }
        listed.forEach(one -> printFinding(one, model));
        out.println();
        out.println(messages.format("proof"));
        printDetail("proof.origin", note.origin());
        printDetail("proof.size", size);
        printDetail("proof.root", note.head().root());
        printDetail("statement.digest", note.findings());
        printDetail("statement.signer", genuine.signer().text());
        return unknown || !listed.isEmpty() ? HAS_FINDINGS : CONFORMANT;
    }

    /** Prints the signed line, then the element's name from the model, which the statement does not prove. */
    private void printFinding(ConformanceFinding one, ModelElementNames model) {
        out.println("  "
                + TextSanitizer.sanitize(FindingListCodec.format(List.of(one)).strip()));
        String element = element(one);
        model.name(element).ifPresent(name -> out.println("    " + messages.format("statement.named", element, name)));
    }

    private static long leaf(ConformanceFinding one) {
        return switch (one) {
            case ConformanceFinding.Deviation deviation -> deviation.leaf();
            case ConformanceFinding.Unchecked unchecked -> unchecked.leaf();
            case ConformanceFinding.Recorded recorded -> recorded.leaf();
            case ConformanceFinding.Conformant() ->
                throw new IllegalStateException("conformant entries are not listed");
        };
    }

    private static String element(ConformanceFinding one) {
        return switch (one) {
            case ConformanceFinding.Deviation deviation -> deviation.element();
            case ConformanceFinding.Recorded recorded -> recorded.element();
            case ConformanceFinding.Unchecked unchecked -> "";
            case ConformanceFinding.Conformant() -> "";
        };
    }

    private void printDetail(String key, Object value) {
        out.println("  " + messages.format(key) + ": " + TextSanitizer.sanitize(value.toString()));
    }

    private static List<VerifierKey> loadKeys(Path directory, VerifyOptions request) throws CannotVerifyException {
        if (request.key().isPresent()) {
            return List.of(VerifyCommand.parseKey(request.key().get()));
        }
        Path file = directory.resolve(request.keyFile()
                .orElseThrow(() -> new CannotVerifyException("error.trust", "--key-file", "certification.policy")));
        List<VerifierKey> keys;
        try {
            keys = ConformanceKeyParser.parse(
                    new String(read(file, ConformanceStatementVerifier.MAX_BYTES), StandardCharsets.UTF_8));
        } catch (MalformedTextException e) {
            throw new CannotVerifyException("statement.keys.line", file, e.line());
        }
        if (keys.isEmpty()) {
            throw new CannotVerifyException("statement.keys", file);
        }
        return keys;
    }
}
