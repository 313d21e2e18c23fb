package org.chancery.engine.backtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.backtest.SubsidyFixture.AUDITOR;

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
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.BacktestService.CaseResult;
import org.chancery.engine.api.workbench.BacktestService.Change;
import org.chancery.engine.api.workbench.BacktestService.Difference;
import org.chancery.engine.api.workbench.BacktestService.Kind;
import org.chancery.engine.api.workbench.BacktestService.Verdict;
import org.chancery.engine.backtest.SubsidyFixture.Script;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reruns the same scripts in the real engine under each changed model, and checks that the differences match the
 * backtest's prediction.
 */
class BacktestAccuracyPropertyTest {

    private static final int RANDOM_CASES = Integer.getInteger("chancery.cases", 3);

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
        all.put("a higher threshold", new Variant(SubsidyModels.withEditedTable("1000", "2500"), false));
        all.put("a lower threshold", new Variant(SubsidyModels.withEditedTable("1000", "300"), false));
        all.put(
                "shorter waits",
                new Variant(SubsidyModels.withEditedProcess("PT30H", "PT2H", "PT80H", "PT79H"), false));
        all.put(
                "shorter limits",
                new Variant(SubsidyModels.withEditedProcess("\"2\"", "\"1\"", "\"5\"", "\"3\""), true));
        all.put("one more step", new Variant(SubsidyModels.withCountersignTask("plain", "PT4H"), true));
        all.put(
                "one step after the other",
                new Variant(
                        SubsidyModels.withEditedProcess(
                                "<parallelGateway id=\"fork\"/>", "<task id=\"fork\"/>",
                                "<parallelGateway id=\"join\"/>", "<task id=\"join\"/>",
                                "<sequenceFlow id=\"toEnter\" sourceRef=\"fork\" targetRef=\"enter\"/>", "",
                                "sourceRef=\"pay\" targetRef=\"join\"", "sourceRef=\"pay\" targetRef=\"enter\""),
                        true));
        all.put(
                "a step for some only",
                new Variant(
                        SubsidyModels.withEditedProcess(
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
    void backtestPredictsWhatTheEngineDoes(@TempDir Path directory) {
        long seed = TestSeed.get();
        Random random = new Random(seed);
        // two fixed cases, so that every change has an effect regardless of the seed
        Map<String, Integer> slowly =
                Map.of("inspect", 2407, "pay", 71, "enter", 613, "await", 437, "countersign", 240);
        List<Script> scripts = new ArrayList<>(
                List.of(new Script(1500, 1, "good", false, slowly), new Script(500, 1, "good", false, slowly)));
        for (int i = 0; i < RANDOM_CASES; i++) {
            scripts.add(Script.random(random));
        }
        try (SubsidyFixture fixture = new SubsidyFixture(directory)) {
            List<String> past = scripts.stream().map(fixture::runCase).toList();
            assertThat(predict(fixture, SubsidyModels.FILES))
                    .as("unchanged, seed %d", seed)
                    .isEmpty();
            Map<String, Map<String, CaseResult>> predicted = new HashMap<>();
            variants().forEach((name, variant) -> predicted.put(name, predict(fixture, variant.files())));

            variants().forEach((name, variant) -> {
                fixture.deploy(variant.files());
                assertThat(predicted.get(name)).as(name).isNotEmpty();
                for (int i = 0; i < scripts.size(); i++) {
                    String about = "%s, %s, seed %d".formatted(name, scripts.get(i), seed);
                    Set<Difference> real = differences(fixture, past.get(i), fixture.runCase(scripts.get(i)));
                    compare(about, variant, predicted.get(name).get(past.get(i)), real);
                }
            });
        }
    }

    private static void compare(String about, Variant variant, CaseResult predicted, Set<Difference> real) {
        if (predicted == null) {
            assertThat(real).as(about).isEmpty();
            return;
        }
        // ignore elements that this test does not read from the engine's tables
        List<Difference> reported = predicted.differences().stream()
                .filter(difference -> !Set.of("toPay", "toEnter", "fork", "join")
                        .contains(difference.change().subject()))
                .toList();
        if (predicted.verdict() == Verdict.UNDECIDED) {
            assertThat(variant.decidesAll()).as("%s: %s", about, predicted).isFalse();
            assertThat(real).as("%s: %s", about, predicted).isNotEmpty().containsAll(reported);
        } else {
            assertThat(reported).as(about).containsExactlyInAnyOrderElementsOf(real);
        }
    }

    private static Map<String, CaseResult> predict(SubsidyFixture fixture, ModelFiles files) {
        return fixture
                .backtests()
                .cases(AUDITOR, fixture.backtest(files, Instant.EPOCH).id())
                .stream()
                .collect(Collectors.toMap(CaseResult::number, one -> one));
    }

    private static Set<Difference> differences(SubsidyFixture fixture, String before, String after) {
        Instant submitted =
                fixture.engine.cases().view(AUDITOR, before).summary().started();
        Map<Change, String> then = observe(fixture, before, submitted);
        Set<Difference> differences = new HashSet<>();
        observe(fixture, after, submitted).forEach((change, now) -> {
            if (!now.equals(then.get(change))) {
                differences.add(new Difference(change, then.get(change), now));
            }
        });
        return differences;
    }

    /**
     * Reads the outcome from the engine's tables.
     *
     * @param submitted dates are shifted as if the case had been submitted at this time
     */
    private static Map<Change, String> observe(SubsidyFixture fixture, String number, Instant submitted) {
        CaseService.Summary summary =
                fixture.engine.cases().view(AUDITOR, number).summary();
        var history = fixture.operaton().getHistoryService();
        String instance = history.createHistoricProcessInstanceQuery()
                .processInstanceBusinessKey(number)
                .singleResult()
                .getId();
        List<String> done = history.createHistoricActivityInstanceQuery().processInstanceId(instance).list().stream()
                .filter(activity -> !activity.isCanceled())
                .map(activity -> activity.getActivityId())
                .toList();
        Map<String, Object> variables = new HashMap<>();
        history.createHistoricVariableInstanceQuery()
                .processInstanceId(instance)
                .list()
                .forEach(variable -> variables.put(variable.getName(), variable.getValue()));
        Map<Change, String> observed = new HashMap<>();
        KINDS.forEach((id, kind) -> observed.put(
                new Change(kind, id),
                String.valueOf(done.stream().filter(id::equals).count())));
        Map.of("fast", "lane", "slow", "lane", "good", "finding", "bad", "finding")
                .forEach((flow, variable) ->
                        observed.put(new Change(Kind.BRANCH, flow), flow.equals(variables.get(variable)) ? "1" : "0"));
        observed.put(new Change(Kind.STATUS, ""), summary.status().name());
        observed.put(new Change(Kind.DECISION, "lane/lane"), (String) variables.get("lane"));
        Instant ended = summary.ended().orElseThrow();
        observed.put(
                new Change(Kind.DURATION, ""),
                Duration.between(summary.started(), ended).toString());
        Map.of(
                        "promised",
                        summary.promised().orElseThrow(),
                        "statutory",
                        summary.statutory().orElseThrow())
                .forEach((limit, due) -> {
                    observed.put(
                            new Change(Kind.DEADLINE, limit),
                            submitted
                                    .plus(Duration.between(summary.started(), due))
                                    .toString());
                    observed.put(new Change(Kind.LATE, limit), ended.isAfter(due) ? "missed" : "kept");
                });
        return observed;
    }
}
