package org.chancery.engine;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What lies in a case's folder besides its forms: drafts, documents, comments, the office's own status (ADR 0032).
 *
 * <p>Documents are part of the case: its applicant sees them all, and its trail tells of each. Drafts, comments and the
 * internal status are an office's own. Their records name no case, so no trail, receipt or page of a case holds them.
 *
 * <p>A case that the actor may not know of is answered with {@link EngineException.NotFound}. Any thread may call.
 */
public interface Papers {

    /** Of a comment, in UTF-16 units. */
    int LONGEST_COMMENT = 2_000;

    /** As many comments as one person may write in one case, withdrawn ones included. */
    int MOST_COMMENTS = 100;

    /** As many mentions as one answer holds. */
    int MOST = 200;

    /** The order of mentions: unread ones first, then the newest. */
    Comparator<Mention> UNREAD_FIRST =
            Comparator.comparing(Mention::read).thenComparing(Mention::at, Comparator.reverseOrder());

    /**
     * What this person has saved of a task's form, without what is about somebody who was erased since. A deputy
     * who has saved nothing yet is given the draft of whom they stand in for.
     *
     * @throws EngineException.NotPermitted unless they hold the task, or stand in for whoever does
     */
    Optional<Draft> draft(Actor actor, String taskId);

    /**
     * Replaces this person's draft. Nothing is validated, and no variable of the process is touched. It stays while the
     * task does, also if the task is given back. Saving the same again makes no record.
     *
     * @param values JSON values by field key; what the form does not take in is dropped, and none removes the draft
     * @throws EngineException.NotPermitted unless they hold the task, if it is longer than any form can be, or
     *     beyond their {@link Allowance}; the last draft stays then
     */
    @Changes
    void saveDraft(Actor actor, String taskId, Map<String, Object> values);

    /** A case's papers, as far as this person may see them. */
    Folder folder(Actor actor, String caseNumber);

    /** Which documents are taken in. */
    DocumentRules rules();

    /**
     * Adds a document to an open case; for its applicant, and for departments that have or had a task in it.
     *
     * @param name the file's; its ending is made to fit what the content is
     * @param about {@linkplain Party#id ids} of the {@linkplain Folder#parties parties} with any of whom it is to be
     *     erased, as it is with the applicant and whomever its name names; if there are none, all of them
     * @return the document's id
     * @throws EngineException.NotPermitted also if it offends against the {@link #rules}, or could not be scanned
     * @throws EngineException.AlreadyDone if this person has attached the very same already
     */
    @Changes
    String attachAbout(Actor actor, String caseNumber, String name, byte[] content, Set<String> about);

    /** Attaches a document that is about all parties of the case. */
    @Changes
    default String attach(Actor actor, String caseNumber, String name, byte[] content) {
        return attachAbout(actor, caseNumber, name, content, Set.of());
    }

    /**
     * A document's content, checked against the commitment in its record.
     *
     * @throws EngineException.NotPermitted unless this person's {@link #folder} shows it
     */
    Content content(Actor actor, String caseNumber, String documentId);

    /** Takes back a document that this person attached, while the case is open. That there was one stays known. */
    @Changes
    void withdrawDocument(Actor actor, String caseNumber, String documentId);

    /**
     * Adds a comment, for those of the actor's organisation who work on the case, and for whoever it mentions.
     *
     * @param about {@linkplain Party#id ids} of the {@linkplain Folder#parties parties} with any of whom it is to be
     *     erased, as it is with the applicant and whomever it names by a whole name or number
     * @return the comment's id
     * @throws EngineException.NotPermitted if the actor, or somebody mentioned, does not work on the case; beyond
     *     {@link #MOST_COMMENTS} or their {@link Allowance}
     */
    @Changes
    String commentAbout(Actor actor, String caseNumber, String text, List<Actor> mentioned, Set<String> about);

    /** Adds a comment without listing the parties that it is about. */
    @Changes
    default String comment(Actor actor, String caseNumber, String text, List<Actor> mentioned) {
        return commentAbout(actor, caseNumber, text, mentioned, Set.of());
    }

