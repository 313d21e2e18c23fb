package org.chancery.engine.casework;

import java.sql.Connection;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.register.RegisterTables;
import org.chancery.ledger.GroupCipher.Renewal;
import org.chancery.ledger.Ledger;
import org.operaton.bpm.engine.impl.util.ClockUtil;

/**
 * Records each rotation of the group key in the ledger, once. The key is rotated while all voters are stopped, so the
 * record is written when this node next becomes writable. The first generation is as old as the log and is not
 * recorded.
 *
 * <p>The {@code group-key-renewed} transition contains the new {@code generation}, whose name is not secret. {@code by}
 * is {@code operator}, because the command needs no sign-in. {@code reason} is {@code routine} or {@code lost}, and
 * {@code voters} lists those whose keys were lost. A voter whose missing key was replaced is recorded as
 * {@code voter-key-renewed}.
 */
final class GroupKeyRecords implements Runnable {

    private static final String REGISTER = "group-key";

    private final Transactions transactions;
    private final Ledger ledger;
    private final Set<String> told = new HashSet<>();

    GroupKeyRecords(Transactions transactions, Ledger ledger) {
        this.transactions = transactions;
        this.ledger = ledger;
    }

    @Override
    public void run() {
        List<Renewal> renewals = ledger.cipher().renewals();
        ledger.cipher().generations().stream()
                .skip(1)
                .forEach(generation -> tell(
                        generation,
                        renewals.stream()
                                .filter(renewal -> renewal.key().equals(generation))
                                .findFirst()));
        renewals.stream()
                .filter(renewal -> renewal.reason() == Renewal.Reason.MISSING)
                .forEach(renewal -> tell(renewal.key(), Optional.of(renewal)));
    }

    private void tell(String key, Optional<Renewal> renewal) {
        if (!told.contains(key)) {
            transactions.run(connection -> entered(connection, key, renewal));
            told.add(key);
        }
    }

    private static boolean entered(Connection connection, String key, Optional<Renewal> renewal) {
        boolean first = new RegisterTables(connection).enter(REGISTER, key, "renewed");
        if (first) {
            CaseTransitions.annotate(connection, transition(key, renewal));
        }
        return first;
    }

    private static Transition transition(String key, Optional<Renewal> renewal) {
        Instant now = ClockUtil.getCurrentTime().toInstant();
        boolean ofVoter =
                renewal.filter(one -> one.reason() == Renewal.Reason.MISSING).isPresent();
        Transition told = ofVoter
                ? new Transition("voter-key-renewed", now).with("key", key)
                : new Transition("group-key-renewed", now)
                        .with("by", "operator")
                        .with("generation", key);
        renewal.ifPresent(why -> told.with("reason", why.reason().label()));
        renewal.map(Renewal::voters)
                .filter(voters -> !voters.isEmpty())
                .ifPresent(voters -> told.with("voters", voters));
        return told;
    }
}
