package org.chancery.engine.replay;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.ConformanceReport;
import org.chancery.engine.ConformanceReport.Kind;
import org.chancery.engine.ConformanceReport.Remark;
import org.chancery.engine.conformance.CaseJudgement;
import org.chancery.engine.conformance.Conformance;
import org.chancery.engine.conformance.Finding;
import org.chancery.engine.conformance.FindingWords;
import org.chancery.engine.gate.Digests;
import org.chancery.engine.gate.HeldLeaves;
import org.chancery.ledger.Ledger;

/** Checks the conformance of a whole ledger without a running node. Models come from replaying the ledger. */
public final class ConformanceRun {

    private final Ledger ledger;
    private final FindingWords words;
    private final InstantSource clock;

    /**
     * @param locale the language of the findings: Chinese, otherwise English
     * @param clock the local clock; a deadline is overdue only if it has also passed by this clock
     */
    public ConformanceRun(Ledger ledger, Locale locale, InstantSource clock) {
        this.ledger = ledger;
        this.clock = clock;
        this.words = new FindingWords(locale);
    }

    /** @throws Divergence if the ledger cannot be replayed */
    public ConformanceReport report() {
        long size = ledger.head().size();
        Map<String, byte[]> models = models(size);
        Conformance judge = new Conformance(hash -> Optional.ofNullable(models.get(hash)), clock);
        for (long leaf = 0; leaf < size; leaf++) {
            judge.read(leaf, ledger.leaf(leaf).publicPart());
        }
        List<CaseJudgement> cases = judge.all();
        return new ConformanceReport(
                size,
                cases.size(),
                cases.stream().filter(one -> one.ended().isPresent()).count(),
                cases.stream()
                        .filter(one -> one.verdict() == CaseJudgement.Verdict.LAWFUL)
                        .count(),
                Stream.concat(judge.unreadable().stream(), cases.stream().flatMap(one -> one.findings().stream()))
                        .filter(finding -> finding.kind() != Finding.Kind.PROPOSED)
                        .map(this::remark)
                        .toList());
    }

    private Remark remark(Finding finding) {
        return new Remark(
                Kind.valueOf(finding.kind().name()),
                finding.caseName(),
                finding.leaf(),
                finding.element(),
                words.of(finding));
    }

    /** Returns the files of all deployments by SHA-256 (base64url). */
    private Map<String, byte[]> models(long size) {
        Map<String, byte[]> models = new HashMap<>();
        try (Rebuilt rebuilt = Rebuilt.of(ledger, HeldLeaves.allBelow(size));
                PreparedStatement query = rebuilt.connection()
                        .prepareStatement("select BYTES_ from ACT_GE_BYTEARRAY where DEPLOYMENT_ID_ is not null");
                ResultSet files = query.executeQuery()) {
            while (files.next()) {
                byte[] text = files.getBytes(1);
                models.put(Digests.hash(text), text);
            }
        } catch (SQLException e) {
            throw new IllegalStateException("the scratch database of an audit failed: " + e.getMessage(), e);
        }
        return models;
    }
}
