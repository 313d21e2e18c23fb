package org.chancery.engine.scenario;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.scenario.ScenarioLine;
import org.chancery.engine.spi.scenario.ScenarioValueCodec;
import org.chancery.engine.spi.scenario.SentenceSyntax;

/**
 * Finds what a pack's scenarios enter into a form, as example data for a demo.
 *
 * @param mainService the service that a scenario applies for unless it names another
 * @param files the scenarios by file name, in the order in which they are searched
 */
public record ScenarioExampleFinder(String mainService, Map<String, String> files) {

    /**
     * Returns the first values entered into a form, as a submission of that form.
     *
     * @param element the task's id; empty for the application form
     */
    public Optional<Map<String, Object>> find(String service, String element, FormSchema form) {
        return files.values().stream()
                .flatMap(text -> find(new ScenarioScript(text), service, element).stream())
                .findFirst()
                .map(values -> {
                    Map<String, Object> submission = ScenarioValueCodec.toFormValues(form.fields(), values);
                    submission.keySet().removeIf(key -> form.field(key).isEmpty());
                    return submission;
                });
    }

    private Optional<Map<String, Object>> find(ScenarioScript script, String service, String element) {
        ScenarioScript.DefaultApplication usual = script.defaultApplication()
                .or(() -> ScenarioScript.findSharedDefaults(files))
                .orElse(new ScenarioScript.DefaultApplication("", Map.of(), List.of()));
        String current = mainService;
        for (ScenarioLine line : script.lines()) {
            SentenceSyntax sentence = line.sentence();
            String task;
            if (sentence == ScenarioSentence.SUBMITS || sentence == ScenarioSentence.SUBMITS_USUAL) {
                String named = sentence == ScenarioSentence.SUBMITS ? line.argument(0) : usual.service();
                current = named.isEmpty() ? mainService : named;
                task = "";
            } else if (sentence == ScenarioSentence.ANSWERS || sentence == ScenarioSentence.ANSWERS_USUAL) {
                task = line.argument(0);
            } else if (sentence == ScenarioSentence.DOES || sentence == ScenarioSentence.PARTY_DOES) {
                task = line.argument(1);
            } else {
                continue;
            }
            if (current.equals(service) && task.equals(element)) {
                boolean asUsual =
                        sentence == ScenarioSentence.SUBMITS_USUAL || sentence == ScenarioSentence.ANSWERS_USUAL;
                return Optional.of(ScenarioValueCodec.override(asUsual ? usual.values() : Map.of(), line.values()));
            }
        }
        return Optional.empty();
    }
}
