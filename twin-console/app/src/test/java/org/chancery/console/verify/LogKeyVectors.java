package org.chancery.console.verify;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.audit.CaseProofVerifier;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.ReceiptFactory;
import org.chancery.ledger.verify.KeyAuthority;
import org.chancery.ledger.verify.KeyChangeRecordFixture;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.KeyOfficers;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.RecordedKeyEvent;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.verify.VerifierTrust;
import org.chancery.ledger.verify.WitnessPolicy;

/**
 * Test vectors for log keys: signatures in every algorithm, retired and stolen keys, and genuine and forged officer
 * orders, each with the offline verifier's result.
 */
final class LogKeyVectors {

    static final Instant THEFT = Instant.parse("2026-11-24T12:00:00Z");
    static final Instant EARLIER = CheckpointSignersFixture.SIGNED.minusSeconds(60);
    /** Just after the witnesses cosigned, within the same second. */
    static final Instant WITHIN_A_SECOND = Instant.parse("2026-11-24T01:02:04.000000001Z");

    private static final String ORIGIN = CheckpointSignersFixture.ORIGIN;

    private final Path directory;
    private final List<KeyVector> vectors = new ArrayList<>();

    /**
     * @param trust verifier keys or a policy, as a user would paste them
     * @param officers the content of {@code officers.vkey}; empty to skip the officer check
     * @param expected the verdict, followed by the log's key changes and their authorising officers
     */
    record KeyVector(
            String description, String trust, String history, String officers, String receipt, String expected) {

        String verdict() {
            return expected.split(";")[0];
        }
    }

    private LogKeyVectors(Path directory) {
        this.directory = directory;
    }

    /** @param directory the directory for keys and logs */
    static List<KeyVector> all(Path directory) throws GeneralSecurityException, MalformedTextException {
        LogKeyVectors builder = new LogKeyVectors(directory);
        builder.addAlgorithmVectors();
        builder.addEndedKeyVectors();
        builder.addKeyOrderVectors();
        return List.copyOf(builder.vectors);
    }

    private void addAlgorithmVectors() throws MalformedTextException {
        LogSigningKeys key = LogSigningKeys.open(directory.resolve("log.p12"), ORIGIN);
        for (SignatureAlgorithm each : List.of(SignatureAlgorithm.P256, SignatureAlgorithm.SM2)) {
            key = key.withKey(LogSigningKeys.openAdditional(directory.resolve(each.label() + ".p12"), ORIGIN, each));
        }
        String receipt;
        try (LogStore store = LogStore.open(directory.resolve("store"))) {
            append(store, "{\"kind\":\"business\",\"v\":3}");
            receipt = ReceiptFactory.of(store, 0, key.sign(store.head(), CheckpointSignersFixture.SIGNED))
                    .text();
        }
        List<VerifierKey> keys = key.verifierKeys();
        List<SignedNote.Signature> lines = CheckpointSignersFixture.parseNote(
                        receipt.substring(receipt.lastIndexOf(ORIGIN + "\n")))
                .note()
                .signatures();
        String body = receipt.substring(0, receipt.indexOf("\u2014 "));
        for (int i = 0; i < 8; i++) {
            int which = i;
            List<VerifierKey> known = keys.stream()
                    .filter(each -> (which >> keys.indexOf(each) & 1) == 1)
                    .toList();
            if (!known.isEmpty()) {
                addVector("keys " + i, known, receipt);
                for (int left = 0; left < lines.size(); left++) {
                    List<SignedNote.Signature> rest = new ArrayList<>(lines);
                    rest.remove(left);
                    addVector("keys " + i + " without line " + left, known, body + text(rest));
                    for (int other = 0; other < lines.size(); other++) {
                        List<SignedNote.Signature> confused = new ArrayList<>(lines);
                        confused.set(
                                left,
                                new SignedNote.Signature(
                                        ORIGIN,
                                        lines.get(left).keyId(),
                                        lines.get(other).bytes()));
                        addVector("keys " + i + " line " + left + " by " + other, known, body + text(confused));
                    }
                    for (int bit = 0; bit < 512; bit += 101) {
                        byte[] bytes = lines.get(left).bytes().clone();
                        bytes[bit / 8] ^= (byte) (1 << bit % 8);
                        List<SignedNote.Signature> flipped = new ArrayList<>(lines);
                        flipped.set(
                                left,
                                new SignedNote.Signature(ORIGIN, lines.get(left).keyId(), bytes));
                        addVector("keys " + i + " line " + left + " bit " + bit, known, body + text(flipped));
                    }
                }
            }
        }
    }

