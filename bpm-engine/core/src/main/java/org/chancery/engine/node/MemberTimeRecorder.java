package org.chancery.engine.node;

import java.time.Instant;
import java.time.InstantSource;
import org.chancery.engine.keyvalue.KeyValueRepository;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.MemberScope;

/**
 * A background task that records this organisation's time on a shared ledger, three times in each period that the roster
 * tolerates. Validation compares the times of all other records with these.
 */
public record MemberTimeRecorder(TransactionRunner transactions, Ledger ledger, InstantSource clock)
        implements Runnable {
    private static final String REGISTER = "member-time";

    @Override
    public void run() {
        MemberScope scope = ledger.memberScope();
        scope.member()
                .map(MemberRoster.Member::name)
                .ifPresent(member -> transactions.run(connection -> {
                    KeyValueRepository times = new KeyValueRepository(connection);
                    Instant now = clock.instant();
                    Instant due =
                            now.minus(scope.shared().orElseThrow().maxSkew().dividedBy(3));
                    if (!times.putIfAbsent(REGISTER, member, now.toString())
                            && Instant.parse(times.find(REGISTER, member).orElseThrow())
                                    .isBefore(due)) {
                        times.replace(REGISTER, member, now.toString());
                    }
                    return now;
                }));
    }
}
