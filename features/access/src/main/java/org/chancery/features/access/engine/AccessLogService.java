package org.chancery.features.access.engine;

import java.util.List;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.features.access.TrackerEntry;
import org.chancery.features.access.TrackerService;

/** Appends to one shard's access logs. Only this module calls it. */
public interface AccessLogService {

    /**
     * Appends the entries in one record. A retry may append them again; readers ignore an id that they have seen.
     *
     * @return the ids of the reads whose consent has ended, which are recorded as refused
     */
    @Permission(Permission.Check.NODE)
    @Command(value = "access.append", onRetry = "append")
    List<String> append(List<PendingEntry> entries);

    /**
     * Names a log without revealing an identity number.
     *
     * @param keyId its key in the subject key store
     * @param target the register or service of an office's log; otherwise empty
     */
    record LogId(String keyId, String target) {}

    /** @param consents the ids of the consents that the read relies on; they belong to this log */
    record PendingEntry(LogId log, TrackerService.Details details, List<String> consents) {

        TrackerEntry entry() {
            return details.entry();
        }

        PendingEntry withEntry(TrackerEntry other, List<String> relied) {
            var changed = new TrackerService.Details(
                    other, details.reader(), details.caseNumber(), details.item(), details.justification());
            return new PendingEntry(log, changed, relied);
        }

        /** Omits the details. */
        @Override
        public String toString() {
            return "PendingEntry[" + details.entry().id() + "]";
        }
    }
}
