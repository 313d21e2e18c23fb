package org.chancery.engine.recovery;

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
import org.chancery.engine.ConformanceReport.Finding;
import org.chancery.engine.ConformanceReport.Kind;
import org.chancery.engine.conformance.CaseConformance;
import org.chancery.engine.conformance.CheckerFinding;
import org.chancery.engine.conformance.CheckerFindingFormatter;
import org.chancery.engine.conformance.LedgerConformance;
import org.chancery.engine.gate.AppliedLeafSet;
import org.chancery.engine.gate.RecordDigests;
import org.chancery.ledger.Ledger;

/** Checks the conformance of a whole ledger without a running node. Models come from replaying the ledger. */
public final class OfflineConformanceCheck {

    private final Ledger ledger;
    private final CheckerFindingFormatter messages;
    private final InstantSource clock;

    /**
     * @param locale the language of the findings: Chinese, otherwise English
     * @param clock the local clock; a deadline is overdue only if it has also passed by this clock
     */
    public OfflineConformanceCheck(Ledger ledger, Locale locale, InstantSource clock) {
        this.ledger = ledger;
        this.clock = clock;
        this.messages = new CheckerFindingFormatter(locale);
    }

    /** @throws LedgerDivergenceException if the ledger cannot be replayed */
    public ConformanceReport report() {
        long size = ledger.head().size();
        Map<String, byte[]> models = loadModels(size);
        LedgerConformance checker = new LedgerConformance(hash -> Optional.ofNullable(models.get(hash)), clock);
        for (long leaf = 0; leaf < size; leaf++) {
            checker.read(leaf, ledger.leaf(leaf).publicPart());
        }
        List<CaseConformance> cases = checker.allResults();
        return new ConformanceReport(
                size,
                cases.size(),
                cases.stream().filter(one -> one.ended().isPresent()).count(),
                cases.stream()
                        .filter(one -> one.verdict() == CaseConformance.Verdict.CONFORMANT)
                        .count(),
                Stream.concat(checker.unreadable().stream(), cases.stream().flatMap(one -> one.findings().stream()))
                        .filter(finding -> finding.kind() != CheckerFinding.Kind.PROPOSED)
                        .map(this::toRemark)
                        .toList());
    }

    private Finding toRemark(CheckerFinding finding) {
        return new Finding(
                Kind.valueOf(finding.kind().name()),
                finding.caseName(),
                finding.leaf(),
                finding.element(),
                messages.format(finding));
    }

    /** Returns the files of all deployments by SHA-256 (base64url). */
    private Map<String, byte[]> loadModels(long size) {
        Map<String, byte[]> models = new HashMap<>();
        try (RebuiltDatabase rebuilt = RebuiltDatabase.of(ledger, AppliedLeafSet.allBelow(size));
                PreparedStatement query = rebuilt.connection()
                        .prepareStatement("select BYTES_ from ACT_GE_BYTEARRAY where DEPLOYMENT_ID_ is not null");
                ResultSet files = query.executeQuery()) {
            while (files.next()) {
                byte[] text = files.getBytes(1);
                models.put(RecordDigests.hash(text), text);
            }
        } catch (SQLException e) {
            throw new IllegalStateException("the scratch database of an audit failed: " + e.getMessage(), e);
        }
        return models;
    }
}
