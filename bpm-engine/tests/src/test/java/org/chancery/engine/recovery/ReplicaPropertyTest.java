package org.chancery.engine.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.time.Clock;
import java.util.Random;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.gate.CommitFailpoints;
import org.chancery.engine.gate.CommitGate;
import org.chancery.engine.h2.H2ConnectionPool;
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
        RandomRowWriter rows = new RandomRowWriter(new Random(seed));
        boolean fromH2 = seed % 2 == 0;
        try (GatedEngineFixture node = new GatedEngineFixture(
                        ledger,
                        fromH2 ? H2ConnectionPool.inMemory() : GatedEngineFixture.emptyDatabase(),
                        RandomRowWriter.TABLES);
                HikariDataSource replica = fromH2 ? GatedEngineFixture.emptyDatabase() : H2ConnectionPool.inMemory()) {
            for (int i = 0; i < 150; i++) {
                rows.runTransaction(node.gated);
            }
            CommitGate copy = new GenesisInitializer(new SchemaInstaller(RandomRowWriter.TABLES))
                    .prepare("copy", replica, ledger, Clock.systemUTC(), CommitFailpoints.NONE, 0);
            new LeafReplayer(ledger, replica, copy.schema(), copy.appliedLeaves())
                    .replayTo(ledger.head().size());
            assertThat(GatedEngineFixture.rows(replica, copy))
                    .isEqualTo(GatedEngineFixture.rows(node.database, node.gate));
            assertThat(GatedEngineFixture.rows(replica, copy).get("CH_ANY")).hasSizeGreaterThan(20);
        }
    }
}
