package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.chancery.audit.attestation.CaseCertificateNote;
import org.chancery.audit.witness.ConformanceAttestor;
import org.chancery.audit.witness.ConformanceWitness;
import org.chancery.audit.witness.StoredCertificates;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.witness.Witness;

/**
 * Has several witnesses check one log: one without interruption, the others with random restarts and a small case
 * cache. All must produce the same findings, statements, certificates and case results.
 */
final class WitnessRestartFixture {

    private static final String ORIGIN = "log.example";

    private final Path directory;
    private final InMemoryLogView log;
    private final ModelFileSource texts;
    private final List<String> cases;
    private final List<TreeHead> heads = new ArrayList<>();

    /** The way a witness is stopped before a restart. */
    enum StopMode {
        CLOSED,
        KILLED,
        /** Closed, then one bit of its saved state is flipped. */
        FLIPPED,
        /** Closed, then its saved state is replaced with an older copy. */
        OLDER
    }

    /**
     * The output of a witness.
     *
     * @param findings the signed findings after each head
     * @param certificates the certificate contents by case, excluding the tree
     * @param cases the full result for each case, including omissions
     */
    record Result(
            List<String> findings, Map<String, Map<String, Object>> certificates, Map<String, CaseConformance> cases) {}

    /** @param cases names of all cases in the log */
    WitnessRestartFixture(
            Path directory, List<byte[]> entries, ModelFileSource texts, List<String> cases, Random random) {
        this.directory = directory;
        this.log = new InMemoryLogView(entries);
        this.texts = texts;
        this.cases = cases;
        TreeSet<Integer> sizes = new TreeSet<>(List.of(entries.size()));
        random.ints(12, 2, entries.size()).forEach(sizes::add);
        sizes.forEach(size -> heads.add(log.head(size)));
    }

    /** Returns how often the log was read from its first entry. */
    int fullReads() {
        return log.fullReads();
    }

    /** Runs a witness that never stops and keeps all cases in memory. */
    Result runWithoutRestarts() throws IOException {
        try (Run run = new Run("one go", Integer.MAX_VALUE)) {
            heads.forEach(run::check);
            return run.result();
        }
    }

    /** Runs a witness that is restarted at random. */
    Result runWithRestarts(String name, StopMode stop, int cachedCases, Random random) throws IOException {
        try (Run run = new Run(name, cachedCases)) {
            for (TreeHead head : heads) {
                run.check(head);
                if (random.nextInt(3) > 0) {
                    run.restart(stop, random);
                }
            }
            return run.result();
        }
    }

    private final class Run implements AutoCloseable {
        private final Path witnessDirectory;
        private final int cachedCases;
        private final List<String> findings = new ArrayList<>();
        private Instant now = Instant.parse("2026-11-24T01:00:00Z");
        private final Map<Path, byte[]> earlier = new HashMap<>();
        private Witness witness;
        private ConformanceAttestor attestor;
        private BpmnConformanceChecker checker;

        Run(String name, int cachedCases) {
            this.witnessDirectory = directory.resolve(name);
            this.cachedCases = cachedCases;
            open();
        }

        private void open() {
            Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
            witness =
                    Witness.open(witnessDirectory, "w.example", List.of(new VerifierKey(ORIGIN, new byte[32])), clock);
            attestor = ConformanceWitness.of(witness)
                    .createAttestor(ORIGIN, () -> checker = new BpmnConformanceChecker(texts, cachedCases));
        }

        void check(TreeHead head) {
            now = now.plusSeconds(40); // so that the state is saved every second time
            attestor.attest(head, log);
            findings.add(attestor.latestStatement().orElseThrow().findingsText());
        }

        void restart(StopMode stop, Random random) throws IOException {
            if (stop != StopMode.KILLED) {
                attestor.close();
            }
            witness.close();
            if (stop == StopMode.FLIPPED) {
                flipBit(random);
            } else if (stop == StopMode.OLDER) {
                restoreOldState();
            }
            open();
        }

        private List<Path> stateFiles() throws IOException {
            try (Stream<Path> all = Files.walk(witnessDirectory)) {
                return all.filter(file -> file.getParent().endsWith("judge") && Files.isRegularFile(file))
                        .sorted()
                        .toList();
            }
        }

        /** Always restores the first saved state, for the whole directory, as from a disk backup. */
        private void restoreOldState() throws IOException {
            boolean first = earlier.isEmpty();
            for (Path file : stateFiles()) {
                if (first) {
                    earlier.put(file, Files.readAllBytes(file));
                } else {
                    Files.delete(file);
                }
            }
            for (Map.Entry<Path, byte[]> file : earlier.entrySet()) {
                Files.write(file.getKey(), file.getValue());
            }
        }

        private void flipBit(Random random) throws IOException {
            List<Path> files = new ArrayList<>();
            for (Path file : stateFiles()) {
                if (Files.size(file) > 0) {
                    files.add(file);
                }
            }
            if (files.isEmpty()) {
                return; // no case has been seen yet
            }
            Path file = files.get(random.nextInt(files.size()));
            byte[] bytes = Files.readAllBytes(file);
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
            Files.write(file, bytes);
        }

        Result result() {
            attestor.attest(heads.getLast(), log); // the witness may have just restarted
            Map<String, Map<String, Object>> certificates = new TreeMap<>();
            try {
                for (String text : StoredCertificates.readAll(witnessDirectory)) {
                    CaseCertificateNote note = CaseCertificateNote.parse(text);
                    certificates.put(note.caseName(), note.facts());
                }
            } catch (MalformedTextException e) {
                throw new AssertionError(e);
            }
            Map<String, CaseConformance> results = new TreeMap<>();
            for (String name : cases) {
                Optional<CaseConformance> one = checker.result(name);
                one.ifPresent(found -> results.put(name, found));
            }
            assertThat(results).hasSameSizeAs(cases);
            return new Result(findings, certificates, results);
        }

        @Override
        public void close() {
            attestor.close();
            witness.close();
        }
    }
}
