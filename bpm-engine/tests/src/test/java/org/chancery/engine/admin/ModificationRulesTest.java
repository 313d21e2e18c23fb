package org.chancery.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.spi.model.ModelStep;
import org.chancery.engine.spi.model.ModelStep.Kind;
import org.chancery.engine.spi.model.ProcessMetadata.Flow;
import org.chancery.engine.spi.template.TemplateTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The model has a check with a supplement loop, then a parallel user task and service task that are joined, plus side
 * branches for a notification and a timer.
 */
class ModificationRulesTest {

    private static final String STEPS = "start:START check:WORK complete:CHOICE supplement:TASK fork:PARALLEL"
            + " approve:TASK print:WORK join:PARALLEL notify:WORK told:END late:TIMER over:END issue:WORK done:END";
    private static final String FLOWS = "start>check check>complete complete>supplement supplement>check complete>fork"
            + " fork>approve fork>print fork>notify fork>late approve>join print>join join>issue issue>done"
            + " notify>told late>over";

    private static List<String> words(String text) {
        return text == null ? List.of() : List.of(text.split(" "));
    }

    private static StepGraph stepGraph() {
        Map<String, ModelStep> steps = new LinkedHashMap<>();
        words(STEPS).stream()
                .map(step -> step.split(":"))
                .forEach(step -> steps.put(step[0], step(step[0], Kind.valueOf(step[1]))));
        return new StepGraph(
                steps,
                Stream.of(FLOWS.split(" "))
                        .map(flow -> new Flow(flow, flow.split(">")[0], flow.split(">")[1]))
                        .toList());
    }

    private static ModelStep step(String id, Kind kind) {
        return new ModelStep(
                id,
                "",
                "",
                kind,
                "p",
                "",
                false,
                Optional.empty(),
                Optional.empty(),
                false,
                false,
                false,
                Optional.empty(),
                Set.of());
    }

    /** Every step is marked as visited, to show that this alone permits no move. */
    @ParameterizedTest(name = "at {0}: cancel {1}, begin {2}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
            check              | check              | complete   | allowed
            check              | check              | fork       | out-of-reach fork
            supplement         | supplement         | check      | allowed
            supplement         | supplement         | issue      | out-of-reach issue
            supplement         | supplement         |            | would-end
            approve late print | print              | join       | allowed
            approve late print | print              | issue      | out-of-reach issue
            approve late print | approve            | join       | out-of-reach join
            approve late print | approve            |            | skips-required-step approve
            approve late print | approve            | approve    | allowed
            approve late print | late               |            | skips-required-step late
            approve late print | late               | over       | out-of-reach over
            approve late print | print              |            | blocks-join join
            approve late print | approve print      | check      | duplicate-execution late
            approve late print | approve late print | check      | allowed
            approve join late  |                    | print      | duplicate-execution join
            approve join late  | join               | print      | allowed
            approve join late  |                    | notify     | allowed
            approve join late  |                    | approve    | duplicate-execution approve
            issue              | issue              | check      | allowed
            issue              | issue              | print      | duplicate-execution join
            issue              | issue              | check fork | duplicate-execution fork
            issue notify       | notify             |            | allowed
            issue notify       | check              |            | no-move
            issue              | issue              | start      | out-of-reach start
            issue              | issue              | nowhere    | out-of-reach nowhere
            """)
    void validatesModification(String tokens, String cancel, String begin, String expected) {
        StepGraph graph = stepGraph();
        Set<String> everywhere =
                Set.copyOf(graph.steps().stream().map(ModelStep::id).toList());
        String answer = "allowed";
        try {
            new ModificationRules(graph, words(tokens), everywhere, Set.of()).check(words(cancel), words(begin));
        } catch (EngineException.NotPermitted rejection) {
            answer = rejection.code().replace("operation.", "") + " "
                    + rejection.details().getOrDefault("element", "");
        }
        assertThat(answer.strip()).isEqualTo(expected);
    }

    @Test
    void stepWithALastingEffectIsNotRepeatedEvenBeforeAnyDecision() {
        TemplateTask countBid = new TemplateTask() {
            @Override
            public void run(Context context) {}

            @Override
            public boolean hasLastingEffect() {
                return true;
            }
        };
        StepGraph graph = new StepGraph(
                Map.of(
                        "count",
                        new ModelStep(
                                "count",
                                "",
                                "",
                                Kind.WORK,
                                "p",
                                "",
                                false,
                                Optional.empty(),
                                Optional.of(countBid),
                                false,
                                false,
                                false,
                                Optional.empty(),
                                Set.of()),
                        "wait",
                        step("wait", Kind.TASK)),
                List.of(new Flow("next", "count", "wait")));
        ModificationRules rules =
                new ModificationRules(graph, List.of("wait"), Set.of("count", "wait"), Set.of("count"));

        assertThatThrownBy(() -> rules.check(List.of("wait"), List.of("count")))
                .hasMessageStartingWith("operation.already-executed");
    }
}
