package org.chancery.engine.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.time.Clock;
import java.util.Random;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.gate.Gate;
import org.chancery.engine.gate.GateSteps;
import org.chancery.engine.h2.H2Pool;
import org.chancery.engine.trial.InMemoryLedger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that after random changes of every shape and type, a replica built from the row images has equal rows. In
 * PostgreSQL runs, H2 and PostgreSQL each replicate the other.
 */
@EachDatabase
class ReplicaPropertyTest {

    private final InMemoryLedger ledger = new InMemoryLedger();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 20261123})
    void replicaEqualsTheOriginal(long seed) throws Exception {
        System.out.println("ReplicaPropertyTest seed " + seed);
        RandomRows rows = new RandomRows(new Random(seed));
        boolean fromH2 = seed % 2 == 0;
        try (TestNode node =
                        new TestNode(ledger, fromH2 ? H2Pool.scratch() : TestNode.emptyDatabase(), RandomRows.TABLES);
                HikariDataSource replica = fromH2 ? TestNode.emptyDatabase() : H2Pool.scratch()) {
            for (int i = 0; i < 150; i++) {
                rows.transaction(node.gated);
            }
            Gate copy = new Genesis(new SchemaScripts(RandomRows.TABLES))
                    .prepare("copy", replica, ledger, Clock.systemUTC(), GateSteps.NONE, 0);
            new LeafReplay(ledger, replica, copy.schema(), copy.held())
                    .to(ledger.head().size());
            assertThat(TestNode.rows(replica, copy)).isEqualTo(TestNode.rows(node.database, node.gate));
            assertThat(TestNode.rows(replica, copy).get("CH_ANY")).hasSizeGreaterThan(20);
        }
    }
}
