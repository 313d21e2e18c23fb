package org.chancery.engine.casework;

import java.sql.Connection;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.register.RegisterTables;
import org.chancery.ledger.NodeKey;
import org.operaton.bpm.engine.impl.util.ClockUtil;

/**
 * Records this node's record signing key in the ledger once, as a {@code node-key} transition with the {@code node} and
 * its {@code key}. Verifiers can then detect records signed in this node's name with another key.
 */
final class NodeKeyRecords implements Runnable {

    private static final String REGISTER = "node-key";

    private final Transactions transactions;
    private final String node;
    private final NodeKey key;
    private boolean told;

    NodeKeyRecords(Transactions transactions, String node, NodeKey key) {
        this.transactions = transactions;
        this.node = node;
        this.key = key;
    }

    @Override
    public void run() {
        if (!told) {
            transactions.run(this::tell);
            told = true;
        }
    }

    private boolean tell(Connection connection) {
        boolean first = new RegisterTables(connection).enter(REGISTER, key.text(), node);
        if (first) {
            CaseTransitions.annotate(
                    connection,
                    new Transition("node-key", ClockUtil.getCurrentTime().toInstant())
                            .with("node", node)
                            .with("key", key.text()));
        }
        return first;
    }
}
