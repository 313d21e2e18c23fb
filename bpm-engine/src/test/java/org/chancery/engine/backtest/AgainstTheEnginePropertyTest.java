package org.chancery.engine.backtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.backtest.SubsidyOffice.AUDITOR;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.Backtests.Case;
import org.chancery.engine.Backtests.Change;
import org.chancery.engine.Backtests.Difference;
import org.chancery.engine.Backtests.Kind;
import org.chancery.engine.Backtests.Verdict;
import org.chancery.engine.Cases;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.backtest.SubsidyOffice.Script;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reruns the same scripts in the real engine under each changed model, and checks that the differences match the
 * backtest's prediction.
 */
class AgainstTheEnginePropertyTest {

    private static final int DRAWN = Integer.getInteger("chancery.cases", 3);

    private static final Map<String, Kind> KINDS = new HashMap<>();

    static {
        List.of("reminded", "refused", "dropped", "paid").forEach(id -> KINDS.put(id, Kind.END));
        List.of("lapse", "overdue", "silent").forEach(id -> KINDS.put(id, Kind.TIMER));
        List.of("screen", "clock", "inspect", "refuse", "drop", "pay", "bounced", "enter", "confirmed", "countersign")
                .forEach(id -> KINDS.put(id, Kind.STEP));
    }

    /** @param decidesAll true if no case reaches a step that it did not originally pass */
    private record Variant(ModelFiles files, boolean decidesAll) {}

    private static Map<String, Variant> variants() {
        Map<String, Variant> all = new LinkedHashMap<>();
        all.put("a higher threshold", new Variant(Subsidy.table("1000", "2500"), false));
        all.put("a lower threshold", new Variant(Subsidy.table("1000", "300"), false));
        all.put("shorter waits", new Variant(Subsidy.process("PT30H", "PT2H", "PT80H", "PT79H"), false));
        all.put("shorter limits", new Variant(Subsidy.process("\"2\"", "\"1\"", "\"5\"", "\"3\""), true));
        all.put("one more step", new Variant(Subsidy.countersigned("plain", "PT4H"), true));
        all.put(
                "one step after the other",
                new Variant(
                        Subsidy.process(
                                "<parallelGateway id=\"fork\"/>", "<task id=\"fork\"/>",
                                "<parallelGateway id=\"join\"/>", "<task id=\"join\"/>",
                                "<sequenceFlow id=\"toEnter\" sourceRef=\"fork\" targetRef=\"enter\"/>", "",
                                "sourceRef=\"pay\" targetRef=\"join\"", "sourceRef=\"pay\" targetRef=\"enter\""),
                        true));
        all.put(
                "a step for some only",
                new Variant(
                        Subsidy.process(
                                "parallelGateway",
                                "inclusiveGateway",
                                "targetRef=\"pay\"/>",
                                "targetRef=\"pay\"><conditionExpression>${amount ge 0}</conditionExpression></sequenceFlow>",
                                "targetRef=\"enter\"/>",
                                "targetRef=\"enter\"><conditionExpression>${amount gt 2000}"
                                        + "</conditionExpression></sequenceFlow>"),
                        true));
        return all;
    }

    @Test
    void whatABacktestForetellsIsWhatTheEngineDoes(@TempDir Path folder) {
        long seed = TestSeed.get();
        Random random = new Random(seed);
        // two fixed cases, so that every change has an effect regardless of the seed
        Map<String, Integer> slowly =
                Map.of("inspect", 2407, "pay", 71, "enter", 613, "await", 437, "countersign", 240);
        List<Script> scripts = new ArrayList<>(
                List.of(new Script(1500, 1, "good", false, slowly), new Script(500, 1, "good", false, slowly)));
        for (int i = 0; i < DRAWN; i++) {
            scripts.add(Script.drawn(random));
        }
        try (SubsidyOffice office = new SubsidyOffice(folder)) {
            List<String> past = scripts.stream().map(office::play).toList();
            assertThat(foretold(office, Subsidy.FILES))
                    .as("unchanged, seed %d", seed)
                    .isEmpty();
            Map<String, Map<String, Case>> foretold = new HashMap<>();
            variants().forEach((name, variant) -> foretold.put(name, foretold(office, variant.files())));

            variants().forEach((name, variant) -> {
                office.deploy(variant.files());
                assertThat(foretold.get(name)).as(name).isNotEmpty();
                for (int i = 0; i < scripts.size(); i++) {
                    String about = "%s, %s, seed %d".formatted(name, scripts.get(i), seed);
                    Set<Difference> real = differences(office, past.get(i), office.play(scripts.get(i)));
                    compare(about, variant, foretold.get(name).get(past.get(i)), real);
                }
            });
        }
    }

