package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongFunction;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.projection.CaseProjection;
import org.chancery.ledger.LedgerEntry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults of the projection that need no engine. {@link CaseArchiveTest} has the others. */
class CaseProjectionTest {

    private final InMemoryLedger ledger = new InMemoryLedger();
    private Path file;

    @BeforeEach
    void appendLeaf(@TempDir Path directory) {
        file = directory.resolve("cases.sqlite");
        ledger.append(
                new LedgerEntry(UUID.randomUUID(), "{}".getBytes(StandardCharsets.UTF_8), new byte[0]),
                ledger.writableTerm().orElseThrow());
    }

    @Test
    void fileIsKeptWhileTheLedgerRecoversItsLastLeaves() throws Exception {
        try (CaseProjection projection = start(ledger, leaf -> Optional.empty())) {
            projection.query(connection -> true);
        }
        byte[] before = Files.readAllBytes(file);

        try (CaseProjection projection = start(new InMemoryLedger(), leaf -> Optional.empty())) {
            assertThatThrownBy(() -> projection.query(connection -> true))
                    .isInstanceOf(EngineException.NotCurrent.class);
        }

        assertThat(file).hasBinaryContent(before);
    }

    @Test
    void nodeThatCannotProjectYieldsLeadership() {
        try (CaseProjection projection = start(ledger, leaf -> {
            throw new IllegalStateException("injected");
        })) {
            assertThatThrownBy(() -> projection.query(connection -> true))
                    .isInstanceOf(EngineException.NotCurrent.class);

            assertThat(projection.isRecovering()).isTrue();
        }
    }

    /** Starts the projection of a database that has applied one leaf. */
    private CaseProjection start(InMemoryLedger from, LongFunction<Optional<CaseProjection.LeafChanges>> changes) {
        CaseProjection projection = new CaseProjection(from, changes, () -> 1);
        projection.start(file);
        return projection;
    }
}
