package org.chancery.features.monitors.engine;

import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.features.accounts.engine.BookRepository;
import org.chancery.features.accounts.engine.TransferRepository;
import org.chancery.features.alerts.AlertService.Breach;
import org.chancery.features.alerts.AlertWriter;
import org.chancery.features.monitors.MonitorService.Evidence;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the deployed monitors on the leader. A batch's alerts commit together with its removal from the queue, so a
 * failover neither loses nor repeats a transfer. Cases open in records of their own, so a suspended service delays only
 * them.
 */
final class MonitorRunner implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MonitorRunner.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    /** The thread keeps polling for this long after the last leader task. */
    private static final Duration LEASE = Duration.ofSeconds(30);

    private static final int MAX_TRANSFERS = 500;
    private static final int MAX_MATCHES = 100;
    private static final int SALT_BYTES = 16;

    private final ModuleContext context;
    private final ActiveMonitorCache monitors;
    private final ScheduledExecutorService thread = DaemonThreads.scheduler("monitors");
    private final AtomicBoolean polling = new AtomicBoolean();
    private volatile long leaseEnd;

    /** The last alert whose case was tried. Those that failed are tried again after the next leader task. */
    private volatile String lastCaseRequest = "";

    /** The first transfers of a row of the queue, and what they matched. */
    private record Portion(MonitorRepository.Queued row, int count, List<MonitorEvaluator.Match> matches) {}

    MonitorRunner(ModuleContext context, ActiveMonitorCache monitors) {
        this.context = context;
        this.monitors = monitors;
    }

    /** The leader task. It runs too seldom for prompt alerts, so outside a sandbox it only keeps a thread polling. */
    void onLeaderTask() {
        lastCaseRequest = "";
        leaseEnd = System.nanoTime() + LEASE.toNanos();
        if (context.isSandbox()) {
            drain();
        } else if (polling.compareAndSet(false, true)) {
            thread.execute(this::poll);
        }
    }

    private void poll() {
        try {
            drain();
            if (System.nanoTime() - leaseEnd < 0 && !thread.isShutdown()) {
                thread.schedule(this::poll, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                return;
            }
        } catch (EngineException | RejectedExecutionException e) {
            LOG.info("Monitors will resume on the leader: {}", e.toString());
        } catch (RuntimeException e) {
            LOG.error("Monitors failed and will be retried", e);
        }
        polling.set(false);
    }

    private void drain() {
        boolean more = true;
        while (more && !thread.isShutdown()) {
            more = evaluateQueue() | evaluatePages() | openCase();
        }
    }

    private boolean evaluateQueue() {
        List<Portion> portions = context.transactions().run(this::evaluateQueued);
        if (!portions.isEmpty()) {
            write((repository, batch) -> portions.stream()
                    .filter(portion -> repository.dequeue(portion.row(), portion.count()))
                    .forEach(portion -> report(repository, batch, portion.matches())));
        }
        return !portions.isEmpty();
    }

    private List<Portion> evaluateQueued(Connection connection) {
        MonitorRepository repository = new MonitorRepository(connection);
        Map<String, List<MonitorEvaluator>> byBook = new HashMap<>();
        List<Portion> portions = new ArrayList<>();
        int transfers = 0;
        int matched = 0;
        for (MonitorRepository.Queued row : repository.findQueued()) {
            if (transfers >= MAX_TRANSFERS || matched >= MAX_MATCHES) {
                break;
            }
            List<MonitorEvaluator> evaluators = byBook.computeIfAbsent(
                    row.book(),
                    book -> repository.findAll().stream()
                            .map(deployed -> monitors.get(connection, deployed))
                            .filter(monitor -> monitor.followedBook().equals(book))
                            .map(monitor -> new MonitorEvaluator(context, connection, monitor))
                            .toList());
            Optional<TransferRepository> journal = new BookRepository(connection)
                    .find(row.book())
                    .map(found -> new TransferRepository(connection, found.book()));
            List<MonitorEvaluator.Match> matches = new ArrayList<>();
            int count = 0;
            while (count < row.transfers().size() && matched + matches.size() < MAX_MATCHES) {
                String id = row.transfers().get(count++);
                // On a shared ledger, any organisation can queue a transfer that does not exist.
                journal.flatMap(found -> found.find(id))
                        .ifPresent(transfer ->
                                evaluators.forEach(evaluator -> matches.addAll(evaluator.evaluate(transfer))));
            }
            portions.add(new Portion(row, count, matches));
            transfers += count;
            matched += matches.size();
        }
        return portions;
    }

    private boolean evaluatePages() {
        Map<MonitorRepository.Deployed, MonitorEvaluator.Page> pages =
                context.transactions().run(this::evaluateNextPages);
        pages.forEach(this::reportPage);
        return !pages.isEmpty();
    }

    /** Splits a page over several records, which have a size limit. Only the last moves the cursor; repeats are skipped. */
    private void reportPage(MonitorRepository.Deployed deployed, MonitorEvaluator.Page page) {
        List<MonitorEvaluator.Match> remaining = page.matches();
        do {
            List<MonitorEvaluator.Match> chunk = remaining.subList(0, Math.min(remaining.size(), MAX_MATCHES));
            remaining = remaining.subList(chunk.size(), remaining.size());
            String cursor = remaining.isEmpty() ? page.cursor() : deployed.cursor();
            write((repository, batch) -> {
                if (repository.moveCursor(deployed, cursor)) {
                    report(repository, batch, chunk);
                }
            });
        } while (!remaining.isEmpty());
    }

    /** Returns a page for each monitor that has not finished its pass. Writes nothing. */
    Map<MonitorRepository.Deployed, MonitorEvaluator.Page> evaluateNextPages(Connection connection) {
        Map<MonitorRepository.Deployed, MonitorEvaluator.Page> pages = new LinkedHashMap<>();
        for (MonitorRepository.Deployed deployed : new MonitorRepository(connection).findAll()) {
            MonitorEvaluator.Page page = new MonitorEvaluator(context, connection, monitors.get(connection, deployed))
                    .evaluateNext(deployed.cursor());
            if (!page.cursor().equals(deployed.cursor())) {
                pages.put(deployed, page);
            }
        }
        return pages;
    }

    private void report(MonitorRepository repository, AlertWriter.Batch batch, List<MonitorEvaluator.Match> matches) {
        for (MonitorEvaluator.Match match : matches) {
            String json = JsonCodec.write(toEvidence(
                    match,
                    EngineTransaction.of(repository.connection())
                            .findVersions(match.monitor().process())
                            .getFirst()));
            batch.report(match.monitor().audience(), toBreach(match, json)).ifPresent(alert -> {
                repository.insertEvidence(alert, json);
                if (match.row().opensCase()) {
                    repository.requestCase(alert);
                    lastCaseRequest = "";
                }
            });
        }
    }

    private static Evidence toEvidence(MonitorEvaluator.Match match, EngineTransaction.ProcessVersion version) {
        Monitor monitor = match.monitor();
        return new Evidence(
                monitor.name(),
                version.definitionId(),
                version.number(),
                monitor.decision().table().id(),
                monitor.decision().model(),
                match.row().id(),
                match.row().rule(),
                monitor.watch().book(),
                match.candidate().subject(),
                match.row() == MonitorDecision.FAILED ? "" : monitor.service(),
                match.values(),
                match.transfers(),
                Base64.getEncoder().encodeToString(AesGcm.randomBytes(SALT_BYTES)));
    }

    /** Without transfers, the member is the entry's version. A dismissed alert then returns only with the next one. */
    private static Breach toBreach(MonitorEvaluator.Match match, String evidence) {
        return new Breach(
                match.row().rule(),
                match.alertSubject(),
                match.transfers().isEmpty() ? List.of("@" + match.candidate().version()) : match.transfers(),
                match.row().priority(),
                0,
                0,
                ModelFiles.hash(evidence),
                match.monitor().service(),
                match.values().getOrDefault(Monitor.SUBJECT, ""));
    }

    private boolean openCase() {
        Optional<String> next = context.transactions()
                .run(connection -> new MonitorRepository(connection).findCaseRequest(lastCaseRequest));
        next.ifPresent(alert -> {
            lastCaseRequest = alert;
            try {
                write((repository, batch) -> {
                    repository.deleteCaseRequest(alert);
                    batch.openCase(alert);
                });
            } catch (NotPermitted | NotFound | InvalidInput | EngineException.Failed refusal) {
                LOG.warn("The case of alert {} will be retried: {}", alert, refusal.toString());
            }
        });
        return next.isPresent();
    }

    private void write(BiConsumer<MonitorRepository, AlertWriter.Batch> block) {
        MonitorsModule.local(context, AlertWriter.class)
                .write((connection, batch) -> block.accept(new MonitorRepository(connection), batch));
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
