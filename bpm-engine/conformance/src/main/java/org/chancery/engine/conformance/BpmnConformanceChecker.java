package org.chancery.engine.conformance;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.audit.conformance.CaseStatement;
import org.chancery.audit.conformance.CheckerStateStore;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;

/**
 * Adapts {@link LedgerConformance} for witnesses, formatting each entry's findings as text. Other threads may query a
 * case concurrently ({@link #result}). With a state store, it holds a few thousand cases in memory and persists the
 * rest.
 */
public final class BpmnConformanceChecker implements ConformanceChecker {

    /** The number of cases held in memory; enough for most entries on a busy day. */
    private static final int DEFAULT_CAPACITY = 5_000;

    /** Maximum number of case statements returned per call. */
    private static final int BATCH_SIZE = 1_000;

    private final ModelFileSource modelSource;
    private final InstantSource clock;
    private final int capacity;
    private final CheckerFindingFormatter formatter = new CheckerFindingFormatter(Locale.ENGLISH);
    private LedgerConformance conformance;
    private volatile ConformanceChecker additionalCheck = (_, _) -> List.of();

    /** @param modelSource fetches models by hash */
    public BpmnConformanceChecker(ModelFileSource modelSource) {
        this(modelSource, DEFAULT_CAPACITY);
    }

    /** @param capacity the number of cases held in memory if there is a state store */
    BpmnConformanceChecker(ModelFileSource modelSource, int capacity) {
        this(modelSource, () -> Instant.MAX, capacity);
    }

    /**
     * @param modelSource fetches models by hash
     * @param clock the local clock; it affects only the results for running cases, never what is signed
     */
    public BpmnConformanceChecker(ModelFileSource modelSource, InstantSource clock) {
        this(modelSource, clock, DEFAULT_CAPACITY);
    }

    private BpmnConformanceChecker(ModelFileSource modelSource, InstantSource clock, int capacity) {
        this.modelSource = modelSource;
        this.clock = clock;
        this.capacity = capacity;
        conformance = new LedgerConformance(modelSource, clock);
    }

    @Override
    public Optional<String> rulesVersion() {
        return CheckerRulesDigest.digest();
    }

    @Override
    public synchronized void init(CheckerStateStore store) {
        conformance = new LedgerConformance(modelSource, clock, Optional.of(store), capacity);
    }

    @Override
    public synchronized byte[] saveState() {
        return conformance.snapshot();
    }

    @Override
    public synchronized void restoreState(byte[] snapshot) {
        conformance.restore(snapshot);
    }

    /** Adds a check that keeps no state. It runs first, so it may fail or wait without affecting this checker. */
    public void setAdditionalCheck(ConformanceChecker check) {
        additionalCheck = check;
    }

    @Override
    public List<ConformanceFinding> check(long leaf, byte[] record) {
        List<ConformanceFinding> additional = additionalCheck.check(leaf, record);
        synchronized (this) {
            return Stream.concat(
                            conformance.read(leaf, record).stream().flatMap(this::toLedgerFindings),
                            additional.stream())
                    .toList();
        }
    }

    private Stream<ConformanceFinding> toLedgerFindings(CheckerFinding finding) {
        return switch (finding.kind()) {
            case DEVIATION ->
                Stream.of(new ConformanceFinding.Deviation(
                        finding.caseName(), finding.leaf(), finding.element(), formatter.format(finding)));
            case RECORDED -> toRecordedFindings(finding);
            case PROPOSED, PREMISE -> Stream.of();
            case NOT_JUDGED, OMISSION ->
                Stream.of(new ConformanceFinding.Unchecked(finding.leaf(), formatter.format(finding)));
        };
    }

    private Stream<ConformanceFinding> toRecordedFindings(CheckerFinding finding) {
        return conformance.result(finding.caseName()).stream()
                .flatMap(result -> result.deviations().stream())
                .filter(finding::records)
                .map(deviation -> new ConformanceFinding.Recorded(
                        finding.caseName(),
                        finding.leaf(),
                        deviation.leaf(),
                        deviation.element(),
                        formatter.format(deviation),
                        InterventionChecker.isIntervention(deviation)));
    }

    @Override
    public synchronized List<CaseStatement> pollEndedCases(String origin, TreeHead head) {
        return conformance.pollEnded(BATCH_SIZE).stream()
                .map(result ->
                        new CaseCertificate(origin, head.size(), head.root().base64(), result))
                .map(certificate -> new CaseStatement(
                        certificate.result().caseName(), new String(certificate.statement(), StandardCharsets.UTF_8)))
                .toList();
    }

    /** Returns a case's result so far; empty if no checked entry belongs to it or its stored state is unavailable. */
    public synchronized Optional<CaseConformance> result(String caseName) {
        try {
            return conformance.result(caseName);
        } catch (LedgerException | CheckerStateStore.StateMismatchException e) {
            return Optional.empty(); // the checker detects this itself at the case's next entry
        }
    }

    @Override
    public synchronized boolean canCheckMore() {
        return conformance.hasRecoveredModels();
    }
}
