package org.chancery.console.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.cases.NextAction;

/**
 * Formats a next action, with the same wording on every screen and in every message.
 *
 * @param modelTexts the texts of the action's process. {@code action.STEP} says what to do, and {@code missed.STEP} what
 *     happens otherwise.
 */
public record NextActionFormatter(
        MessageBundles texts, DateTimeFormats time, Map<String, String> modelTexts, Locale locale) {

    /** Says what to do, without a full stop. */
    public String name(NextAction action) {
        if (action.kind() == NextAction.Kind.INVITATION) {
            return texts.getTranslation(
                    "next.INVITATION", locale, modelTexts.getOrDefault("party." + action.name(), action.name()));
        }
        if (action.kind() == NextAction.Kind.REQUEST) {
            return texts.getTranslation("next.REQUEST", locale);
        }
        return Optional.ofNullable(modelTexts.get("action." + action.element())).orElseGet(() -> {
            String step = modelTexts.getOrDefault("element." + action.element(), action.name());
            return action.kind() == NextAction.Kind.PAYMENT || step.isBlank()
                    ? texts.getTranslation("next." + action.kind(), locale)
                    : step;
        });
    }

    /** Says by when, and what happens otherwise. Empty if the action has no date. */
    public List<String> deadline(NextAction action) {
        List<String> sentences = new ArrayList<>();
        action.due().ifPresent(due -> {
            sentences.add(texts.getTranslation("next.by", locale, time.dateTime(due, locale)));
            sentences.add(Optional.ofNullable(modelTexts.get("missed." + action.element()))
                    .filter(own -> action.kind() != NextAction.Kind.REQUEST)
                    .orElseGet(() -> texts.getTranslation("next.missed." + action.ifMissed(), locale)));
        });
        return sentences;
    }
}
