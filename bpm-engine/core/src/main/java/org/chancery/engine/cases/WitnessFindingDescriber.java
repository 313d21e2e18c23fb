package org.chancery.engine.cases;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.chancery.audit.StructuredMessage;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.engine.api.cases.CaseCertificationService.FindingDescription;
import org.chancery.engine.conformance.CaseConformance;
import org.chancery.engine.conformance.CheckerFindingFormatter;
import org.chancery.engine.conformance.LedgerConformance;
import org.chancery.engine.conformance.ModelRef;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.chancery.ledger.Ledger;

/**
 * Describes the findings in witness statements. A statement gives each as one line of English, which is matched against
 * the local checker's findings to recover the code and details. A line without a local match is left as it is.
 */
final class WitnessFindingDescriber {

    private static final CheckerFindingFormatter CHINESE = new CheckerFindingFormatter(Locale.SIMPLIFIED_CHINESE);
    private static final CheckerFindingFormatter ENGLISH = new CheckerFindingFormatter(Locale.ENGLISH);

    private final Ledger ledger;
    private final Function<String, Optional<CaseConformance>> conformanceLookup;

    /** @param conformanceLookup looks up the conformance result for a case pseudonym */
    WitnessFindingDescriber(Ledger ledger, Function<String, Optional<CaseConformance>> conformanceLookup) {
        this.ledger = ledger;
        this.conformanceLookup = conformanceLookup;
    }

    static Map<String, StructuredMessage> messages(CheckerFinding finding) {
        return Map.of("zh", CHINESE.toMessage(finding), "en", ENGLISH.toMessage(finding));
    }

    Optional<FindingDescription> describe(ConformanceFinding listed) {
        return switch (listed) {
            case ConformanceFinding.Deviation reported ->
                describeDeviation(
                        reported.caseId(),
                        finding -> matches(finding, reported.leaf(), reported.element(), reported.reason()));
            case ConformanceFinding.Recorded reported ->
                describeDeviation(
                        reported.caseId(),
                        finding -> matches(finding, reported.of(), reported.element(), reported.reason()));
            case ConformanceFinding.Unchecked reported -> describeUnchecked(reported);
            case ConformanceFinding.Conformant() -> Optional.empty();
        };
    }

    private Optional<FindingDescription> describeDeviation(String caseName, Predicate<CheckerFinding> filter) {
        return conformanceLookup.apply(caseName).flatMap(result -> describe(result, result.deviations(), filter));
    }

    /** Looks up the case from the ledger entry, because an unchecked finding does not identify it. */
    private Optional<FindingDescription> describeUnchecked(ConformanceFinding.Unchecked reported) {
        return casesAt(reported.leaf()).stream()
                .flatMap(name -> conformanceLookup.apply(name).stream())
                .flatMap(result ->
                        describe(
                                result,
                                result.unchecked(),
                                finding -> matches(finding, reported.leaf(), reported.reason()))
                                .stream())
                .findFirst();
    }

    private Set<String> casesAt(long leaf) {
        return leaf < ledger.head().size()
                ? LedgerConformance.casesIn(leaf, ledger.leaf(leaf).publicPart())
                : Set.of();
    }

    private static boolean matches(CheckerFinding finding, long leaf, String element, String reason) {
        return finding.element().equals(element) && matches(finding, leaf, reason);
    }

    private static boolean matches(CheckerFinding finding, long leaf, String reason) {
        return finding.leaf() == leaf && ENGLISH.format(finding).equals(reason);
    }

    private static Optional<FindingDescription> describe(
            CaseConformance result, List<CheckerFinding> findings, Predicate<CheckerFinding> filter) {
        return findings.stream()
                .filter(filter)
                .findFirst()
                .map(finding -> new FindingDescription(
                        result.model().map(ModelRef::key).orElse(""),
                        result.model().map(ModelRef::version).orElse(0L),
                        messages(finding)));
    }
}
