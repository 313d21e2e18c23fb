package org.chancery.engine.scenario;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ScenarioService.Failure;
import org.chancery.engine.spi.scenario.ScenarioLine;
import org.chancery.engine.spi.scenario.SentenceSyntax;

/**
 * A course's scenario for a learner's draft. Its expectations read only the sandbox's ledger records. If it has no
 * actions, it takes those of the learner's own scenarios, whose expectations are ignored.
 */
public record LabExercise(String text) {

    /** The most scenarios of a learner that are tried, in the order of their names. */
    private static final int MAX_RECORDINGS = 10;

    /** The expectations that {@link ScenarioAssertion} evaluates on the case's audit trail. */
    private static final Set<SentenceSyntax> LEDGER_EXPECTATIONS = Set.of(
            ScenarioSentence.REACHED,
            ScenarioSentence.PATH,
            ScenarioSentence.OVERLAP,
            ScenarioSentence.HAPPENED,
            ScenarioSentence.NEVER,
            ScenarioSentence.ROWS,
            ScenarioSentence.RECORDED,
            ScenarioSentence.NOT_RECORDED);

    /** Returns the first line that is not understood, or that expects something other than a record. */
    public Optional<String> findInvalidLine() {
        ScenarioScript script = new ScenarioScript(text);
        return script.parseError()
                .map(Failure::text)
                .or(() -> script.lines().stream()
                        .filter(line -> !line.sentence().isAction() && !LEDGER_EXPECTATIONS.contains(line.sentence()))
                        .map(ScenarioLine::text)
                        .findFirst());
    }

    public boolean hasExpectation() {
        return new ScenarioScript(text)
                .lines().stream().anyMatch(line -> !line.sentence().isAction());
    }

    /** Returns whether the learner's scenarios supply the actions, and so their usual application too. */
    boolean needsRecording() {
        return actions(new ScenarioScript(text)).findAny().isEmpty();
    }

    /** Returns the scenarios of which one must pass. */
    List<ScenarioScript> attempts(ModelFiles draft) {
        ScenarioScript own = new ScenarioScript(text);
        if (!needsRecording()) {
            return List.of(own);
        }
        Map<String, String> recordings = draft.filterBySuffix(ModelFiles.SCENARIO);
        return recordings.values().stream()
                .limit(MAX_RECORDINGS)
                .map(recording -> Stream.concat(actions(new ScenarioScript(recording)), own.lines().stream()))
                .map(lines -> new ScenarioScript(lines.toList()))
                .toList();
    }

    private static Stream<ScenarioLine> actions(ScenarioScript script) {
        return script.lines().stream().filter(line -> line.sentence().isAction());
    }
}
