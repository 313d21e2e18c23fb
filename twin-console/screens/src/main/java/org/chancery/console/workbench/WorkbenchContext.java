package org.chancery.console.workbench;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.WorkbenchServices;
import org.chancery.engine.api.workbench.DraftService;

/** Services and lookups shared by the workbench views. */
public record WorkbenchContext(
        Engine engine,
        MessageBundles texts,
        ModelTextCache models,
        ErrorMessages errors,
        DisplayNameResolver people,
        DateTimeFormats time,
        UiChangeBroadcaster live) {

    public WorkbenchServices workbench() {
        return WorkbenchServices.of(engine);
    }

    /** Returns whether the UI offers draft editing. The engine enforces permissions. */
    public static boolean canEdit(Actor actor) {
        return actor.hasAnyRole(Actor.Role.ANALYST, Actor.Role.ADMINISTRATOR);
    }

    /** Returns a department's name with its code, which scenarios and registers use. */
    public static String departmentLabel(String code, String name) {
        return name.equals(code) ? code : name + " · " + code;
    }

    /** Describes a draft's current editor, or its state if it is not open. */
    String describeState(DraftService.Draft draft, Actor user, Locale locale) {
        if (draft.state() != DraftService.State.OPEN) {
            return texts.getTranslation("workbench.state." + draft.state(), locale);
        }
        return draft.editor().equals(user.personId())
                ? texts.getTranslation("workbench.editor.you", locale)
                : texts.getTranslation("workbench.editor", locale, personName(draft.editor(), locale));
    }

    /** @param draftTexts the draft's texts, which may contain a localised decision name */
    public String formatFinding(Finding finding, Map<String, String> draftTexts, Locale locale) {
        Map<String, Object> details = new HashMap<>(finding.details());
        Optional.ofNullable(draftTexts.get("decision." + details.get("decisionId")))
                .ifPresent(name -> details.put("decision", name));
        return errors.text(finding.code(), details, Map.of(), locale);
    }

    public String personName(String personId, Locale locale) {
        return people.name(personId, locale)
                .orElseGet(() -> texts.getTranslation(people.placeholderKey(personId), locale));
    }

    /** Returns the latest version of a process, if any. */
    Optional<ModelRevisionRef.DeployedVersion> activeVersion(String key) {
        return latestVersion(key).map(version -> new ModelRevisionRef.DeployedVersion(key, version.version()));
    }

    /** Returns the title of the service's latest version, or otherwise its key. */
    public String serviceTitle(String key, Locale locale) {
        return latestVersion(key)
                .map(version -> models.get(version.definitionId(), locale).get("title"))
                .orElse(key);
    }

    /** Returns the {@link #serviceTitle} of every deployed process by key, in about the time that one takes. */
    public Map<String, String> serviceTitles(Locale locale) {
        Map<String, String> titles = new HashMap<>();
        for (ModelService.Version version : engine.models().versions()) {
            titles.computeIfAbsent(
                    version.key(),
                    key -> models.get(version.definitionId(), locale).getOrDefault("title", key));
        }
        return titles;
    }

    private Optional<ModelService.Version> latestVersion(String key) {
        return engine.models().versions().stream()
                .filter(version -> version.key().equals(key))
                .findFirst();
    }
}
