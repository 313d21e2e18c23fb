package org.chancery.audit;

import java.time.Instant;
import java.util.List;
import org.chancery.ledger.verify.ReceiptVerdict;

/** The verdicts that need to know which case a record belongs to. */
public sealed interface CaseVerdict extends ReceiptVerdict.Interpreted {

    /**
     * All records of a case's proof page were in the log, unaltered.
     *
     * @param asOf the earliest checkpoint time of its receipts
     * @param subject the case's pseudonym
     * @param url the URL that the page links to; not signed
     */
    record ValidCase(Instant asOf, String origin, String subject, List<Valid> records, String url)
            implements CaseVerdict {

        public ValidCase {
            records = List.copyOf(records);
        }
    }

    /**
     * Valid, but a later record of the same case supersedes its status.
     *
     * @param receipt the receipt with the old status; for a page, its last record with a status
     * @param status the new status, as recorded
     * @param since when it changed
     * @param byIndex the later record's leaf index
     */
    record Revoked(Valid receipt, String status, Instant since, long byIndex) implements CaseVerdict {}
}
