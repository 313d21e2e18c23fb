package org.chancery.docs;

import java.util.stream.Collectors;
import org.chancery.engine.scenario.ScenarioScript;
import org.chancery.engine.spi.scenario.SentenceSyntax;

/** Lists the sentences of the scenario language, including those of modules. */
final class ScenarioPageGenerator {

    private ScenarioPageGenerator() {}

    static String generate() {
        return """
                # Scenarios

                ```
                # A comment
                it is 2026-11-23 09:00
                the applicant files
                    applicantName = 马示例
                promised by 2026-11-30 close
                amr does examine
                    decision = grant
                status is GRANTED
                ```

                Name steps and rules by their ids. A fact is a variable, and `close` is the office's closing time. `amr#2` is a second clerk of `amr`, and `amr+amr-seals` a clerk in both groups.

                | Indented line | Meaning |
                |---|---|
                | `decision = grant` | A field's value |
                | `scope += software` | Adds to a list of choices |
                | `owners + name: 李明; share: 40` | Adds a row to a list |
                | `fees := [10.1, 20.2]` | Exactly this JSON |
                """ + table("Actions", true) + table("Expectations", false);
    }

    private static String table(String title, boolean actions) {
        return ScenarioScript.sentences()
                .filter(sentence -> sentence.isAction() == actions)
                .map(sentence -> "| " + cell(sentence, "en") + " | " + cell(sentence, "zh-CN") + " |\n")
                .collect(Collectors.joining("", "\n## " + title + "\n\n| English | Chinese |\n|---|---|\n", ""));
    }

    private static String cell(SentenceSyntax sentence, String language) {
        return "`" + String.join("`<br>`", sentence.wording().templates(language)) + "`";
    }
}
