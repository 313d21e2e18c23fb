package org.chancery.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.chancery.engine.Actor;
import org.chancery.engine.Errand;
import org.chancery.engine.RecordId;
import org.chancery.engine.identity.Trace;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.ledger.Committed;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests that the log links requests and records, also across nodes, and that records hold no trace id. */
class TraceTest {

    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";

    private final Logger log = (Logger) LoggerFactory.getLogger("org.chancery.trace");
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    @TempDir
    private Path folder;

    @BeforeEach
    void listen() {
        lines.start();
        log.setLevel(Level.INFO);
        log.addAppender(lines);
    }

    @AfterEach
    void stop() {
        Trace.end();
        log.detachAppender(lines);
    }

    @Test
    void aLineNamesEachRecordOfTheRequestAndTheRecordDoesNotNameTheTrace() {
        InMemoryLedger ledger = new InMemoryLedger();
        List<Committed> told = new ArrayList<>();
        try (var engine = Errand.start(folder, ledger)) {
            assertThat(lines.list).as("a start works for no trace").isEmpty();
            long before = ledger.head().size();
            Trace.begin(TRACE, told::add);
            Errand.file(engine, "PT1H");
            Trace.end();
            List<Leaf> made = ledger.leaves(before, ledger.head().size());
            assertThat(told).isNotEmpty();
            assertThat(lines.list)
                    .hasSameSizeAs(told)
                    .allSatisfy(line -> assertThat(line.getMDCPropertyMap()).containsEntry(Trace.KEY, TRACE));
            for (int i = 0; i < told.size(); i++) {
                assertThat(lines.list.get(i).getFormattedMessage())
                        .isEqualTo("Leaf " + told.get(i).index() + " is record "
                                + RecordId.text(told.get(i).id()));
            }
            assertThat(made)
                    .extracting(leaf -> new String(leaf.publicPart()) + new String(privateBytes(ledger, leaf)))
                    .noneMatch(record -> record.contains(TRACE));
        }
    }

    private static byte[] privateBytes(Ledger ledger, Leaf leaf) {
        return leaf.privatePart().length == 0 ? new byte[0] : ledger.cipher().open(leaf.id(), leaf.privatePart());
    }

    /** The receiving node responds on its own thread, as it would over the network. */
    @Test
    void theLeaderWorksForTheTraceOfWhoeverAskedTheStandby() {
        List<Optional<String>> seen = new ArrayList<>();
        Act.Claim claim = new Act.Claim(new Actor("p-1", "amr", Set.of(), Set.of()), "t-1");
        Trace.begin(TRACE, leaf -> {});
        byte[] question = Wire.write(new Wire.Errand(UUID.randomUUID(), claim), 1);
        Trace.end();
        byte[] untraced = Wire.write(new Wire.Errand(UUID.randomUUID(), claim), 1);
        for (byte[] asked : List.of(question, untraced)) {
            CompletableFuture.runAsync(() -> Trace.of(Wire.errand(asked).trace(), () -> seen.add(Trace.current())))
                    .join();
        }
        assertThat(seen).containsExactly(Optional.of(TRACE), Optional.empty());
    }
}
