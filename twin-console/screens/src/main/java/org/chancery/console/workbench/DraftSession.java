package org.chancery.console.workbench;

import java.io.IOException;
import java.io.StringReader;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.engine.api.workbench.DraftService.Draft;

/** A draft as opened in one window: the revision that it displays and saves on top of. Confined to its UI thread. */
public final class DraftSession {

    private final DraftService drafts;
    private final Actor actor;
    private Draft draft;
    private ModelFiles files;

    DraftSession(DraftService drafts, Actor actor, String id) {
        this.drafts = drafts;
        this.actor = actor;
        this.draft = drafts.get(actor, id);
        this.files = drafts.files(actor, draft.latestRevision());
    }

    public Actor actor() {
        return actor;
    }

    public String id() {
        return draft.id();
    }

    public Draft draft() {
        return draft;
    }

    public ModelFiles files() {
        return files;
    }

    /** Returns the files that the draft started from; none for a new service. */
    public ModelFiles baseFiles() {
        return drafts.baseFiles(actor, id());
    }

    public boolean canEdit() {
        return draft.state() == DraftService.State.OPEN && draft.editor().equals(actor.personId());
    }

    /** Returns the service's texts in this language; empty if the file is missing or unreadable. */
    public Map<String, String> texts(Locale locale) {
        return texts(files, draft.service(), locale);
    }

    /** Returns a service's texts in this language from the files of any revision. */
    public static Map<String, String> texts(ModelFiles files, String service, Locale locale) {
        String file = service + (locale.getLanguage().equals("en") ? "_en" : "_zh_CN") + ".properties";
        Properties texts = new Properties();
        try {
            texts.load(new StringReader(files.texts().getOrDefault(file, "")));
        } catch (IOException | IllegalArgumentException unreadable) {
            return Map.of(); // the checks report the error
        }
        return texts.stringPropertyNames().stream().collect(Collectors.toMap(key -> key, texts::getProperty));
    }

    /**
     * Saves a revision. Safe to retry if the response to an earlier attempt was lost.
     *
     * @throws EngineException if the save is rejected; this object is unchanged
     */
    public void save(Map<String, String> written, Set<String> removed) {
        try {
            drafts.save(actor, draft.latestRevision(), written, removed);
        } catch (EngineException.AlreadyDone conflict) {
            ModelFiles latest = drafts.files(actor, drafts.get(actor, id()).latestRevision());
            if (!latest.equals(latest.with(written)) || removed.stream().anyMatch(latest.texts()::containsKey)) {
                throw conflict;
            }
        }
        draft = drafts.get(actor, id());
        files = drafts.files(actor, draft.latestRevision());
    }

    /** Returns whether the draft has since been saved, taken over or closed elsewhere. */
    boolean isStale() {
        return !drafts.get(actor, id()).equals(draft);
    }
}
