package org.chancery.ledger.verify;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A log's key history, as stored in {@code log.keys}: a header, then one base64 receipt per line for each key record
 * ({@link KeyEvent}). A record may appear under both the old and the new key, so that a verifier trusting either can
 * reach the other.
 *
 * @param receipts each as the text of a {@code .receipt} file
 */
public record KeyHistory(List<String> receipts) {

    /** The empty history. */
    public static final KeyHistory NONE = new KeyHistory(List.of());

    private static final String FIRST_LINE = "chancery keys v1";
    /** Maximum number of lines, including the header. */
    public static final int MAX_RECEIPTS = 1_000;

    public KeyHistory {
        receipts = List.copyOf(receipts);
    }

    /** Parses the file, without verifying the receipts. */
    public static KeyHistory parse(String file) throws MalformedTextException {
        List<String> lines = List.of(file.split("\n", -1));
        int last = lines.size() - 1; // nothing follows the last line's end
        if (!lines.getFirst().equals(FIRST_LINE) || !lines.getLast().isEmpty() || last > MAX_RECEIPTS) {
            throw new MalformedTextException(1, FormatError.NOT_A_KEY_HISTORY);
        }
        List<String> receipts = new ArrayList<>();
        for (int i = 1; i < last; i++) {
            int line = i + 1;
            byte[] receipt = CanonicalParser.base64(lines.get(i))
                    .orElseThrow(() -> new MalformedTextException(line, FormatError.NOT_A_KEY_HISTORY));
            receipts.add(new String(receipt, StandardCharsets.UTF_8));
        }
        return new KeyHistory(receipts);
    }

    /** Returns the file's content. */
    public String text() {
        StringBuilder text = new StringBuilder(FIRST_LINE).append('\n');
        receipts.forEach(
                receipt -> text.append(Base64.getEncoder().encodeToString(receipt.getBytes(StandardCharsets.UTF_8)))
                        .append('\n'));
        return text.toString();
    }

    /** Returns the key events for the named log, without verifying the receipts. */
    public List<KeyEvent> events(String origin) {
        return records().stream()
                .flatMap(record -> KeyEvent.findAll(record, origin).stream())
                .toList();
    }

    /** Returns the time of the first record that adds this key, without verifying the receipts. */
    public Optional<Instant> addedAt(VerifierKey key) {
        return records().stream()
                .filter(record -> KeyEvent.findAll(record, key.name()).stream()
                        .anyMatch(event -> event instanceof KeyEvent.Added && key.equals(event.key())))
                .flatMap(record -> StrictJson.parseObject(record).stream())
                .flatMap(members -> CanonicalParser.instant(String.valueOf(members.get("time"))).stream())
                .min(Instant::compareTo);
    }

    private List<String> records() {
        List<String> records = new ArrayList<>();
        for (String receipt : receipts) {
            try {
                ReceiptText read = ReceiptText.parse(receipt.getBytes(StandardCharsets.UTF_8));
                records.add(read.record());
            } catch (MalformedTextException malformed) {
                continue; // skip malformed receipts
            }
        }
        return records;
    }

    /** Returns the union with another history. */
    public KeyHistory merge(KeyHistory other) {
        Set<String> all = new LinkedHashSet<>(receipts);
        all.addAll(other.receipts);
        return new KeyHistory(List.copyOf(all));
    }

    /** The current trust and the key events from the valid receipts. */
    private record TrustState(VerifierTrust trust, Set<RecordedKeyEvent> recordedEvents) {}

    /**
     * Derives the effective trust from this history. A revocation is accepted from any validly signed receipt, and a
     * compromise also from any receipt authorised by two trusted officers. A new key is accepted only from a receipt
     * that also meets the witness policy. Events not authorised by the trusted officers are ignored, and
     * {@link KeyRevocations#checkRevoked} rejects the key they name. A revocation can invalidate earlier conclusions,
     * so the evaluation restarts after each.
     */
    VerifierTrust applyTo(VerifierTrust given) {
        TrustState state = fixpoint(new TrustState(given, Set.of()));
        while (true) {
            VerifierTrust reset = given.with(given.logs(), state.trust().revocations());
            TrustState next = fixpoint(new TrustState(reset, state.recordedEvents()));
            if (next.trust().revocations().equals(state.trust().revocations())) {
                return next.trust()
                        .with(next.trust().logs(), next.trust().revocations().withEvents(next.recordedEvents()));
            }
            state = next;
        }
    }

