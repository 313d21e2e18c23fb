package org.chancery.engine.casework;

import java.sql.Connection;
import java.util.Optional;
import java.util.function.Supplier;
import org.chancery.engine.StateHash;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.register.RegisterTables;
import org.operaton.bpm.engine.impl.util.ClockUtil;

/**
 * Records each snapshot's state hash in the ledger once, as a {@link StateHash#RECORDED} transition without a case.
 * Per-table hashes are omitted, because the rows of a small table could be guessed from them.
 */
final class StateHashRecords implements Runnable {

    private static final String REGISTER = "state-hashed";

    private final Transactions transactions;
    private final Supplier<Optional<StateHash>> reached;
    private long told;

    /** @param reached supplies the state hash of this node's latest snapshot */
    StateHashRecords(Transactions transactions, Supplier<Optional<StateHash>> reached) {
        this.transactions = transactions;
        this.reached = reached;
    }

    @Override
    public void run() {
        reached.get().filter(state -> state.size() > told).ifPresent(state -> {
            transactions.run(connection -> entered(connection, state));
            told = state.size();
        });
    }

    private static boolean entered(Connection connection, StateHash state) {
        boolean first = new RegisterTables(connection).enter(REGISTER, String.valueOf(state.size()), state.total());
        if (first) {
            CaseTransitions.annotate(
                    connection,
                    new Transition(
                                    StateHash.RECORDED,
                                    ClockUtil.getCurrentTime().toInstant())
                            .with("size", state.size())
                            .with("hash", state.total()));
        }
        return first;
    }
}
