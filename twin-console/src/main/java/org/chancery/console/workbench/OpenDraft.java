package org.chancery.console.workbench;

import java.io.IOException;
import java.io.StringReader;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.Actor;
import org.chancery.engine.Drafts;
import org.chancery.engine.Drafts.Draft;
import org.chancery.engine.EngineException;
import org.chancery.engine.ModelFiles;

/** A draft as one window has it: the revision that it shows, and saves upon. For that window's thread. */
public final class OpenDraft {

    private final Drafts drafts;
    private final Actor actor;
    private Draft draft;
    private ModelFiles files;

    OpenDraft(Drafts drafts, Actor actor, String id) {
        this.drafts = drafts;
        this.actor = actor;
        this.draft = drafts.draft(actor, id);
        this.files = drafts.files(actor, draft.last());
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

    /** What it began with; no files for a new service. */
    public ModelFiles base() {
        return drafts.base(actor, id());
    }

    public boolean mayEdit() {
        return draft.state() == Drafts.State.OPEN && draft.editor().equals(actor.personId());
    }

    /** The service's own texts in this language; none if that file is missing or cannot be read. */
    public Map<String, String> texts(Locale locale) {
        return texts(files, draft.service(), locale);
    }

    /** The same of any edition. */
    public static Map<String, String> texts(ModelFiles files, String service, Locale locale) {
        String file = service + (locale.getLanguage().equals("en") ? "_en" : "_zh_CN") + ".properties";
        Properties texts = new Properties();
        try {
            texts.load(new StringReader(files.texts().getOrDefault(file, "")));
        } catch (IOException | IllegalArgumentException unreadable) {
            return Map.of(); // the checks name it
        }
        return texts.stringPropertyNames().stream().collect(Collectors.toMap(key -> key, texts::getProperty));
    }

    /**
     * Saves a revision. An earlier attempt whose answer was lost does not stand in the way.
     *
     * @throws EngineException if it was refused; this still shows what it showed
     */
    public void save(Map<String, String> written, Set<String> removed) {
        try {
            drafts.save(actor, draft.last(), written, removed);
        } catch (EngineException.AlreadyDone meanwhile) {
            ModelFiles there = drafts.files(actor, drafts.draft(actor, id()).last());
            if (!there.equals(there.with(written)) || removed.stream().anyMatch(there.texts()::containsKey)) {
                throw meanwhile;
            }
        }
        draft = drafts.draft(actor, id());
        files = drafts.files(actor, draft.last());
    }

    /** Whether somebody has saved, taken over or closed it since. */
    boolean isBehind() {
        return !drafts.draft(actor, id()).equals(draft);
    }
}