    private static void compare(String about, Variant variant, Case foretold, Set<Difference> real) {
        if (foretold == null) {
            assertThat(real).as(about).isEmpty();
            return;
        }
        // ignore elements that this test does not read from the engine's tables
        List<Difference> told = foretold.differences().stream()
                .filter(difference -> !Set.of("toPay", "toEnter", "fork", "join")
                        .contains(difference.change().subject()))
                .toList();
        if (foretold.verdict() == Verdict.UNDECIDED) {
            assertThat(variant.decidesAll()).as("%s: %s", about, foretold).isFalse();
            assertThat(real).as("%s: %s", about, foretold).isNotEmpty().containsAll(told);
        } else {
            assertThat(told).as(about).containsExactlyInAnyOrderElementsOf(real);
        }
    }

    private static Map<String, Case> foretold(SubsidyOffice office, ModelFiles files) {
        return office
                .backtests()
                .cases(AUDITOR, office.backtest(files, Instant.EPOCH).id())
                .stream()
                .collect(Collectors.toMap(Case::number, one -> one));
    }

    private static Set<Difference> differences(SubsidyOffice office, String before, String after) {
        Instant filed = office.engine.cases().view(AUDITOR, before).summary().started();
        Map<Change, String> then = seen(office, before, filed);
        Set<Difference> differences = new HashSet<>();
        seen(office, after, filed).forEach((change, now) -> {
            if (!now.equals(then.get(change))) {
                differences.add(new Difference(change, then.get(change), now));
            }
        });
        return differences;
    }

    /**
     * Reads the outcome from the engine's tables.
     *
     * @param filed dates are shifted as if the case had been submitted at this time
     */
    private static Map<Change, String> seen(SubsidyOffice office, String number, Instant filed) {
        Cases.Summary summary = office.engine.cases().view(AUDITOR, number).summary();
        var history = office.operaton().getHistoryService();
        String instance = history.createHistoricProcessInstanceQuery()
                .processInstanceBusinessKey(number)
                .singleResult()
                .getId();
        List<String> done = history.createHistoricActivityInstanceQuery().processInstanceId(instance).list().stream()
                .filter(visit -> !visit.isCanceled())
                .map(visit -> visit.getActivityId())
                .toList();
        Map<String, Object> variables = new HashMap<>();
        history.createHistoricVariableInstanceQuery()
                .processInstanceId(instance)
                .list()
                .forEach(variable -> variables.put(variable.getName(), variable.getValue()));
        Map<Change, String> seen = new HashMap<>();
        KINDS.forEach((id, kind) -> seen.put(
                new Change(kind, id),
                String.valueOf(done.stream().filter(id::equals).count())));
        Map.of("fast", "lane", "slow", "lane", "good", "finding", "bad", "finding")
                .forEach((flow, variable) ->
                        seen.put(new Change(Kind.BRANCH, flow), flow.equals(variables.get(variable)) ? "1" : "0"));
        seen.put(new Change(Kind.STATUS, ""), summary.status().name());
        seen.put(new Change(Kind.DECISION, "lane/lane"), (String) variables.get("lane"));
        Instant ended = summary.ended().orElseThrow();
        seen.put(
                new Change(Kind.DURATION, ""),
                Duration.between(summary.started(), ended).toString());
        Map.of(
                        "promised",
                        summary.promised().orElseThrow(),
                        "statutory",
                        summary.statutory().orElseThrow())
                .forEach((limit, due) -> {
                    seen.put(
                            new Change(Kind.DEADLINE, limit),
                            filed.plus(Duration.between(summary.started(), due)).toString());
                    seen.put(new Change(Kind.LATE, limit), ended.isAfter(due) ? "missed" : "kept");
                });
        return seen;
    }
}
