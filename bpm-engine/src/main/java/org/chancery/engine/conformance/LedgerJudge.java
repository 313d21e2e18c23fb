package org.chancery.engine.conformance;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.ledger.CaseStatement;
import org.chancery.ledger.Head;
import org.chancery.ledger.Judge;
import org.chancery.ledger.JudgeMemory;
import org.chancery.ledger.Judgement;
import org.chancery.ledger.LedgerException;

/**
 * Adapts {@link Conformance} for witnesses, formatting each entry's findings as text. Other threads may query a case
 * concurrently ({@link #of}). With a state store, it holds a few thousand cases in memory and persists the rest.
 */
public final class LedgerJudge implements Judge {

    /** The number of cases held in memory; enough for most entries on a busy day. */
    private static final int PRESENT = 5_000;

    /** Maximum number of case statements returned per call. */
    private static final int AT_A_TIME = 1_000;

    private final ModelTexts texts;
    private final InstantSource clock;
    private final int present;
    private final FindingWords words = new FindingWords(Locale.ENGLISH);
    private Conformance conformance;

    /** @param texts fetches models by hash */
    public LedgerJudge(ModelTexts texts) {
        this(texts, PRESENT);
    }

    /** @param present the number of cases held in memory if there is a state store */
    LedgerJudge(ModelTexts texts, int present) {
        this(texts, () -> Instant.MAX, present);
    }

    /**
     * @param texts fetches models by hash
     * @param clock the local clock; it affects only the results for running cases, never what is signed
     */
    public LedgerJudge(ModelTexts texts, InstantSource clock) {
        this(texts, clock, PRESENT);
    }

    private LedgerJudge(ModelTexts texts, InstantSource clock, int present) {
        this.texts = texts;
        this.clock = clock;
        this.present = present;
        conformance = new Conformance(texts, clock);
    }

    @Override
    public Optional<String> rules() {
        return Rules.digest();
    }

    @Override
    public synchronized void begin(JudgeMemory memory) {
        conformance = new Conformance(texts, clock, Optional.of(memory), present);
    }

    @Override
    public synchronized byte[] putBy() {
        return conformance.putBy();
    }

    @Override
    public synchronized void goOn(byte[] rest) {
        conformance.goOn(rest);
    }

    @Override
    public synchronized List<Judgement> judge(long leaf, byte[] record) {
        return conformance.read(leaf, record).stream().flatMap(this::judgements).toList();
    }

    private Stream<Judgement> judgements(Finding finding) {
        return switch (finding.kind()) {
            case DEVIATION ->
                Stream.of(new Judgement.Deviation(
                        finding.caseName(), finding.leaf(), finding.element(), words.of(finding)));
            case RECORDED -> recorded(finding);
            case PROPOSED -> Stream.of();
            case NOT_JUDGED, OMISSION -> Stream.of(new Judgement.NotJudged(finding.leaf(), words.of(finding)));
        };
    }

    private Stream<Judgement> recorded(Finding finding) {
        return conformance.of(finding.caseName()).stream()
                .flatMap(judgement -> judgement.deviations().stream())
                .filter(finding::records)
                .map(deviation -> new Judgement.Recorded(
                        finding.caseName(),
                        finding.leaf(),
                        deviation.leaf(),
                        deviation.element(),
                        words.of(deviation)));
    }

    @Override
    public synchronized List<CaseStatement> ended(String origin, Head head) {
        return conformance.ended(AT_A_TIME).stream()
                .map(judgement ->
                        new CaseCertificate(origin, head.size(), head.root().base64(), judgement))
                .map(certificate -> new CaseStatement(
                        certificate.judgement().caseName(),
                        new String(certificate.statement(), StandardCharsets.UTF_8)))
                .toList();
    }

    /** Returns a case's result so far; empty if no checked entry belongs to it or its stored state is unavailable. */
    public synchronized Optional<CaseJudgement> of(String caseName) {
        try {
            return conformance.of(caseName);
        } catch (LedgerException | JudgeMemory.Contradicted e) {
            return Optional.empty(); // the checker detects this itself at the case's next entry
        }
    }

    @Override
    public synchronized boolean couldSeeMore() {
        return conformance.couldSeeMore();
    }
}
