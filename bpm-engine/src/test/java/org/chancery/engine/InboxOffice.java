package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.util.Locale;

/** A gated node with the permit service for inbox tests. */
final class InboxOffice implements AutoCloseable {

    final LicenceNode node;
    private Engine engine;

    InboxOffice(Path folder) {
        node = new LicenceNode(folder).withFastTimers();
        engine = node.start(node.keys, ListedPermits.bundle());
    }

    Engine engine() {
        return engine;
    }

    void restart() {
        engine.close();
        engine = node.start(node.keys, ListedPermits.bundle());
    }

    @Override
    public void close() {
        try (Engine stopping = engine) {
            LicenceNode.agrees(stopping);
            assertThat(EngineNode.conformance(node.ledger, Locale.ENGLISH, Clock.systemUTC())
                            .remarks())
                    .as("but that this model promises no date")
                    .allMatch(remark -> remark.kind() == ConformanceReport.Kind.OMISSION);
        }
    }
}
