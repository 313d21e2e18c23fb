package org.chancery.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.chancery.audit.attestation.ConformanceStatementFactory;
import org.chancery.audit.conformance.CertificationStatus;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.ledger.CheckerFailure;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.WitnessService;
import org.chancery.ledger.WitnessStatus;

/** Witnesses whose signatures and statements are set by the test. */
final class FakeWitnesses implements WitnessService, ConformanceService {

    static final Instant AT = Instant.parse("2026-03-02T02:00:00Z");
    static final String ERROR = "It cannot be reached";

    private final List<WitnessStatus> status = new ArrayList<>();
    private final List<ConformanceStatement> statements = new ArrayList<>();

    /**
     * Adds a witness.
     *
     * @param size the number of entries it has cosigned and checked; 0 if it has signed nothing
     */
    FakeWitnesses with(
            String name, long size, Optional<CheckerFailure> silence, Stream<List<ConformanceFinding>> findings) {
        TreeHead head = new TreeHead(size, new Hash(new byte[Hash.LENGTH]));
        Optional<Instant> at = size == 0 ? Optional.empty() : Optional.of(AT);
        status.add(new WitnessStatus(name, name + "+key", head, at, 0, Optional.of(ERROR), silence));
        if (size > 0) {
            statements.add(ConformanceStatementFactory.create(
                    name + "/lawfulness",
                    name + "/lawfulness+key",
                    head,
                    AT,
                    findings.flatMap(List::stream).toList(),
                    name));
        }
        return this;
    }

    @Override
    public List<WitnessStatus> status() {
        return status;
    }

    @Override
    public List<ConformanceStatement> conformanceStatements() {
        return statements;
    }

    @Override
    public Optional<Checkpoint> awaitCosigned(long size, Duration timeout) {
        return Optional.empty();
    }

    @Override
    public void startChecking(Supplier<ConformanceChecker> checkers) {
        throw new UnsupportedOperationException("what they say is said");
    }

    @Override
    public CertificationStatus certificationStatus(String caseName, long lastLeaf) {
        return CertificationStatus.noPolicy();
    }

    @Override
    public Optional<String> certificates(String caseName, long lastLeaf) {
        return Optional.empty();
    }
}