    private void addEndedKeyVectors() throws GeneralSecurityException, MalformedTextException {
        CheckpointSignersFixture signers = CheckpointSignersFixture.generate(directory.resolve("old"), ORIGIN);
        CheckpointSignersFixture next = new CheckpointSignersFixture(
                LogSigningKeys.open(directory.resolve("new.p12"), ORIGIN), signers.witnesses());
        KeyEvent added = new KeyEvent.Added(next.logKey(), signers.logKey());
        KeyEvent retired = new KeyEvent.Retired(signers.logKey());
        // cosigned one second after the log signed, which is either before or after the theft
        for (Instant theft : List.of(THEFT, EARLIER, WITHIN_A_SECOND)) {
            KeyEvent stolen = new KeyEvent.Compromised(signers.logKey(), theft);
            try (LogStore store = LogStore.open(directory.resolve("ends " + theft.getEpochSecond()))) {
                append(store, "{\"kind\":\"business\",\"v\":3}");
                append(store, record(added));
                append(store, record(retired));
                append(store, record(stolen));
                TreeHead early = new TreeHead(2, store.root(2));
                String bridge =
                        ReceiptFactory.of(store, 1, signers.checkpoint(early)).text();
                String end = ReceiptFactory.of(store, 2, next.checkpoint(store.head()))
                        .text();
                String theftReceipt = ReceiptFactory.of(store, 3, next.checkpoint(store.head()))
                        .text();
                List<List<String>> histories = List.of(
                        List.of(),
                        List.of(bridge),
                        List.of(bridge, end),
                        List.of(end, theftReceipt),
                        List.of(bridge, theftReceipt));
                List<String> receipts = List.of(
                        ReceiptFactory.of(store, 0, signers.checkpoint(early)).text(),
                        ReceiptFactory.of(store, 0, signers.log().sign(early, CheckpointSignersFixture.SIGNED))
                                .text(),
                        ReceiptFactory.of(store, 0, signers.checkpoint(store.head()))
                                .text(),
                        ReceiptFactory.of(store, 0, next.checkpoint(store.head()))
                                .text());
                for (CheckpointSignersFixture known : List.of(signers, next)) {
                    for (List<String> history : histories) {
                        for (String receipt : receipts) {
                            KeyHistory published = new KeyHistory(history);
                            String description = "theft " + theft + ", " + history.size() + " receipts in the history";
                            VerifierTrust alone = VerifierTrust.of(List.of(known.logKey()));
                            addVector(description, known.logKey().text(), alone, published, receipt);
                            VerifierTrust policy =
                                    VerifierTrust.of(List.of(known.logKey()), WitnessPolicy.parse(known.policy()));
                            addVector(description + ", witnessed", known.policy(), policy, published, receipt);
                        }
                    }
                }
            }
        }
    }

