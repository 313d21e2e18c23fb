package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.document.DocumentPolicy;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.document.DocumentService.Type;
import org.chancery.engine.api.document.UploadQuota;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.node.EngineNode;

/** A gated node with low document limits and a virus scanner. */
public final class DocumentFixture implements AutoCloseable {

    static final int MAX_DOCUMENT_BYTES = 1_200_000;
    static final UploadQuota QUOTA =
            new UploadQuota(2 * MAX_DOCUMENT_BYTES + 100, 60, DocumentService.MAX_COMMENTS + 5);

    /** A model that declares no document access, as in the previous release. The registrar's form shows all fields. */
    static final ServiceBundle SERVICE = withEditedFile(
            LicenceBundles.withPersons(),
            "register.form",
            form -> form.replaceFirst("\\[", "[{\"type\":\"textarea\",\"key\":\"plans\",\"readonly\":true},"));

    final LicenceNodeFixture node;
    private final ThreadLocal<Duration> clockOffset = ThreadLocal.withInitial(() -> Duration.ZERO);
    private Engine engine;

    DocumentFixture(Path directory) {
        node = new LicenceNodeFixture(directory);
        start();
    }

    static ServiceBundle withEditedFile(ServiceBundle service, String file, UnaryOperator<String> change) {
        Map<String, byte[]> files = new HashMap<>(service.resources());
        String text = change.apply(new String(files.get(file), StandardCharsets.UTF_8));
        files.put(file, text.getBytes(StandardCharsets.UTF_8));
        return new ServiceBundle(service.name(), files, service.handlers());
    }

    private void start() {
        DocumentPolicy rules = new DocumentPolicy(
                MAX_DOCUMENT_BYTES,
                3,
                Set.of(Type.PDF, Type.OFD),
                Optional.of(DocumentFixture::scan),
                QUOTA,
                List.of());
        EngineConfig config = new EngineConfig(
                "engine-1", node.databaseConfig(), new OffsetClock(), List.of(SERVICE), LicenceBundles.checks(), true);
        engine = EngineNode.start(config.withDocumentPolicy(rules), node.ledger, node.keys);
    }

    private static Optional<String> scan(byte[] content) throws IOException {
        String text = new String(content, StandardCharsets.ISO_8859_1);
        if (text.contains("hangs")) {
            throw new IOException("no answer");
        }
        return text.contains("worm") ? Optional.of("Test.Worm") : Optional.empty();
    }

    public Engine engine() {
        return engine;
    }

    void restartWithoutDatabase() throws IOException, SQLException {
        engine.close();
        node.loseDatabase();
        start();
    }

    /** Runs a read-only query with the clock advanced for the current thread only. */
    void runWithClockOffset(Duration time, Runnable query) {
        clockOffset.set(time);
        try {
            query.run();
        } finally {
            clockOffset.remove();
        }
    }

    /** Asserts that the database matches the ledger and that the conformance checker has no findings. */
    @Override
    public void close() {
        try (Engine closing = engine) {
            LicenceNodeFixture.assertMatchesLedger(closing);
            ConformanceChecker checker = closing.newConformanceChecker();
            for (long leaf = 0; leaf < node.ledger.head().size(); leaf++) {
                assertThat(checker.check(leaf, node.ledger.record(leaf))).isEmpty();
            }
        }
    }

    /** Returns incompressible content with a PDF header. */
    public static byte[] pdf(String text, int size) {
        byte[] content = new byte[size];
        new Random(size).nextBytes(content);
        ByteBuffer.wrap(content).put(("%PDF-1.7 " + text).getBytes(StandardCharsets.UTF_8));
        return content;
    }

    private final class OffsetClock extends Clock {

        @Override
        public Instant instant() {
            return Instant.now().plus(clockOffset.get());
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return Clock.system(zone);
        }
    }
}
