package org.chancery.engine.api.document;

import static org.chancery.engine.api.Permission.Check.OBJECT;
import static org.chancery.engine.api.Permission.Check.PUBLIC;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.AllowsAgents;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.RouteByCase;
import org.chancery.engine.api.RouteById;
import org.jspecify.annotations.Nullable;

/**
 * Manages a case's form drafts, documents, comments and internal status (ADR 0032).
 *
 * <p>Documents are part of the case: the applicant sees all of them, and each appears in the audit trail. Drafts,
 * comments and the internal status are private to an office. Their records do not reference the case, so they appear in
 * none of its audit trails, receipts or proof pages.
 *
 * <p>Methods throw {@link EngineException.NotFound} if the case is not visible to the actor. Thread-safe.
 */
public interface DocumentService {

    /** Maximum length of a comment, in UTF-16 code units. */
    int MAX_COMMENT_LENGTH = 2_000;

    /** Maximum number of comments per user and case, including withdrawn ones. */
    int MAX_COMMENTS = 100;

    /** Maximum number of mentions in one response. */
    int MAX_MENTIONS = 200;

    /** The order of mentions: unread ones first, then the newest. */
    Comparator<Mention> UNREAD_FIRST =
            Comparator.comparing(Mention::isRead).thenComparing(Mention::at, Comparator.reverseOrder());

    /**
     * Returns the user's draft of a task's form, without data about people who have since been erased. A deputy without
     * a draft gets the absent user's.
     *
     * @throws EngineException.NotPermitted unless the user is the assignee or their substitute
     */
    @Permission(OBJECT)
    @AllowsAgents
    Optional<Draft> findDraft(Actor actor, @RouteById String taskId);

    /**
     * Replaces the user's draft without validating it or changing process variables. The draft lasts as long as the
     * task, even if the task is released. Saving identical values creates no record.
     *
     * @param values JSON values by field key; keys that are not form inputs are dropped, and an empty map deletes the
     *     draft
     * @throws EngineException.NotPermitted if the user is not the assignee, the draft exceeds the maximum form size, or
     *     their {@link UploadQuota} is exhausted; the previous draft is retained
     */
    @Permission(OBJECT)
    @Command("documents.save-draft")
    @AllowsAgents
    void saveDraft(Actor actor, @RouteById String taskId, Map<String, Object> values);

    /** Returns the case's documents and comments that the user may see. */
    @Permission(OBJECT)
    @AllowsAgents
    DocumentSet documentSet(Actor actor, @RouteByCase String caseNumber);

    /** Returns the policy for accepted documents. */
    @Permission(PUBLIC)
    DocumentPolicy policy();

    /**
     * Adds a document to an open case. Restricted to the applicant and departments that have or had a task in it. For 15
     * minutes, the clerk who applied at the counter may add documents as the applicant's.
     *
     * @param field the {@linkplain ChecklistItem#field checklist item} that the document is for, or the id of the
     *     open request that it answers. It is ignored if there is neither, or if the document is not the applicant's.
     * @param name the file name; its extension is corrected to match the content
     * @param about {@linkplain Party#id ids} of the {@linkplain DocumentSet#parties parties} whose erasure also erases
     *     the document, besides the applicant and anyone named in the file name; empty for all parties
     * @return the document id
     * @throws EngineException.NotPermitted also if the document violates the {@link #policy} or could not be scanned
     * @throws EngineException.AlreadyDone if the user has already attached an identical document for this item
     */
    @Permission(OBJECT)
    @Command("documents.attach")
    @AllowsAgents
    String attachFor(
            Actor actor, @RouteByCase String caseNumber, String field, String name, byte[] content, Set<String> about);

    /** Attaches a document that is for no item of the checklist. */
    default String attachAbout(Actor actor, String caseNumber, String name, byte[] content, Set<String> about) {
        return attachFor(actor, caseNumber, "", name, content, about);
    }

    /** Attaches a document that is about all parties of the case. */
    default String attach(Actor actor, String caseNumber, String name, byte[] content) {
        return attachAbout(actor, caseNumber, name, content, Set.of());
    }

    /**
     * Returns a document's content, verified against the commitment in its record.
     *
     * @throws EngineException.NotPermitted unless it is shown in the user's {@link #documentSet}
     */
    @Permission(OBJECT)
    @AllowsAgents
    Content content(Actor actor, @RouteByCase String caseNumber, String documentId);

    /** Withdraws the user's own document from an open case. It remains listed as withdrawn. */
    @Permission(OBJECT)
    @Command("documents.withdraw-document")
    @AllowsAgents
    void withdrawDocument(Actor actor, @RouteByCase String caseNumber, String documentId);

    /**
     * Adds a comment, visible to members of the actor's organisation who work on the case and to mentioned users.
     *
     * @param about {@linkplain Party#id ids} of the {@linkplain DocumentSet#parties parties} whose erasure also erases
     *     the comment, besides the applicant and anyone whose full name or number it contains
     * @return the comment id
     * @throws EngineException.NotPermitted if the actor or a mentioned user does not work on the case, or
     *     {@link #MAX_COMMENTS} or the actor's {@link UploadQuota} is exceeded
     */
    @Permission(OBJECT)
    @Command("documents.comment")
    String commentAbout(
            Actor actor, @RouteByCase String caseNumber, String text, List<Actor> mentioned, Set<String> about);

    /** Adds a comment without listing the parties that it is about. */
    default String comment(Actor actor, String caseNumber, String text, List<Actor> mentioned) {
        return commentAbout(actor, caseNumber, text, mentioned, Set.of());
    }

