package org.chancery.console.workbench;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.access.People;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Actor;
import org.chancery.engine.Drafts;
import org.chancery.engine.Edition;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.Models;
import org.chancery.engine.Workbench;

/** Services and lookups shared by the workbench views. */
public record Bench(
        Engine engine,
        Texts texts,
        ModelTexts models,
        Refusals refusals,
        People people,
        OfficeTime time,
        LiveChanges live) {

    public Workbench workbench() {
        return engine.workbench();
    }

    /** Returns whether the UI offers draft editing. The engine enforces permissions. */
    public static boolean writes(Actor actor) {
        return actor.is(Actor.Role.ANALYST) || actor.is(Actor.Role.ADMINISTRATOR);
    }

    /** Describes a draft's current editor, or its state if it is not open. */
    String state(Drafts.Draft draft, Actor reader, Locale locale) {
        if (draft.state() != Drafts.State.OPEN) {
            return texts.getTranslation("workbench.state." + draft.state(), locale);
        }
        return draft.editor().equals(reader.personId())
                ? texts.getTranslation("workbench.editor.you", locale)
                : texts.getTranslation("workbench.editor", locale, person(draft.editor(), locale));
    }

    /** @param own the draft's texts, which may contain a localised decision name */
    public String finding(Finding finding, Map<String, String> own, Locale locale) {
        Map<String, Object> details = new HashMap<>(finding.details());
        Optional.ofNullable(own.get("decision." + details.get("decisionId")))
                .ifPresent(name -> details.put("decision", name));
        return refusals.text(finding.code(), details, Map.of(), locale);
    }

    public String person(String personId, Locale locale) {
        return people.name(personId, locale).orElseGet(() -> texts.getTranslation(people.unnamed(personId), locale));
    }

    /** Returns the latest version of a process, if any. */
    Optional<Edition.Deployed> inForce(String key) {
        return newest(key).map(version -> new Edition.Deployed(key, version.version()));
    }

    /** Returns the title of the service's latest version, or otherwise its key. */
    public String service(String key, Locale locale) {
        return newest(key)
                .map(version -> models.of(version.definitionId(), locale).get("title"))
                .orElse(key);
    }

    private Optional<Models.Version> newest(String key) {
        return engine.models().versions().stream()
                .filter(version -> version.key().equals(key))
                .findFirst();
    }
}
