package org.chancery.features.registers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.engine.LicenceNodeFixture;
import org.chancery.engine.PermitFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.bundle.FieldValidator;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.spi.sql.Jdbc;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/** A node without Raft that runs the {@link ParcelPack}. */
public final class RegisterFixture implements AutoCloseable {

    public static final String PARCELS = "parcels";
    public static final Actor REGISTRAR = new Actor("p-registrar", "land", Set.of(Role.CLERK), Set.of("land"));
    public static final Actor COLLEAGUE = new Actor("p-colleague", "land", Set.of(Role.CLERK), Set.of("land"));
    public static final Actor OTHER_CLERK = new Actor("p-tax", "tax", Set.of(Role.CLERK), Set.of("tax"));
    public static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Role.AUDITOR), Set.of());
    public static final Actor ANALYST = new Actor("p-analyst", "amr", Set.of(Role.ANALYST), Set.of());

    static final Map<String, FieldValidator> CHECKS = Map.of("upper-case", new FieldValidator() {
        @Override
        public String normalize(String entered) {
            return entered.strip().toUpperCase(Locale.ROOT);
        }

        @Override
        public Optional<String> validate(String value) {
            return Optional.empty();
        }
    });

    public final InMemoryLedger ledger = new InMemoryLedger();
    public final InMemorySubjectKeyStore keys = new InMemorySubjectKeyStore();
    public EngineNode engine;

    private final Path directory;
    private final ModelFiles pack;
    private final UnaryOperator<EngineConfig> settings;

    /** A case that was started. */
    public record Filed(EngineNode engine, Actor applicant, String number) {

        /** Returns a field as the applicant sees it; empty if it has no value. */
        public String field(String key) {
            return engine.cases().view(applicant, number).fields().stream()
                    .filter(field -> field.name().equals(key))
                    .findFirst()
                    .flatMap(CaseService.Field::value)
                    .orElse("");
        }

        /** Returns the code of the BPMN error that it has caught; empty if there was none. */
        public String error() {
            return field("error");
        }

        public void completeTask() {
            engine.tasks()
                    .complete(
                            REGISTRAR,
                            engine.tasks().inbox(REGISTRAR, number).getFirst().id(),
                            Map.of());
        }
    }

    public RegisterFixture(Path directory, String visibility) {
        this(directory, ParcelPack.files(visibility));
    }

    RegisterFixture(Path directory, ModelFiles pack) {
        this(directory, pack, UnaryOperator.identity());
    }

    private RegisterFixture(Path directory, ModelFiles pack, UnaryOperator<EngineConfig> settings) {
        this.settings = settings;
        this.directory = directory;
        this.pack = pack;
        engine = start("first");
    }

    /** Runs {@link ParcelPack#withNotices}, and archives a case as soon as it has ended. */
    public static RegisterFixture withNotices(Path directory) {
        RegisterFixture node = new RegisterFixture(
                directory, ParcelPack.withNotices(), config -> config.withArchiveDelay(Duration.ZERO));
        node.engine.integrity().check(Duration.ofMinutes(1)); // archiving needs the ledger state
        return node;
    }

    static EngineConfig config(String node, Path directory, ModelFiles pack) {
        ServiceBundle bundle = new ServiceBundle(pack.manifest().orElseThrow().process(), pack.resources(), Map.of());
        return new EngineConfig(node, DatabaseFixture.in(directory), Clock.systemUTC(), List.of(bundle), CHECKS, false)
                .withDataDirectory(directory);
    }

    private EngineNode start(String name) {
        return (EngineNode)
                EngineNode.start(settings.apply(config("engine-1", directory.resolve(name), pack)), ledger, keys);
    }

    /** Restarts the node with an empty database and no state map. */
    public void loseDisk() {
        engine.close();
        engine = start(UUID.randomUUID().toString());
    }

    public RegisterService registers() {
        return engine.service(RegisterService.class);
    }

    public RegisterLoadService loads() {
        return engine.service(RegisterLoadService.class);
    }

    /** @param more alternating keys and values of further fields */
    public Filed file(String process, String parcel, Object... more) {
        Map<String, Object> form = new HashMap<>(Map.of("parcel", parcel));
        for (int i = 0; i < more.length; i += 2) {
            form.put((String) more[i], more[i + 1]);
        }
        Actor applicant = PermitFixture.newApplicant();
        return new Filed(
                engine,
                applicant,
                engine.cases().start(applicant, process, form, UUID.randomUUID().toString()));
    }

    public RegisterService.Entry latest(String parcel) {
        return registers()
                .history(REGISTRAR, PARCELS, parcel, Integer.MAX_VALUE)
                .getFirst();
    }

    public CsvLoader.Outcome propose(boolean update, byte[] csv) {
        try {
            return new CsvLoader(engine, REGISTRAR, PARCELS, update, rows -> {})
                    .propose("parcels.csv", () -> new ByteArrayInputStream(csv));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Proposes and approves a file, and waits until it is written. */
    public RegisterLoadService.Load load(boolean update, String csv) {
        CsvLoader.Outcome outcome = propose(update, csv.getBytes(StandardCharsets.UTF_8));
        assertThat(outcome.report().problems()).isEmpty();
        loads().approve(COLLEAGUE, outcome.load().orElseThrow());
        return awaitDone(outcome.load().orElseThrow());
    }

    public RegisterLoadService.Load awaitDone(String load) {
        engine.runBackgroundTasks();
        return Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .until(() -> loads().get(REGISTRAR, load), found -> found.state() == RegisterLoadService.State.DONE);
    }

    /** Returns the first column of a query's rows. */
    public List<String> query(String sql) {
        return new CommandTransactionRunner(
                        (ProcessEngineConfigurationImpl) engine.processEngine().getProcessEngineConfiguration())
                .run(connection -> Jdbc.strings(connection, sql));
    }

    /** Returns the records as a third party sees them. */
    public List<String> records() {
        return LongStream.range(0, ledger.head().size())
                .mapToObj(leaf -> new String(ledger.record(leaf), StandardCharsets.UTF_8))
                .toList();
    }

    public Optional<byte[]> findModel(String hash) {
        return engine.models().findByHash(hash);
    }

    /** Asserts that the database matches the ledger (I3), and that a witness accepts every record (I5). */
    @Override
    public void close() {
        try (EngineNode closing = engine) {
            closing.runBackgroundTasks();
            LicenceNodeFixture.assertMatchesLedger(closing);
            ConformanceChecker witness = closing.newConformanceChecker();
            for (long leaf = 0; leaf < ledger.head().size(); leaf++) {
                assertThat(witness.check(leaf, ledger.record(leaf))).isEmpty();
            }
        }
    }
}
