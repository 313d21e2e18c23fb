package org.chancery.console.cases;

import java.util.Map;
import java.util.Optional;
import org.chancery.console.shell.ShardAddress;
import org.chancery.engine.Cases;

/** The record in which the other case logged its side of a message. It is public, but that case is not shown. */
record OtherSide(String shard, long entry) {

    /** Returns empty if the step refers to no such record. */
    static Optional<OtherSide> of(Cases.Step step) {
        return step.transition().startsWith("message-")
                        && step.details().get("shard") instanceof String shard
                        && step.details().get("entry") instanceof Number entry
                ? Optional.of(new OtherSide(shard, entry.longValue()))
                : Optional.empty();
    }

    /** Returns the URL of the ledger page that starts with this record. */
    String inLedger() {
        Map<String, String> page = Map.of("before", String.valueOf(entry + 1));
        return "ledger?" + new ShardAddress(shard).query(page).getQueryString();
    }

    String receipt() {
        return new ShardAddress(shard).of("api/receipts/" + entry);
    }
}