    /** Takes back a comment of this person's own, with its mentions. That there was one stays known. */
    @Changes
    void withdrawComment(Actor actor, String caseNumber, String commentId);

    /** Where this person was mentioned, in cases that they still work on: {@link #UNREAD_FIRST}, {@link #MOST}. */
    List<Mention> mentions(Actor actor);

    /** How many of their {@link #mentions} are unread. */
    int unreadMentions(Actor actor);

    /** This person has read the comments of a case that mention them. */
    @Changes
    void readMentions(Actor actor, String caseNumber);

    /** Says how the actor's organisation stands with an open case. Its public status stays as it is. */
    @Changes
    void setInternalStatus(Actor actor, String caseNumber, InternalStatus status);

    /** @param values JSON values by field key; null for a field that was emptied */
    record Draft(Map<String, Object> values, Instant savedAt) {}

    /**
     * @param documents oldest first
     * @param mayAttach whether this person may add one now
     * @param internal empty for the applicant, and for whoever sees the case without working on it
     * @param parties whom this person can say that a paper is about, the applicant first
     */
    record Folder(List<Document> documents, boolean mayAttach, Optional<Internal> internal, List<Party> parties) {}

    /**
     * Somebody whom a paper can be about.
     *
     * @param id {@link #APPLICANT}, {@link #NEWCOMER}, or the name of the person's first field
     * @param labels of that field by language tag; none for the other two
     * @param name what it holds; empty unless the reader may see that
     */
    record Party(String id, Map<String, String> labels, String name) {

        public static final String APPLICANT = "(applicant)";

        /** Whoever a later form brings into the case; of each list of persons the next five. */
        public static final String NEWCOMER = "(newcomer)";
    }

    /** What an organisation keeps to itself. @param comments oldest first */
    record Internal(InternalStatus status, List<Comment> comments) {}

    /** Whether what somebody attached or wrote can be read by this person, or why not. */
    enum State {
        SHOWN,
        HIDDEN,
        ERASED,
        /** Its key is not here: the node was restored without the keys of persons, or cannot get a new one yet. */
        UNREADABLE,
        WITHDRAWN
    }

    /** What a document is, by its content. */
    enum Type {
        PDF("application/pdf", "pdf"),
        JPEG("image/jpeg", "jpg"),
        PNG("image/png", "png"),
        /** GB/T 33190, in which Chinese authorities issue documents. */
        OFD("application/ofd", "ofd"),
        DOCX("application/vnd.openxmlformats-officedocument.wordprocessingml.document", "docx"),
        XLSX("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", "xlsx");

        private final String media;
        private final String ending;

        Type(String media, String ending) {
            this.media = media;
            this.ending = ending;
        }

        public String media() {
            return media;
        }

        public String ending() {
            return ending;
        }
    }

    /**
     * @param name empty unless it is shown
     * @param size in bytes
     * @param by person id
     * @param scanned whether a virus scanner has seen it
     * @param commitment as its record has it: HMAC-SHA-256 of the content under the salt, base64url
     * @param salt in hexadecimal; empty unless it is shown
     * @param about those of the folder's parties with any of whom it is erased; none unless it is shown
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
            List<Party> about) {}

    /** A document as a file. */
    record Content(String name, Type type, byte[] bytes) {}

    /**
     * @param text empty unless it is shown
     * @param by person id
     * @param unread whether it mentions the reader, who has not said that they have read it
     */
    record Comment(String id, State state, String text, String by, String organisation, Instant at, boolean unread) {}

    /** A comment that mentions the reader. @param title what its case is about */
    record Mention(String caseNumber, String title, Comment comment) {

        public boolean read() {
            return !comment.unread();
        }

        public Instant at() {
            return comment.at();
        }
    }

    /** How an office stands with a case, beside what the public is told. */
    enum InternalStatus {
        NONE,
        EXAMINING,
        AWAITING_OTHER_OFFICE,
        SITE_VISIT,
        LEGAL_REVIEW,
        READY_TO_DECIDE
    }
}
