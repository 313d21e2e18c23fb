package org.chancery.features.registers.engine;

import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.api.value.CanonicalJson;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.disclosure.DataRequest;
import org.chancery.engine.spi.disclosure.DataRequest.Channel;
import org.chancery.engine.spi.disclosure.DisclosureGate;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.RegisterField;
import org.chancery.features.registers.RegisterLoadService;
import org.chancery.features.registers.engine.LoadRepository.StoredRow;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stages loads, and writes the approved ones on a thread of the leader, one record for each batch. */
final class DefaultRegisterLoadService implements RegisterLoadService, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DefaultRegisterLoadService.class);

    private static final Duration MAX_AGE = Duration.ofDays(30);
    private static final int MAX_UNFINISHED = 10;
    private static final int MAX_FILE_NAME = 200;

    /** These keep a batch's record within the ledger's limits. */
    private static final int MAX_PUBLIC_BYTES = 60_000;

    private static final int MAX_STORED_LENGTH = 1_000_000;

    private final ModuleContext context;
    private Optional<Thread> writer = Optional.empty();
    private volatile boolean closed;

    DefaultRegisterLoadService(ModuleContext context) {
        this.context = context;
    }

    @Override
    public Report check(Actor actor, String register, boolean update, List<Row> rows) {
        return context.transactions().run(connection -> {
            RegisterDeclaration declaration = requireCustodian(connection, actor, register);
            return sum(plan(connection, declaration, update, withStandardKeys(declaration, rows)));
        });
    }

    /** Gives each key the form in which an application would store it. */
    private List<Row> withStandardKeys(RegisterDeclaration register, List<Row> rows) {
        return register.field(register.key())
                .flatMap(FormField::check)
                .map(context.config().checks()::get)
                .map(check -> rows.stream()
                        .map(row -> {
                            Map<String, String> cells = new HashMap<>(row.cells());
                            cells.computeIfPresent(register.key(), (field, key) -> check.normalize(key));
                            return new Row(row.line(), cells);
                        })
                        .toList())
                .orElse(rows);
    }

    private List<RowPlanner.Plan> plan(
            Connection connection, RegisterDeclaration register, boolean update, List<Row> rows) {
        if (rows.size() > MAX_BATCH_ROWS || rows.stream().mapToLong(Row::size).sum() > MAX_BATCH_BYTES) {
            throw rejection("load.too-many", MAX_BATCH_ROWS);
        }
        return rows.stream()
                .map(planner(connection, register, update, "")::plan)
                .toList();
    }

    private static Report sum(List<RowPlanner.Plan> plans) {
        return plans.stream().map(RowPlanner.Plan::report).reduce(Report.EMPTY, Report::plus);
    }

    /** @param load empty for a dry run */
    private RowPlanner planner(Connection connection, RegisterDeclaration register, boolean update, String load) {
        EntryRepository entries = new EntryRepository(connection, register.name());
        return new RowPlanner(
                new EntryFactory(register, context.config(), load),
                entries,
                keys(connection, register),
                update,
                load.isEmpty() && entries.isEmpty(),
                entries.hasHolds());
    }

    private EntryKeys keys(Connection connection, RegisterDeclaration register) {
        return new EntryKeys(register, context.keys(), new EntryRepository(connection, register.name()));
    }

    @Override
    public String create(Actor actor, String register, String fileName, boolean update) {
        return context.transactions().executeWithId(actor, (connection, id) -> {
            requireCustodian(connection, actor, register);
            LoadRepository loads = new LoadRepository(connection);
            if (loads.findUnfinished().stream()
                            .filter(load -> load.register().equals(register))
                            .count()
                    >= MAX_UNFINISHED) {
                throw rejection("load.too-many-open", MAX_UNFINISHED);
            }
            String name = fileName.substring(0, Math.min(fileName.length(), MAX_FILE_NAME))
                    .replaceAll("\\p{C}", "");
            loads.insert(
                    id,
                    register,
                    name,
                    update,
                    actor.personId(),
                    context.clock().instant());
        });
    }

    @Override
    public void stage(Actor actor, String id, List<Row> entered) {
        change(actor, id, (loads, load) -> {
            requireOwnDraft(actor, load);
            RegisterDeclaration register = requireCustodian(loads.connection(), actor, load.register());
            List<Row> rows = withStandardKeys(register, entered);
            List<RowPlanner.Plan> plans = plan(loads.connection(), register, load.update(), rows);
            Report expected = load.expected().plus(sum(plans));
            if (expected.invalid() > 0) {
                throw new EngineException.NotPermitted(
                        "load.invalid",
                        Map.of("line", expected.problems().getFirst().line()));
            }
            if (expected.rows() > MAX_ROWS) {
                throw rejection("load.too-many", MAX_ROWS);
            }
            if (!rows.isEmpty()) {
                List<Row> encrypted = keys(loads.connection(), register).encrypt(rows);
                List<StoredRow> stored = IntStream.range(0, rows.size())
                        .mapToObj(i -> new StoredRow(
                                rows.get(i).line(),
                                encrypted.get(i).cells(),
                                plans.get(i).baseVersion()))
                        .toList();
                loads.append(load, stored, expected);
            }
        });
    }

    @Override
    public void propose(Actor actor, String id) {
        change(actor, id, (loads, load) -> {
            requireOwnDraft(actor, load);
            if (load.batches() == 0) {
                throw new EngineException.NotPermitted("load.empty", Map.of());
            }
            loads.setState(id, State.PROPOSED);
            record(
                    loads,
                    event("load-proposed", load)
                            .with("register", load.register())
                            .with("rows", load.expected().rows())
                            .with("by", loads.pseudonym(id, actor.personId())));
        });
    }

    @Override
    public void approve(Actor actor, String id) {
        change(actor, id, (loads, load) -> {
            requireState(load.state() == State.PROPOSED);
            if (load.proposer().equals(actor.personId())) {
                throw new EngineException.NotPermitted("load.same-person", Map.of());
            }
            loads.setState(id, State.WRITING);
            loads.setApprover(id, actor.personId());
            record(loads, event("load-approved", load).with("by", loads.pseudonym(id, actor.personId())));
            writeBatch(loads, load);
        });
    }

    @Override
    public void cancel(Actor actor, String id) {
        change(actor, id, (loads, load) -> {
            requireState(load.state() != State.DONE && load.state() != State.CANCELLED);
            end(loads, load, State.CANCELLED);
        });
    }

    @Override
    public Load get(Actor actor, String id) {
        return context.transactions()
                .run(connection -> requireVisible(connection, actor, id, new LoadRepository(connection).find(id)));
    }

    @Override
    public List<Load> list(Actor actor, String register) {
        return context.transactions().run(connection -> {
            requireCustodian(connection, actor, register);
            return new LoadRepository(connection).findByRegister(register);
        });
    }

    @Override
    public List<StagedRow> staged(Actor actor, String id, int batch) {
        String register = get(actor, id).register();
        return context.shard()
                .disclosures()
                .disclose(session -> context.transactions().run(connection -> {
                    var declared = requireCustodian(connection, actor, register);
                    EntryKeys keys = keys(connection, declared);
                    var requests = new EntryRequests(declared, DataRequest.Reader.of(actor), Channel.LOAD);
                    return new LoadRepository(connection)
                            .findBatch(id, batch).stream()
                                    .map(stored -> keys.decrypt(stored.row())
                                            .filter(plain -> session.request(keys.toRequest(plain, requests))
                                                    .isEmpty())
                                            .map(plain -> new StagedRow(
                                                    plain.line(),
                                                    plain.cells(),
                                                    keys.findVersion(plain, stored.baseVersion())
                                                            .map(entry -> readReplaced(
                                                                    entry, plain, declared, actor, session))
                                                            .orElse(Map.of())))
                                            .orElseGet(() -> new StagedRow(stored.line(), Map.of(), Map.of())))
                                    .toList();
                }));
    }

    /** Returns the entry's values that differ from the row's, as far as the user may look them up in the register. */
    private static Map<String, Optional<String>> readReplaced(
            EntryVersion entry, Row row, RegisterDeclaration register, Actor actor, DisclosureGate.Session session) {
        Map<String, Optional<String>> replaced = new TreeMap<>();
        row.cells().forEach((column, text) -> {
            String old = entry.read(column).map(RegisterField::toText).orElse("");
            if (register.field(column).isPresent() && !old.equals(text)) {
                replaced.put(column, Optional.of(old));
            }
        });
        var requests = new EntryRequests(register, DataRequest.Reader.of(actor), Channel.REGISTER);
        session.request(requests.of(entry, replaced.keySet()).withItem(entry.key()))
                .keySet()
                .forEach(refused -> replaced.put(refused, Optional.empty()));
        return replaced;
    }

    /** Cancels expired loads, and starts writing the approved ones. A background task of the leader. */
    synchronized void resume() {
        List<Load> unfinished = context.transactions()
                .run(connection -> new LoadRepository(connection)
                        .findUnfinished().stream()
                                .filter(load -> new DeclarationRepository(connection)
                                        .find(load.register()).stream()
                                                .allMatch(register -> context.ledger()
                                                        .memberScope()
                                                        .ownsDepartment(register.declaration()
                                                                .custodian())))
                                .toList());
        Instant oldest = context.clock().instant().minus(MAX_AGE);
        unfinished.stream()
                .filter(load ->
                        load.state() != State.WRITING && load.createdAt().isBefore(oldest))
                .forEach(load -> changeIfStill(load, (loads, expired) -> end(loads, expired, State.CANCELLED)));
        List<Load> approved = unfinished.stream()
                .filter(load -> load.state() == State.WRITING)
                .toList();
        if (!closed && !approved.isEmpty() && writer.filter(Thread::isAlive).isEmpty()) {
            writer = Optional.of(DaemonThreads.named("register-load").start(() -> approved.forEach(this::writeAll)));
        }
    }

    private void writeAll(Load load) {
        try {
            boolean more = true;
            while (more && !closed) {
                more = changeIfStill(load, this::writeBatch);
            }
        } catch (EngineException e) {
            LOG.info("The load {} will be resumed: {}", load.id(), e.toString());
        }
    }

    private void writeBatch(LoadRepository loads, Load load) {
        new EntryRepository(loads.connection(), load.register()).lockAll();
        Optional<DeclarationRepository.Declared> register =
                new DeclarationRepository(loads.connection()).find(load.register());
        if (register.isEmpty()) {
            end(loads, load, State.CANCELLED);
            return;
        }
        RowPlanner planner = planner(loads.connection(), register.get().declaration(), load.update(), load.id());
        int number = loads.findFirstBatch(load.id()).orElseThrow();
        List<StoredRow> rows = loads.findBatch(load.id(), number);
        List<Map<String, Object>> published = new ArrayList<>();
        List<String> changed = new ArrayList<>();
        Report written = load.written();
        int publicBytes = 0;
        int storedLength = 0;
        int done = 0;
        for (; done < rows.size(); done++) {
            RowPlanner.Plan plan = planner.planStaged(rows.get(done));
            if (plan.next().isPresent()) {
                EntryVersion entry = plan.next().get();
                Map<String, Object> item = entry.toPublic();
                publicBytes += CanonicalJson.write(item).length + 1;
                storedLength +=
                        entry.documentText().length() + entry.ciphertexts().length();
                if (publicBytes > MAX_PUBLIC_BYTES || storedLength > MAX_STORED_LENGTH) {
                    break;
                }
                planner.entries().insert(register.get().declaration(), plan.latest(), entry);
                published.add(item);
                changed.add(entry.key());
            }
            written = written.plus(plan.report());
        }
        new ChangeRepository(loads.connection(), load.register()).append(EntryRepository.LOAD_STRIPE, changed);
        loads.setWritten(load.id(), written);
        loads.deleteBatch(load.id(), number);
        BusinessTransition loaded =
                event("entries-loaded", load).with("register", load.register()).with("entries", published);
        record(loads, register.get().declaration().open() ? loaded.publish() : loaded);
        if (done < rows.size()) {
            loads.insertBatch(load.id(), number, rows.subList(done, rows.size()));
        } else if (number == load.batches() - 1) {
            end(loads, load, State.DONE);
        }
    }

    private void end(LoadRepository loads, Load load, State state) {
        loads.deleteBatches(load.id());
        loads.setState(load.id(), state);
        record(loads, event("load-ended", load).with("state", state.name()));
    }

    private void change(Actor actor, String id, BiConsumer<LoadRepository, Load> change) {
        context.transactions().executeWithRetry(actor, connection -> {
            LoadRepository loads = new LoadRepository(connection);
            change.accept(loads, requireVisible(connection, actor, id, loads.lock(id)));
        });
    }

    /** Changes a load in the node's own name; false if its state is no longer the given one. */
    private boolean changeIfStill(Load seen, BiConsumer<LoadRepository, Load> change) {
        return context.transactions().runWithRetry(connection -> {
            LoadRepository loads = new LoadRepository(connection);
            Optional<Load> load = loads.lock(seen.id()).filter(current -> current.state() == seen.state());
            load.ifPresent(current -> change.accept(loads, current));
            return load.isPresent();
        });
    }

    private static Load requireVisible(Connection connection, Actor actor, String id, Optional<Load> load) {
        return load.filter(
                        found -> findKeptBy(connection, actor, found.register()).isPresent())
                .orElseThrow(() -> new EngineException.NotFound("load", id));
    }

    private static RegisterDeclaration requireCustodian(Connection connection, Actor actor, String register) {
        return findKeptBy(connection, actor, register)
                .orElseThrow(() -> new EngineException.NotFound("register", register));
    }

    private static Optional<RegisterDeclaration> findKeptBy(Connection connection, Actor custodian, String register) {
        return new DeclarationRepository(connection)
                .find(register)
                .filter(declared -> declared.isCustodian(custodian))
                .map(DeclarationRepository.Declared::declaration);
    }

    private static void requireOwnDraft(Actor actor, Load load) {
        requireState(load.state() == State.STAGING && load.proposer().equals(actor.personId()));
    }

    private static void requireState(boolean allowed) {
        if (!allowed) {
            throw new EngineException.NotPermitted("load.state", Map.of());
        }
    }

    private static EngineException rejection(String code, int max) {
        return new EngineException.NotPermitted(code, Map.of("max", max));
    }

    private BusinessTransition event(String type, Load load) {
        return new BusinessTransition(type, context.clock().instant()).with("load", load.id());
    }

    private static void record(LoadRepository loads, BusinessTransition event) {
        CaseEventRecorder.annotate(loads.connection(), event);
    }

    /** Stops after the current batch. The thread is not interrupted, because that would close H2's file. */
    @Override
    public void close() {
        closed = true;
    }
}
