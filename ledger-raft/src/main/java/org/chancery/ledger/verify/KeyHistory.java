package org.chancery.ledger.verify;

import java.nio.charset.StandardCharsets;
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
    static final int MAX_RECEIPTS = 1_000;

    public KeyHistory {
        receipts = List.copyOf(receipts);
    }

    /** Parses the file, without verifying the receipts. */
    public static KeyHistory parse(String file) throws MalformedTextException {
        List<String> lines = List.of(file.split("\n", -1));
        int last = lines.size() - 1; // nothing follows the last line's end
        if (!lines.getFirst().equals(FIRST_LINE) || !lines.getLast().isEmpty() || last > MAX_RECEIPTS) {
            throw new MalformedTextException(1, Flaw.NOT_A_KEY_HISTORY);
        }
        List<String> receipts = new ArrayList<>();
        for (int i = 1; i < last; i++) {
            int line = i + 1;
            byte[] receipt = Canonical.base64(lines.get(i))
                    .orElseThrow(() -> new MalformedTextException(line, Flaw.NOT_A_KEY_HISTORY));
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
        List<KeyEvent> events = new ArrayList<>();
        for (String receipt : receipts) {
            try {
                ReceiptText read = ReceiptText.parse(receipt.getBytes(StandardCharsets.UTF_8));
                events.addAll(KeyEvent.in(read.record(), origin));
            } catch (MalformedTextException none) {
                continue; // skip malformed receipts
            }
        }
        return events;
    }

    /** Returns the union with another history. */
    public KeyHistory and(KeyHistory more) {
        Set<String> all = new LinkedHashSet<>(receipts);
        all.addAll(more.receipts);
        return new KeyHistory(List.copyOf(all));
    }

    /** The current trust and the key events from the valid receipts. */
    private record Known(Trust trust, Set<KeyAct> acts) {}

    /**
     * Derives the effective trust from this history. A revocation is accepted from any validly signed receipt, and a
     * compromise also from any receipt authorised by two trusted officers. A new key is accepted only from a receipt
     * that also meets the witness policy. Events not authorised by the trusted officers are ignored, and
     * {@link KeyLimits#end} rejects the key they name. A revocation can invalidate earlier conclusions, so the
     * evaluation restarts after each.
     */
    Trust applied(Trust given) {
        Known known = known(new Known(given, Set.of()));
        while (true) {
            Trust again = given.with(given.logs(), known.trust().limits());
            Known next = known(new Known(again, known.acts()));
            if (next.trust().limits().equals(known.trust().limits())) {
                return next.trust()
                        .with(next.trust().logs(), next.trust().limits().telling(next.acts()));
            }
            known = next;
        }
    }

    private static boolean isEnd(KeyAct act) {
        return act.isOrdered() && !(act.event() instanceof KeyEvent.Added);
    }

    private Known known(Known given) {
        Known known = step(given);
        while (true) {
            Known next = step(known);
            if (next.equals(known)) {
                return known;
            }
            known = next;
        }
    }

    private Known step(Known before) {
        Trust trust = before.trust();
        Set<VerifierKey> keys = new LinkedHashSet<>(trust.logs());
        Set<KeyAct> acts = new LinkedHashSet<>();
        before.acts().stream()
                .filter(KeyHistory::isEnd)
                .forEach(acts::add); // the limits persist, so keep the events behind them
        KeyLimits limits = trust.limits();
        for (String receipt : receipts) {
            byte[] file = receipt.getBytes(StandardCharsets.UTF_8);
            if (!(new ReceiptVerifier(trust.withoutWitnesses()).verify(file) instanceof Verdict.Valid signed)
                    || !trust.names(signed.origin())) { // side ledgers cannot change keys
                for (KeyAct theft : orderedThefts(file, trust.officers())) {
                    acts.add(theft);
                    limits = limits.with(theft.event(), theft.index());
                }
                continue;
            }
            boolean whole = new ReceiptVerifier(trust).verify(file) instanceof Verdict.Valid;
            KeyRecord record = KeyRecord.of(signed.record(), signed.origin());
            KeyAuthority authority = record.orderedBy(trust.officers(), signed.index());
            for (KeyEvent event : record.events()) {
                KeyAct act = new KeyAct(event, signed.index(), authority);
                acts.add(act);
                if (act.isOrdered()) {
                    limits = limits.with(event, signed.index());
                }
                if (act.isOrdered() && event instanceof KeyEvent.Retired) {
                    limits = limits.retiring(event.key(), signed.record());
                }
                if (act.isOrdered() && whole) {
                    keys.add(event.key()); // including a retired key, whose earlier signatures remain valid
                }
                if (act.isOrdered() && whole && event instanceof KeyEvent.Added added) {
                    keys.add(added.after());
                }
            }
        }
        return new Known(trust.with(List.copyOf(keys), limits), acts);
    }

    /**
     * Returns the compromises signed by two trusted officers in an otherwise unverifiable receipt. A verifier that
     * knows only a lost or stolen key has no other way to learn of them. The officers sign log, key and time, so unlike
     * a retirement, a compromise does not depend on its position in the log. That position is unproven and a former
     * officer could backdate it, so only active officers count.
     */
    private static List<KeyAct> orderedThefts(byte[] file, Optional<Officers> officers) {
        if (officers.isEmpty()) {
            return List.of();
        }
        try {
            ReceiptText receipt = ReceiptVerifier.read(file);
            KeyRecord record =
                    KeyRecord.of(receipt.record(), receipt.checkpoint().origin());
            KeyAuthority authority = record.orderedBy(officers.map(Officers::present), receipt.index());
            return record.events().stream()
                    .filter(event -> event instanceof KeyEvent.Compromised)
                    .map(event -> new KeyAct(event, receipt.index(), authority))
                    .filter(KeyAct::isOrdered)
                    .toList();
        } catch (MalformedTextException none) {
            return List.of(); // skip malformed receipts
        }
    }
}
