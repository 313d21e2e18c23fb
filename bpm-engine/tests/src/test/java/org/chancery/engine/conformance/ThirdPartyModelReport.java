package org.chancery.engine.conformance;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.chancery.engine.spi.conformance.CheckerFinding;

/** Counts the outcomes of running third-party models. */
final class ThirdPartyModelReport {

    /**
     * Cases where Operaton 1.0.3 itself deviates from the model, as the checker reports. If a signal end event is the
     * last active element, the process ends and the event subprocess waiting for the signal never starts.
     */
    private static final Set<String> KNOWN_ENGINE_DEVIATIONS =
            Set.of("HistoricActivityInstanceStateTest.testEventSubprocessSignalCancel.bpmn signalEnd");

    final List<String> disagreements = new ArrayList<>();
    private final List<String> engineDeviations = new ArrayList<>();
    int files;
    int ended;
    int conformant;
    long records;
    private int deployable;
    private int ran;
    private int walks;
    private int cases;
    private long steps;
    private final Map<String, Integer> rejected = new TreeMap<>();
    private final Map<String, Integer> notChecked = new TreeMap<>();
    private final Map<String, Integer> stuck = new TreeMap<>();

    void recordRejection(String reason) {
        recordRejection(Set.of(reason));
    }

    void recordRejection(Collection<String> reasons) {
        rejected.merge(String.join(" ", reasons), 1, Integer::sum);
    }

    void recordDeployment(boolean started) {
        deployable++;
        ran += started ? 1 : 0;
    }

    void recordWalk(String file, Object values, RandomCaseWalker.Walk walk, List<CaseConformance> results) {
        String what = file + " " + values;
        if (!walk.started()) {
            walk.errorMessages().forEach(why -> stuck.merge(shorten(why), 1, Integer::sum));
            return;
        }
        walks++;
        ended += walk.ended() ? 1 : 0;
        for (CaseConformance result : results) {
            cases++;
            steps += result.steps();
            conformant += result.verdict() == CaseConformance.Verdict.CONFORMANT ? 1 : 0;
            new TreeSet<>(result.unchecked().stream().map(CheckerFinding::code).toList())
                    .forEach(code -> notChecked.merge(code, 1, Integer::sum));
            result.deviations().forEach(finding -> {
                boolean known = KNOWN_ENGINE_DEVIATIONS.stream().anyMatch((file + " " + finding.element())::endsWith);
                (known ? engineDeviations : disagreements).add(what + ": " + finding);
            });
            if (walk.ended() && result.ended().isEmpty()) {
                disagreements.add(what + ": the engine has ended it, the judge has not");
            }
        }
    }

    private static String shorten(String why) {
        String neutral = why.replaceAll("'[^']*'|\\S*-\\S*-\\S*", "…");
        return neutral.substring(0, Math.min(90, neutral.length()));
    }

    void print(long seed) {
        System.out.println("seed " + seed + ": " + files + " files, " + deployable + " run under our rules, " + ran
                + " could be begun");
        System.out.println("walks " + walks + ", to their end " + ended + ", records " + records + ", cases " + cases
                + " with " + steps + " transitions, lawful " + conformant + ", disagreements " + disagreements.size());
        System.out.println("cases with something not judged, by reason: " + notChecked);
        System.out.println("files not run, by reason:");
        rejected.forEach((reason, count) -> System.out.println("  " + count + " " + reason));
        System.out.println("not begun, by what the engine answers: " + stuck);
        System.out.println("where the engine leaves its model: " + engineDeviations);
        disagreements.stream().limit(50).forEach(System.out::println);
    }
}
