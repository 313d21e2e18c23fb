package org.chancery.engine.scenario;

import java.util.stream.Stream;
import org.chancery.engine.EngineModules;

/** A sentence of the scenario language, either built in or added by a module. */
public sealed interface SentenceSyntax permits ScenarioSentence, ScenarioExtension.Sentence {

    SentenceWording wording();

    /** Returns whether this is an action rather than an assertion. */
    boolean isAction();

    /** Returns whether indented values may follow the sentence. */
    boolean takesValues();

    /** Returns all sentences in the order in which they are matched, the built-in ones first. */
    static Stream<SentenceSyntax> all() {
        return Stream.concat(
                Stream.of(ScenarioSentence.values()),
                EngineModules.implementing(ScenarioExtension.class).stream()
                        .flatMap(module -> module.sentences().stream()));
    }
}