    /** Adds officer orders, genuine and forged in every way, with and without an officer list. */
    private void addKeyOrderVectors() throws MalformedTextException {
        LogSigningKeys first = LogSigningKeys.open(directory.resolve("ordered.p12"), ORIGIN);
        LogSigningKeys second = LogSigningKeys.open(directory.resolve("ordered-next.p12"), ORIGIN);
        FileSigningKey clerk = FileSigningKey.open(directory.resolve("clerk.p12"), "officer", "clerk.example");
        FileSigningKey auditor = FileSigningKey.open(directory.resolve("auditor.p12"), "officer", "auditor.example");
        FileSigningKey thief = FileSigningKey.open(directory.resolve("thief.p12"), "officer", "clerk.example");
        List<KeyEvent> added = List.of(new KeyEvent.Added(second.verifierKey(), first.verifierKey()));
        List<KeyEvent> theft = List.of(
                new KeyEvent.Retired(first.verifierKey()), new KeyEvent.Compromised(first.verifierKey(), THEFT));
        List<FileSigningKey> both = List.of(clerk, auditor);
        List<KeyChangeRecordFixture.Forgery> records =
                new ArrayList<>(KeyChangeRecordFixture.forgeries(ORIGIN, added, theft, both, thief));
        records.addAll(KeyChangeRecordFixture.forgeries(ORIGIN, theft, added, both, thief));
        for (List<KeyEvent> events : List.of(added, theft)) {
            records.add(new KeyChangeRecordFixture.Forgery(
                    "genuine",
                    KeyChangeRecordFixture.record(
                            events, KeyChangeRecordFixture.approvals(ORIGIN, events, clerk, auditor))));
            records.add(new KeyChangeRecordFixture.Forgery(
                    "one",
                    KeyChangeRecordFixture.record(events, KeyChangeRecordFixture.approvals(ORIGIN, events, auditor))));
            records.addAll(ambiguousJsonVariants(KeyChangeRecordFixture.record(
                    events, KeyChangeRecordFixture.approvals(ORIGIN, events, clerk, auditor))));
        }
        String officers = KeyChangeRecordFixture.key(clerk).text() + "\n"
                + KeyChangeRecordFixture.key(auditor).text() + "\n";
        String left =
                "# gave it up\nuntil 1 " + KeyChangeRecordFixture.key(clerk).text() + "\n"
                        + KeyChangeRecordFixture.key(auditor).text() + "\n";
        // still in office for all these orders, provided that their indexes are genuine
        String former = left.replace("until 1 ", "until 100000 ");
        try (LogStore store = LogStore.open(directory.resolve("orders"))) {
            append(store, "{\"kind\":\"business\",\"v\":3}");
            for (KeyChangeRecordFixture.Forgery each : records) {
                append(store, each.record());
            }
            for (int i = 0; i < records.size(); i++) {
                boolean addition = records.get(i).record().contains("key-added");
                LogSigningKeys concerned = addition ? second : first;
                String receipt = ReceiptFactory.of(
                                store, 0, concerned.sign(store.head(), CheckpointSignersFixture.SIGNED))
                        .text();
                for (String officerKeys : List.of(officers, left, former, "")) {
                    for (LogSigningKeys signer : List.of(first, second)) { // the second key is unknown to the verifier
                        String published = ReceiptFactory.of(
                                        store, i + 1, signer.sign(store.head(), CheckpointSignersFixture.SIGNED))
                                .text();
                        VerifierTrust trust = VerifierTrust.of(List.of(first.verifierKey()));
                        addVector(
                                records.get(i).description() + (addition ? " added" : " theft") + ", asked: "
                                        + officerKeys.length() + ", told under "
                                        + signer.verifierKey().text(),
                                first.verifierKey().text(),
                                officerKeys.isEmpty() ? trust : trust.withOfficers(KeyOfficers.parse(officerKeys)),
                                new KeyHistory(List.of(published)),
                                officerKeys,
                                receipt);
                    }
                }
            }
        }
    }