    /** Withdraws the user's own comment and its mentions. It remains listed as withdrawn. */
    @Permission(OBJECT)
    @Command("documents.withdraw-comment")
    @AllowsAgents
    void withdrawComment(Actor actor, @RouteByCase String caseNumber, String commentId);

    /**
     * Returns up to {@link #MAX_MENTIONS} mentions of the user in cases they still work on, sorted by
     * {@link #UNREAD_FIRST}.
     */
    @Permission(OBJECT)
    List<Mention> mentions(Actor actor);

    /** Returns the number of the user's unread {@link #mentions}. */
    @Permission(OBJECT)
    int unreadMentions(Actor actor);

    /** Marks the user's mentions in a case as read. */
    @Permission(OBJECT)
    @Command("documents.mark-mentions-read")
    @AllowsAgents
    void markMentionsRead(Actor actor, @RouteByCase String caseNumber);

    /** Sets an open case's internal status for the actor's organisation. The public status is unchanged. */
    @Permission(OBJECT)
    @Command("documents.set-internal-status")
    void setInternalStatus(Actor actor, @RouteByCase String caseNumber, InternalStatus status);

    /** @param values JSON values by field key; null for a field that was emptied */
    record Draft(Map<String, @Nullable Object> values, Instant savedAt) {}

    /**
     * @param documents oldest first
     * @param canAttach whether the user may add a document now
     * @param internal empty for the applicant and for viewers who do not work on the case
     * @param parties the people whom the user can link to a document or comment, applicant first
     * @param checklist in form order; empty unless the case is open and the user may open the applicant's documents
     */
    record DocumentSet(
            List<Document> documents,
            boolean canAttach,
            Optional<InternalNotes> internal,
            List<Party> parties,
            List<ChecklistItem> checklist) {}

    /**
     * A document that the application form asks for, given the case's current answers.
     *
     * @param field the key of its file field
     * @param labels by language tag
     * @param canSupply whether the user is the applicant, whose documents alone count
     * @param documents those that the applicant has attached for it and not withdrawn
     */
    record ChecklistItem(
            String field, Map<String, String> labels, boolean required, boolean canSupply, List<Document> documents) {

        public boolean isMissing() {
            return required && documents.isEmpty();
        }
    }

    /**
     * A person whom a document or comment can be about.
     *
     * @param id {@link #APPLICANT}, {@link #NEWCOMER} or the name of the person's first field
     * @param labels that field's labels by language tag; empty for the two constants
     * @param name that field's value; empty unless the user may see it
     */
    record Party(String id, Map<String, String> labels, String name) {

        public static final String APPLICANT = "(applicant)";

        /** Any person whom a later form adds to the case; for each list of persons, the next five. */
        public static final String NEWCOMER = "(newcomer)";
    }

    /**
     * Case data that is private to an organisation.
     *
     * @param comments oldest first
     */
    record InternalNotes(InternalStatus status, List<Comment> comments) {}

    /** Indicates whether the user can read a document or comment and, if not, why. */
    enum State {
        SHOWN,
        HIDDEN,
        ERASED,
        /** The key is unavailable: the node was restored without subject keys, or cannot fetch a new key yet. */
        UNREADABLE,
        WITHDRAWN
    }

    /** The file type, detected from the content. */
    enum Type {
        PDF("application/pdf", "pdf"),
        JPEG("image/jpeg", "jpg"),
        PNG("image/png", "png"),
        /** GB/T 33190, in which Chinese authorities issue documents. */
        OFD("application/ofd", "ofd"),
        DOCX("application/vnd.openxmlformats-officedocument.wordprocessingml.document", "docx"),
        XLSX("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", "xlsx"),
        /** Plain text has no signature, so its name must end in {@code .txt}. */
        TXT("text/plain", "txt");

        private final String mediaType;
        private final String extension;

        Type(String mediaType, String extension) {
            this.mediaType = mediaType;
            this.extension = extension;
        }

        public String mediaType() {
            return mediaType;
        }

        public String extension() {
            return extension;
        }
    }

    /**
     * @param name empty unless the document is shown
     * @param size in bytes
     * @param by person id
     * @param scanned whether it was scanned for viruses
     * @param commitment as in its record: HMAC-SHA-256 of the content keyed with the salt, base64url
     * @param salt hexadecimal; empty unless shown
     * @param about the parties whose erasure also erases it; empty unless shown
     */
    record Document(
            String id,
            State state,
            String name,
            Type type,
            int size,
            String by,
            String organisation,
            Instant at,
            boolean scanned,
            String commitment,
            String salt,
            List<Party> about) {

        public Document withAuthor(String personId) {
            return new Document(
                    id, state, name, type, size, personId, organisation, at, scanned, commitment, salt, about);
        }
    }

    /** A document as a file. */
    record Content(String name, Type type, byte[] bytes) {}

    /**
     * @param text empty unless the comment is shown
     * @param by person id
     * @param unread whether it mentions the user and is not marked as read
     */
    record Comment(String id, State state, String text, String by, String organisation, Instant at, boolean unread) {}

    /**
     * A comment that mentions the user.
     *
     * @param title the case title
     * @param fromApplicant whether it is the applicant's message or answer, not a colleague's comment
     */
    record Mention(String caseNumber, String definitionId, String title, Comment comment, boolean fromApplicant) {

        public boolean isRead() {
            return !comment.unread();
        }

        public Instant at() {
            return comment.at();
        }
    }

    /** An office's internal status for a case, separate from the public status. */
    enum InternalStatus {
        NONE,
        EXAMINING,
        AWAITING_OTHER_OFFICE,
        SITE_VISIT,
        LEGAL_REVIEW,
        READY_TO_DECIDE
    }
}
