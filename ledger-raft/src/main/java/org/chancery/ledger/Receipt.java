package org.chancery.ledger;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ReceiptText;
import org.chancery.ledger.verify.SideReceiptText;

/**
 * A publicly verifiable proof that a record is in the log: the record, its disclosed values, a C2SP tlog-proof and the
 * checkpoint.
 *
 * @param index the record's leaf index
 * @param text the whole {@code .receipt} file, UTF-8; the format is described in {@code org.chancery.ledger.verify}
 */
public record Receipt(long index, String text) {

    /**
     * Returns a copy that includes the record's committed values.
     *
     * @param values all values, ordered by transition and then by name; withheld values have no salt
     */
    public Receipt withValues(List<CommittedValue> values) {
        try {
            ReceiptText bare = ReceiptText.parse(text.getBytes(StandardCharsets.UTF_8));
            return new Receipt(
                    index,
                    new ReceiptText(bare.record(), values, bare.index(), bare.proof(), bare.checkpoint()).render());
        } catch (MalformedTextException e) {
            throw new IllegalStateException("cannot parse a receipt issued by this log", e);
        }
    }

    /**
     * Returns the index of the main ledger entry that anchors this
     * {@linkplain SideLedgerService#receipt side ledger receipt}.
     */
    public long anchorIndex() {
        return parseSideReceipt().anchorReceipt().index();
    }

    SideReceiptText parseSideReceipt() {
        try {
            return SideReceiptText.parse(text.getBytes(StandardCharsets.UTF_8));
        } catch (MalformedTextException e) {
            throw new IllegalStateException("not a side ledger receipt", e);
        }
    }
}