    /** Returns variants of a genuine order that JSON parsers might read differently. */
    private static List<KeyChangeRecordFixture.Forgery> ambiguousJsonVariants(String genuine) {
        Map<String, String> first = new LinkedHashMap<>();
        first.put("another kind before", "{\"kind\":\"business\",");
        first.put("another kind before, escaped", "{\"k\\u0069nd\":\"business\",");
        first.put("nobody before", "{\"authority\":[],");
        first.put("a name twice", "{\"x\":[{\"y\":1,\"y\":1}],");
        first.put("half a letter", "{\"x\":\"\\ud800\",");
        first.put("half a name", "{\"\\udc00\":1,");
        first.put("a whole letter", "{\"x\":\"\\ud83d\\ude00\",");
        first.put("spaces", " \t{ \t");
        first.put("a member of every object", "{\"__proto__\":{\"kind\":\"business\"},");
        for (int depth : List.of(32, 33, 34, 40)) {
            first.put(depth + " lists", "{\"x\":" + "[".repeat(depth) + "]".repeat(depth) + ",");
            first.put(depth + " lists with 1", "{\"x\":" + "[".repeat(depth) + "1" + "]".repeat(depth) + ",");
        }
        List<KeyChangeRecordFixture.Forgery> all = new ArrayList<>();
        first.forEach((description, start) ->
                all.add(new KeyChangeRecordFixture.Forgery(description, start + genuine.substring(1))));
        all.add(new KeyChangeRecordFixture.Forgery(
                "a moment in a list", genuine.replaceFirst("\"since\":(\"[^\"]*\")", "\"since\":[$1]")));
        all.add(new KeyChangeRecordFixture.Forgery(
                "a moment of the year 10000",
                genuine.replaceFirst("\"since\":\"[^\"]*\"", "\"since\":\"+10000-01-01T00:00:00Z\"")));
        all.add(new KeyChangeRecordFixture.Forgery("a number behind", genuine + " 1"));
        all.add(new KeyChangeRecordFixture.Forgery("within a list", "[" + genuine + "]"));
        return all;
    }

    private void addVector(String description, List<VerifierKey> known, String receipt) {
        String trust = known.stream().map(VerifierKey::text).collect(Collectors.joining("\n"));
        addVector(description, trust, VerifierTrust.of(known), KeyHistory.NONE, receipt);
    }

    private void addVector(String description, String trust, VerifierTrust known, KeyHistory history, String receipt) {
        addVector(description, trust, known, history, "", receipt);
    }

    private void addVector(
            String description,
            String trust,
            VerifierTrust known,
            KeyHistory history,
            String officers,
            String receipt) {
        VerifierTrust settled = known.withHistory(history);
        ReceiptVerdict verdict =
                new CaseProofVerifier(new ReceiptVerifier(settled)).verify(receipt.getBytes(StandardCharsets.UTF_8));
        String expected = Stream.concat(
                        Stream.of(describe(verdict)),
                        settled.revocations().events().stream()
                                .map(LogKeyVectors::describe)
                                .sorted())
                .collect(Collectors.joining("; "));
        vectors.add(new KeyVector(description, trust, history.text(), officers, receipt, expected));
    }

    private static String describe(RecordedKeyEvent change) {
        String kind = switch (change.authority()) {
            case KeyAuthority.Authorized ordered -> "ordered";
            case KeyAuthority.Claimed claimed -> "claimed";
            case KeyAuthority.Unauthorized not -> "unordered";
        };
        return change.index() + " " + kind + " "
                + String.join(",", change.authority().officers());
    }

    private static String describe(ReceiptVerdict verdict) {
        return switch (verdict) {
            case ReceiptVerdict.UnknownSigner unknown -> "unknown";
            case ReceiptVerdict.NotWitnessed not -> "unwitnessed";
            case ReceiptVerdict.KeyUnauthorized not -> "unordered " + not.index();
            case ReceiptVerdict.KeyRevoked ended ->
                "ended " + ended.stolenSince().map(Instant::toString).orElse("");
            default -> verdict.getClass().getSimpleName().toLowerCase(Locale.ROOT);
        };
    }

    private static String text(List<SignedNote.Signature> lines) {
        return lines.stream().map(SignedNote.Signature::line).collect(Collectors.joining());
    }

    private static String record(KeyEvent event) {
        return "{\"kind\":\"" + KeyEvent.KIND + "\",\"transitions\":[" + event.json() + "],\"v\":3}";
    }

    private static void append(LogStore store, String record) {
        long index = store.head().size();
        store.append(new UUID(5, index), 3, index, CheckpointSignersFixture.utf8(record), new byte[] {1});
    }
}
