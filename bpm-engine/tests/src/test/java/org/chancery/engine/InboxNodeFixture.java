package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.util.Locale;
import org.chancery.engine.api.integrity.ConformanceReport;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.node.EngineNode;

/** A gated node with the permit service for inbox tests. */
final class InboxNodeFixture implements AutoCloseable {

    final LicenceNodeFixture node;
    private Engine engine;

    InboxNodeFixture(Path directory) {
        node = new LicenceNodeFixture(directory).withFastTimers();
        engine = node.start(node.keys, InboxPermitFixture.bundle());
    }

    Engine engine() {
        return engine;
    }

    void restart() {
        engine.close();
        engine = node.start(node.keys, InboxPermitFixture.bundle());
    }

    @Override
    public void close() {
        try (Engine stopping = engine) {
            LicenceNodeFixture.assertMatchesLedger(stopping);
            assertThat(EngineNode.checkConformance(node.ledger, Locale.ENGLISH, Clock.systemUTC())
                            .findings())
                    .as("but that this model promises no date")
                    .allMatch(finding -> finding.kind() == ConformanceReport.Kind.OMISSION);
        }
    }
}
