package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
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
import org.chancery.ledger.Head;
import org.chancery.ledger.verify.CaseCertificateNote;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.witness.Jury;
import org.chancery.ledger.witness.Witness;

/**
 * Has several witnesses check one log: one without interruption, the others with random restarts and a small case
 * cache. All must produce the same findings, statements, certificates and case results.
 */
final class Restarts {

    private static final String ORIGIN = "log.example";

    private final Path folder;
    private final ToldLog log;
    private final ModelTexts texts;
    private final List<String> cases;
    private final List<Head> heads = new ArrayList<>();

    /** The way a witness is stopped before a restart. */
    enum Stop {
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
    record Said(
            List<String> findings, Map<String, Map<String, Object>> certificates, Map<String, CaseJudgement> cases) {}

    /** @param cases names of all cases in the log */
    Restarts(Path folder, List<byte[]> entries, ModelTexts texts, List<String> cases, Random random) {
        this.folder = folder;
        this.log = new ToldLog(entries);
        this.texts = texts;
        this.cases = cases;
        TreeSet<Integer> sizes = new TreeSet<>(List.of(entries.size()));
        random.ints(12, 2, entries.size()).forEach(sizes::add);
        sizes.forEach(size -> heads.add(log.head(size)));
    }

    /** Returns how often the log was read from its first entry. */
    int beginnings() {
        return log.beginnings();
    }

    /** Runs a witness that never stops and keeps all cases in memory. */
    Said inOneGo() throws IOException {
        try (Run run = new Run("one go", Integer.MAX_VALUE)) {
            heads.forEach(run::judge);
            return run.said();
        }
    }

    /** Runs a witness that is restarted at random. */
    Said stopped(String name, Stop stop, int present, Random random) throws IOException {
        try (Run run = new Run(name, present)) {
            for (Head head : heads) {
                run.judge(head);
                if (random.nextInt(3) > 0) {
                    run.again(stop, random);
                }
            }
            return run.said();
        }
    }

    private final class Run implements AutoCloseable {
        private final Path own;
        private final int present;
        private final List<String> findings = new ArrayList<>();
        private Instant now = Instant.parse("2026-11-24T01:00:00Z");
        private final Map<Path, byte[]> earlier = new HashMap<>();
        private Witness witness;
        private Jury jury;
        private LedgerJudge judge;

        Run(String name, int present) {
            this.own = folder.resolve(name);
            this.present = present;
            open();
        }

        private void open() {
            Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
            witness = Witness.open(own, "w.example", List.of(new VerifierKey(ORIGIN, new byte[32])), clock);
            jury = witness.jury(ORIGIN, () -> judge = new LedgerJudge(texts, present));
        }

        void judge(Head head) {
            now = now.plusSeconds(40); // so that the state is saved every second time
            jury.judge(head, log);
            findings.add(jury.newest().orElseThrow().findingsText());
        }

        void again(Stop stop, Random random) throws IOException {
            if (stop != Stop.KILLED) {
                jury.close();
            }
            witness.close();
            if (stop == Stop.FLIPPED) {
                flip(random);
            } else if (stop == Stop.OLDER) {
                putBack();
            }
            open();
        }

        private List<Path> kept() throws IOException {
            try (Stream<Path> all = Files.walk(own)) {
                return all.filter(file -> file.getParent().endsWith("judge") && Files.isRegularFile(file))
                        .sorted()
                        .toList();
            }
        }

        /** Always restores the first saved state, for the whole directory, as from a disk backup. */
        private void putBack() throws IOException {
            boolean first = earlier.isEmpty();
            for (Path file : kept()) {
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

        private void flip(Random random) throws IOException {
            List<Path> files = new ArrayList<>();
            for (Path file : kept()) {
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

        Said said() {
            jury.judge(heads.getLast(), log); // the witness may have just restarted
            Map<String, Map<String, Object>> certificates = new TreeMap<>();
            try (Stream<Path> all = Files.walk(own)) {
                for (Path file : all.filter(Files::isRegularFile)
                        .filter(file -> file.toString().contains("certificates"))
                        .toList()) {
                    CaseCertificateNote note = CaseCertificateNote.parse(Files.readString(file));
                    certificates.put(note.caseName(), note.facts());
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (MalformedTextException e) {
                throw new AssertionError(e);
            }
            Map<String, CaseJudgement> judged = new TreeMap<>();
            for (String name : cases) {
                Optional<CaseJudgement> one = judge.of(name);
                one.ifPresent(found -> judged.put(name, found));
            }
            assertThat(judged).hasSameSizeAs(cases);
            return new Said(findings, certificates, judged);
        }

        @Override
        public void close() {
            jury.close();
            witness.close();
        }
    }
}