    private static boolean isRevocation(RecordedKeyEvent recorded) {
        return recorded.isAuthorized() && !(recorded.event() instanceof KeyEvent.Added);
    }

    private TrustState fixpoint(TrustState given) {
        TrustState state = step(given);
        while (true) {
            TrustState next = step(state);
            if (next.equals(state)) {
                return state;
            }
            state = next;
        }
    }

    private TrustState step(TrustState before) {
        VerifierTrust trust = before.trust();
        Set<VerifierKey> keys = new LinkedHashSet<>(trust.logs());
        Set<RecordedKeyEvent> recordedEvents = new LinkedHashSet<>();
        before.recordedEvents().stream()
                .filter(KeyHistory::isRevocation)
                .forEach(recordedEvents::add); // the limits persist, so keep the events behind them
        KeyRevocations limits = trust.revocations();
        for (String receipt : receipts) {
            byte[] file = receipt.getBytes(StandardCharsets.UTF_8);
            if (!(new ReceiptVerifier(trust.withoutWitnesses()).verify(file) instanceof ReceiptVerdict.Valid signed)
                    || !trust.hasKeyFor(signed.origin())) { // side ledgers cannot change keys
                for (RecordedKeyEvent compromise : authorizedCompromises(file, trust.officers())) {
                    recordedEvents.add(compromise);
                    limits = limits.with(compromise.event(), compromise.index());
                }
                continue;
            }
            boolean meetsPolicy = new ReceiptVerifier(trust).verify(file) instanceof ReceiptVerdict.Valid;
            KeyChangeRecord record = KeyChangeRecord.of(signed.record(), signed.origin());
            KeyAuthority authority = record.checkAuthority(trust.officers(), signed.index());
            for (KeyEvent event : record.events()) {
                RecordedKeyEvent recorded = new RecordedKeyEvent(event, signed.index(), authority);
                recordedEvents.add(recorded);
                if (recorded.isAuthorized()) {
                    limits = limits.with(event, signed.index());
                }
                if (recorded.isAuthorized() && event instanceof KeyEvent.Retired) {
                    limits = limits.withRetirementTime(event.key(), signed.record());
                }
                if (recorded.isAuthorized() && meetsPolicy) {
                    keys.add(event.key()); // including a retired key, whose earlier signatures remain valid
                }
                if (recorded.isAuthorized() && meetsPolicy && event instanceof KeyEvent.Added added) {
                    keys.add(added.after());
                }
            }
        }
        return new TrustState(trust.with(List.copyOf(keys), limits), recordedEvents);
    }

    /**
     * Returns the compromises signed by two trusted officers in an otherwise unverifiable receipt. A verifier that
     * knows only a lost or stolen key has no other way to learn of them. The officers sign log, key and time, so unlike
     * a retirement, a compromise does not depend on its position in the log. That position is unproven and a former
     * officer could backdate it, so only active officers count.
     */
    private static List<RecordedKeyEvent> authorizedCompromises(byte[] file, Optional<KeyOfficers> officers) {
        if (officers.isEmpty()) {
            return List.of();
        }
        try {
            ReceiptText receipt = ReceiptVerifier.parseCanonical(file);
            KeyChangeRecord record =
                    KeyChangeRecord.of(receipt.record(), receipt.checkpoint().origin());
            KeyAuthority authority = record.checkAuthority(officers.map(KeyOfficers::active), receipt.index());
            return record.events().stream()
                    .filter(event -> event instanceof KeyEvent.Compromised)
                    .map(event -> new RecordedKeyEvent(event, receipt.index(), authority))
                    .filter(RecordedKeyEvent::isAuthorized)
                    .toList();
        } catch (MalformedTextException malformed) {
            return List.of(); // skip malformed receipts
        }
    }
}
