package org.chancery.audit;

import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.MalformedTextException;

/**
 * A self-contained HTML proof of a case. It embeds the receipts, the files that name the case's elements and fields,
 * and a script that verifies everything offline in any browser.
 *
 * @param subject the case's pseudonym, since its records may also concern other cases
 * @param receipts receipts of the case's records in log order, with their values disclosed or withheld
 * @param deployment receipt of the record that deployed the model; empty if there are no files
 * @param files files of that deployment by name
 */
public record CaseProofPage(
        Optional<String> subject, List<Receipt> receipts, Optional<Receipt> deployment, Map<String, String> files) {

    /** The content of {@code log.keys} before any key change. */
    public static final String EMPTY_HISTORY = KeyHistory.NONE.text();

    public CaseProofPage {
        receipts = List.copyOf(receipts);
        files = Map.copyOf(files);
    }

    /** Creates a page about the first case that the first record names. */
    public CaseProofPage(List<Receipt> receipts, Optional<Receipt> deployment, Map<String, String> files) {
        this(Optional.empty(), receipts, deployment, files);
    }

    /**
     * Renders the page.
     *
     * @param url URL of the public verification page, encoded in the QR code: http or https, at most 200 characters
     * @param policy the witness policy, with the signing key in its first line. Given only a verifier key, the page
     *     reports itself as not witnessed until the reader supplies a policy.
     * @param zone time zone for displayed times
     */
    public String html(String url, String policy, ZoneId zone) {
        return html(url, policy, EMPTY_HISTORY, zone);
    }

    /**
     * Like {@link #html(String, String, ZoneId)}, for a log that has rotated its key.
     *
     * @param history current content of {@code log.keys}, which lets readers who trust an earlier key verify the page
     * @throws LedgerException.Unavailable if the history is malformed
     */
    public String html(String url, String policy, String history, ZoneId zone) {
        List<String> texts = receipts.stream().map(Receipt::text).toList();
        String deployed = deployment.map(Receipt::text).orElse("");
        try {
            KeyHistory keys = KeyHistory.parse(history);
            return new ProofPageData(url, subject, policy, texts, deployed, new TreeMap<>(files), keys, zone.getId())
                    .render();
        } catch (MalformedTextException e) {
            throw new LedgerException.Unavailable(
                    "log.keys is damaged (line " + e.line() + "): restore it or move it away", e);
        }
    }

    /** Returns the verification script, for other pages that verify receipts. */
    public static String script() {
        return ProofPageData.resource("verify.js");
    }

    /** Returns the SHA-256 of each version's page template (the page without its proofs), in hex, one per line. */
    public static String templateHashes() {
        return ProofPageData.resource("pages.txt");
    }
}
