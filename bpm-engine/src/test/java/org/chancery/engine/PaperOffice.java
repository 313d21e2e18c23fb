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
import org.chancery.engine.Papers.Type;
import org.chancery.engine.casework.LicenceParts;
import org.chancery.ledger.Judge;

/** A gated node with low document limits and a virus scanner. */
final class PaperOffice implements AutoCloseable {

    static final int LARGEST = 1_200_000;
    static final Allowance ALLOWANCE = new Allowance(2 * LARGEST + 100, 60, Papers.MOST_COMMENTS + 5);

    /** A model that declares no document access, as in the previous release. The registrar's form shows all fields. */
    static final ServiceBundle SERVICE = changed(
            LicenceParts.withPersons(),
            "register.form",
            form -> form.replaceFirst("\\[", "[{\"type\":\"textarea\",\"key\":\"plans\",\"readonly\":true},"));

    final LicenceNode node;
    private final ThreadLocal<Duration> ahead = ThreadLocal.withInitial(() -> Duration.ZERO);
    private Engine engine;

    PaperOffice(Path folder) {
        node = new LicenceNode(folder);
        start();
    }

    static ServiceBundle changed(ServiceBundle service, String file, UnaryOperator<String> change) {
        Map<String, byte[]> files = new HashMap<>(service.resources());
        String text = change.apply(new String(files.get(file), StandardCharsets.UTF_8));
        files.put(file, text.getBytes(StandardCharsets.UTF_8));
        return new ServiceBundle(service.name(), files, service.works());
    }

    private void start() {
        DocumentRules rules =
                new DocumentRules(LARGEST, 3, Set.of(Type.PDF, Type.OFD), Optional.of(PaperOffice::scan), ALLOWANCE);
        EngineConfig config =
                new EngineConfig("engine-1", node.where(), new Time(), List.of(SERVICE), LicenceParts.checks(), true);
        engine = EngineNode.start(config.taking(rules), node.ledger, node.keys);
    }

    private static Optional<String> scan(byte[] content) throws IOException {
        String text = new String(content, StandardCharsets.ISO_8859_1);
        if (text.contains("hangs")) {
            throw new IOException("no answer");
        }
        return text.contains("worm") ? Optional.of("Test.Worm") : Optional.empty();
    }

    Engine engine() {
        return engine;
    }

    void restartWithoutDatabase() throws IOException, SQLException {
        engine.close();
        node.loseDatabase();
        start();
    }

    /** Runs a read-only query with the clock advanced for the current thread only. */
    void after(Duration time, Runnable question) {
        ahead.set(time);
        try {
            question.run();
        } finally {
            ahead.remove();
        }
    }

    /** Asserts that the database matches the ledger and that the conformance checker has no findings. */
    @Override
    public void close() {
        try (Engine closing = engine) {
            LicenceNode.agrees(closing);
            Judge judge = closing.judge();
            for (long leaf = 0; leaf < node.ledger.head().size(); leaf++) {
                assertThat(judge.judge(leaf, node.ledger.leaf(leaf).publicPart()))
                        .isEmpty();
            }
        }
    }

    /** Returns incompressible content with a PDF header. */
    static byte[] pdf(String text, int size) {
        byte[] content = new byte[size];
        new Random(size).nextBytes(content);
        ByteBuffer.wrap(content).put(("%PDF-1.7 " + text).getBytes(StandardCharsets.UTF_8));
        return content;
    }

    private final class Time extends Clock {

        @Override
        public Instant instant() {
            return Instant.now().plus(ahead.get());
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
