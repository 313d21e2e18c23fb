package org.chancery.engine.api.workbench;

import static org.chancery.engine.api.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.api.Actor.Role.ANALYST;
import static org.chancery.engine.api.Actor.Role.AUDITOR;
import static org.chancery.engine.api.Permission.Check.OBJECT;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.model.TemplateDescriptor;

/**
 * Manages working copies of services. Each save creates an immutable revision and a ledger record. A draft has one
 * editor at a time; any analyst may take it over, and any reader may comment. Drafts must not contain personal data:
 * like deployments, they are encrypted with the group key, not a subject key.
 *
 * <p>Analysts and administrators can write, and auditors can also read. Others get
 * {@link EngineException.NotPermitted}. Thread-safe.
 */
public interface DraftService {

    int MAX_NAME_LENGTH = 120;
    int MAX_COMMENT_LENGTH = 2_000;
    int MAX_FILES = 200;

    /** Maximum UTF-8 size of one file, the same as for a deployment. */
    int MAX_FILE_BYTES = 2 * 1024 * 1024;

    /** Maximum total size of a revision's files. */
    int MAX_TOTAL_BYTES = 6 * 1024 * 1024;

    /**
     * Creates a draft from a version's files and the most recently released or bundled scenarios. The actor becomes its
     * editor.
     *
     * @param title a short description of the intended change
     * @return the draft id
     */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR},
            denial = "workbench.analysts-only")
    @Command("drafts.create-from-version")
    String createFromVersion(Actor actor, ModelRevisionRef.DeployedVersion base, String title);

    /**
     * Creates a draft from files. If their process is already deployed, the active version is the base.
     *
     * @param service key of the main process
     * @return the draft id
     */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR},
            denial = "workbench.analysts-only")
    @Command("drafts.create")
    String create(Actor actor, String service, String title, Map<String, String> files);

    /**
     * Adds a revision, unless nothing has changed. Only file names and sizes are validated, so a draft may contain
     * errors.
     *
     * @param after the revision that was edited
     * @param written full content by file name
     * @throws EngineException.NotPermitted if the actor is not the editor or the draft is closed
     * @throws EngineException.AlreadyDone if {@code after} is not the latest revision
     */
    @Permission(
            value = OBJECT,
            roles = {ANALYST, ADMINISTRATOR},
            denial = "workbench.analysts-only")
    @Command("drafts.save")
    void save(Actor actor, ModelRevisionRef.DraftRevision after, Map<String, String> written, Set<String> removed);

    /** Adds a revision with the files of an earlier one. */
    @Permission(
            value = OBJECT,
            roles = {ANALYST, ADMINISTRATOR},
            denial = "workbench.analysts-only")
    @Command("drafts.restore")
    void restore(Actor actor, ModelRevisionRef.DraftRevision earlier);

    /** Names a revision, which highlights it in the timeline. */
    @Permission(
            value = OBJECT,
            roles = {ANALYST, ADMINISTRATOR},
            denial = "workbench.analysts-only")
    @Command("drafts.name-revision")
    void nameRevision(Actor actor, ModelRevisionRef.DraftRevision revision, String name);

    /** Makes the actor the editor. The previous editor's saved work is retained. */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR},
            denial = "workbench.analysts-only")
    @Command("drafts.take-over")
    void takeOver(Actor actor, String draft);

    /** Closes a draft, which remains readable. Restricted to its editor. */
    @Permission(
            value = OBJECT,
            roles = {ANALYST, ADMINISTRATOR},
            denial = "workbench.analysts-only")
    @Command("drafts.discard")
    void discard(Actor actor, String draft);

    /** @param element id of an element, rule or field; empty for the file as a whole */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    @Command("drafts.add-comment")
    String addComment(Actor actor, String draft, String file, String element, String text);

    /** Marks a comment as resolved. */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR},
            denial = "workbench.analysts-only")
    @Command("drafts.resolve-comment")
    void resolveComment(Actor actor, String draft, String comment);

    /** Lists the open drafts, then the last 100 closed ones, each most recently changed first. */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    List<Draft> list(Actor actor);

    @Permission(
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    Draft get(Actor actor, String id);

    /** Returns the draft's revisions, newest first. */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    List<Revision> revisions(Actor actor, String draft);

    /** Returns the draft's comments, oldest first. */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    List<Comment> comments(Actor actor, String draft);

    /**
     * Returns the files of a version or revision. Any staff member may read a deployed version (without scenarios); a
     * draft revision requires read access to drafts.
     */
    @Permission(OBJECT)
    ModelFiles files(Actor actor, ModelRevisionRef revision);

    /** Lists the task templates that a model may use. */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    List<TemplateDescriptor> taskTemplates(Actor actor);

    /** Returns the files of a version with the most recently released or bundled scenarios. */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    ModelFiles filesWithScenarios(Actor actor, ModelRevisionRef.DeployedVersion version);

    /**
     * Returns the files of a draft's base version plus its initial scenarios, so that removing a scenario shows up as a
     * change. Empty for a new service.
     */
    default ModelFiles baseFiles(Actor actor, String draft) {
        return get(actor, draft)
                .base()
                .map(version -> files(actor, version)
                        .with(files(actor, new ModelRevisionRef.DraftRevision(draft, 1))
                                .filterBySuffix(ModelFiles.SCENARIO)))
                .orElse(ModelFiles.of(Map.of()));
    }

    enum State {
        OPEN,
        /** Approved, and either deployed or scheduled for deployment. */
        RELEASED,
        DISCARDED
    }

    /**
     * @param service key of the main process
     * @param base the version it was created from; empty for a new service
     * @param editor person id
     * @param revision the latest revision number
     */
    record Draft(
            String id,
            String service,
            String title,
            Optional<ModelRevisionRef.DeployedVersion> base,
            State state,
            String editor,
            int revision,
            Instant changedAt) {

        public ModelRevisionRef.DraftRevision latestRevision() {
            return new ModelRevisionRef.DraftRevision(id, revision);
        }
    }

    /**
     * @param by person id
     * @param name empty if unnamed
     * @param changed names of the files that differ from the previous revision
     * @param restored the revision that it restored, if any
     */
    record Revision(int number, Instant at, String by, String name, List<String> changed, Optional<Integer> restored) {}

    /**
     * @param revision the latest revision when the comment was written
     * @param resolvedBy person id; empty while unresolved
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
