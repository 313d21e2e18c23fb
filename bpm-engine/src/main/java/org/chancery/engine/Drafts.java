package org.chancery.engine;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Working copies of services. Each save is a revision and a record, and none is ever changed. A draft has one editor at
 * a time; any analyst may take it over, and whoever may read it may comment. A draft is no place for personal data: it
 * is sealed for the group like a deployment, under no person's key.
 *
 * <p>Analysts and administrators write; auditors read too. All others get {@link EngineException.NotPermitted}. For any
 * thread.
 */
public interface Drafts {

    int LONGEST_NAME = 120;
    int LONGEST_COMMENT = 2_000;
    int MOST_FILES = 200;

    /** Of one file in UTF-8, as at a deployment. */
    int MOST_FILE_BYTES = 2 * 1024 * 1024;

    /** Of all files of a revision. */
    int MOST_BYTES = 6 * 1024 * 1024;

    /**
     * Begins a draft with the files of a version, and the scenarios that were put in force or shipped last. The actor is
     * its editor.
     *
     * @param title what is to be changed, in a few words
     * @return its id
     */
    @Changes
    String begin(Actor actor, Edition.Deployed base, String title);

    /**
     * Begins a draft from files. If their process is in force already, that version is its base.
     *
     * @param service key of its main process
     * @return its id
     */
    @Changes
    String create(Actor actor, String service, String title, Map<String, String> files);

    /**
     * Adds a revision; none if nothing differs from the last. Nothing is checked but names and sizes: a draft may be
     * wrong.
     *
     * @param after the revision that was changed
     * @param written file name to its whole content
     * @throws EngineException.NotPermitted if the actor is not the editor, or the draft is closed
     * @throws EngineException.AlreadyDone if {@code after} is not the last revision
     */
    @Changes
    void save(Actor actor, Edition.Drafted after, Map<String, String> written, Set<String> removed);

    /** Adds a revision with the files of an earlier one. */
    @Changes
    void restore(Actor actor, Edition.Drafted earlier);

    /** Gives a revision a name, by which it stands out in the timeline. */
    @Changes
    void name(Actor actor, Edition.Drafted revision, String name);

    /** Makes the actor the editor. All that the last one saved stays. */
    @Changes
    void takeOver(Actor actor, String draft);

    /** Closes a draft, which can still be read. For its editor. */
    @Changes
    void discard(Actor actor, String draft);

    /** @param element id of an element, rule or field; empty for the file as a whole */
    @Changes
    String comment(Actor actor, String draft, String file, String element, String text);

    /** Marks a comment as dealt with. */
    @Changes
    void resolve(Actor actor, String draft, String comment);

    /** The open ones, then the last hundred that were closed; each the last changed first. */
    List<Draft> list(Actor actor);

    Draft draft(Actor actor, String id);

    /** The newest first. */
    List<Revision> timeline(Actor actor, String draft);

    /** The oldest first. */
    List<Comment> comments(Actor actor, String draft);

    /** Those of a version, without scenarios, anybody of the office may read; a revision's, whoever may read drafts. */
    ModelFiles files(Actor actor, Edition edition);

    /**
     * What a draft began with: its base, and the scenarios that came with it, so that whoever drops one is seen to. No
     * files for a new service.
     */
    default ModelFiles base(Actor actor, String draft) {
        return draft(actor, draft)
                .base()
                .map(version -> files(actor, version)
                        .with(files(actor, new Edition.Drafted(draft, 1)).ending(ModelFiles.SCENARIO)))
                .orElse(ModelFiles.of(Map.of()));
    }

    enum State {
        OPEN,
        /** It was approved: it is in force, or will be. */
        ENACTED,
        DISCARDED
    }

    /**
     * @param service key of its main process
     * @param base what it began with; empty for a new service
     * @param editor person id
     * @param revision the last
     */
    record Draft(
            String id,
            String service,
            String title,
            Optional<Edition.Deployed> base,
            State state,
            String editor,
            int revision,
            Instant changedAt) {

        public Edition.Drafted last() {
            return new Edition.Drafted(id, revision);
        }
    }

    /**
     * @param by person id
     * @param name empty if it has none
     * @param changed names of the files that differ from the revision before
     * @param restored the revision whose files it took, if it did
     */
    record Revision(int number, Instant at, String by, String name, List<String> changed, Optional<Integer> restored) {}

    /**
     * @param revision the last when it was written
     * @param resolvedBy person id; empty while it is open
     */
    record Comment(
            String id,
            String file,
            String element,
            String text,
            String by,
            Instant at,
            int revision,
            Optional<String> resolvedBy) {}
}
