package org.chancery.audit;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.ledger.verify.CanonicalParser;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.StrictJson;

/**
 * Checks whether other proven records supersede the status in a receipt. A receipt alone cannot prove that nothing
 * followed, so without other records the verdict applies as of its checkpoint.
 */
final class StatusRevocationChecker {

    private static final String CASE = "case";

    private StatusRevocationChecker() {}

    private record CaseStatus(String subject, String status, Instant at, long index) {}

    /**
     * Revises a verdict given other records. A valid receipt is revoked if any case whose status it states now has
     * another status. A proof page is revoked if its case's status differs from the last one on the page.
     *
     * @param others valid receipts of any case, in any order; may include the one being checked
     */
    static ReceiptVerdict check(ReceiptVerdict verdict, List<ReceiptVerdict.Valid> others) {
        return switch (verdict) {
            case ReceiptVerdict.Valid receipt ->
                findSuperseding(receipt, statuses(receipt), others).orElse(receipt);
            case CaseVerdict.ValidCase page ->
                page.records().reversed().stream()
                        .filter(record -> !statusesOf(page.subject(), record).isEmpty())
                        .findFirst()
                        .flatMap(last -> findSuperseding(last, statusesOf(page.subject(), last), others))
                        .orElse(page);
            default -> verdict;
        };
    }

    private static Optional<ReceiptVerdict> findSuperseding(
            ReceiptVerdict.Valid receipt, Collection<CaseStatus> statuses, List<ReceiptVerdict.Valid> others) {
        List<CaseStatus> later = others.stream()
                .filter(other -> other.origin().equals(receipt.origin()))
                .flatMap(other -> statuses(other).stream())
                .filter(other -> other.index() > receipt.index())
                .toList();
        return statuses.stream()
                .flatMap(own -> later.stream()
                        .filter(other -> other.subject().equals(own.subject()))
                        .max(Comparator.comparingLong(CaseStatus::index))
                        .filter(newest -> !newest.status().equals(own.status()))
                        .stream())
                .max(Comparator.comparingLong(CaseStatus::index))
                .map(newest -> new CaseVerdict.Revoked(receipt, newest.status(), newest.at(), newest.index()));
    }

    private static List<CaseStatus> statusesOf(String subject, ReceiptVerdict.Valid record) {
        return statuses(record).stream()
                .filter(each -> each.subject().equals(subject))
                .toList();
    }

    /** The last status that a record states of each case. */
    private static Collection<CaseStatus> statuses(ReceiptVerdict.Valid receipt) {
        Map<String, Object> record = StrictJson.parseObject(receipt.record()).orElse(Map.of());
        Optional<Instant> time =
                record.get("time") instanceof String text ? CanonicalParser.instant(text) : Optional.empty();
        if (time.isEmpty() || !(record.get("transitions") instanceof List<?> transitions)) {
            return List.of();
        }
        Map<String, CaseStatus> last = new LinkedHashMap<>();
        for (Object each : transitions) {
            if (each instanceof Map<?, ?> transition
                    && subject(transition, record) instanceof String subject
                    && "status".equals(transition.get("type"))
                    && transition.get("facts") instanceof Map<?, ?> facts
                    && facts.get("status") instanceof String status) {
                last.put(subject, new CaseStatus(subject, status, time.get(), receipt.index()));
            }
        }
        return last.values();
    }

    /** A multi-case record names the case in each transition instead. */
    private static Object subject(Map<?, ?> transition, Map<String, Object> record) {
        return transition.containsKey(CASE) ? transition.get(CASE) : record.get(CASE);
    }
}
