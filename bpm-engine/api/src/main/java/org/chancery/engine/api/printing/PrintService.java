package org.chancery.engine.api.printing;

import static org.chancery.engine.api.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.api.Actor.Role.PROCESS_OPERATOR;
import static org.chancery.engine.api.Permission.Check.NODE;
import static org.chancery.engine.api.Permission.Check.OBJECT;
import static org.chancery.engine.api.Permission.Check.PUBLIC;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.AllowsAgents;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.RouteByCase;
import org.chancery.engine.api.RouteById;

/**
 * Provides the letters of a case, and keeps the files that were made of letters and certificates. A letter is derived
 * from the case's records, so it costs nothing until someone downloads it. Thread-safe.
 */
public interface PrintService {

    /** The largest file that fits into one record. */
    int MAX_FILE_BYTES = 1024 * 1024;

    /** The template of every kind of letter for which a pack has no other. */
    String LETTER_TEMPLATE = "letter";

    /** The key of the field with the text of a clerk's request for corrections. Its label is their department. */
    String REQUEST_FIELD = "#request";

    /** The key of a field with a notice of the model. Its value is a map of texts by language tag. */
    String NOTICE_FIELD = "#notice";

    /** The key of a field with the name to which the letter is addressed, in place of the applicant's. */
    String ADDRESSEE_FIELD = "#addressee";

    /** What a letter's template can print, besides the values of every document. */
    Set<String> LETTER_FIELDS =
            Set.of("documentNumber", "caseNumber", "serviceName", "applicantName", "legalBasis", "appealText");

    /** Returns a case's letters, oldest first. Only its applicant has any. */
    @Permission(OBJECT)
    @AllowsAgents
    List<Letter> listLetters(Actor actor, @RouteByCase String caseNumber);

    /**
     * Returns what a letter said on its day.
     *
     * @throws EngineException.NotFound unless it is among the user's {@link #listLetters letters}
     */
    @Permission(OBJECT)
    @AllowsAgents
    DocumentContent readLetter(Actor actor, @RouteByCase String caseNumber, int number);

    /** Returns the source of the template {@code TYPE.html} that was deployed with a version of a service. */
    @Permission(NODE)
    Optional<String> findTemplate(@RouteById String definitionId, String type);

    /** Returns the stored file of this name; empty if there is none, or one of its subjects was erased. */
    @Permission(NODE)
    Optional<byte[]> findFile(@RouteByCase String caseNumber, String name);

    /**
     * Stores a file in the ledger, encrypted with its subjects' keys. Does nothing if {@link #findFile} finds one, so
     * that the first of two simultaneous downloads wins. On a shared ledger, each organisation finds only its own files.
     *
     * @param content up to {@link #MAX_FILE_BYTES}
     * @throws EngineException.NotPermitted if a subject has been erased
     */
    @Permission(NODE)
    @Command(value = "printing.store-file", executor = Command.Executor.ORIGIN)
    void storeFile(
            Actor downloader, @RouteByCase String caseNumber, IssuedFile file, Set<String> subjects, byte[] content);

    /** Finds a file of this shard by its SHA-256 in hex, also after an erasure. */
    @Permission(NODE)
    Optional<IssuedFile> findFileByHash(String sha256);

    /** Returns the characters that this node cannot print, such as {@code 𠮷 (U+20BB7)}; empty if there are none. */
    @Permission(PUBLIC)
    String findMissingCharacters(String text);

    /**
     * Opens an incident for a document with characters that no font has, and tells the people in its case. Does
     * nothing if it has one. The leader closes the incident when it can print them.
     */
    @Permission(NODE)
    @Command("printing.report-waiting")
    void reportWaiting(
            Actor downloader, @RouteByCase String caseNumber, String name, Set<String> subjects, String text);

    /** Returns the names of a case's documents that wait for a font. */
    @Permission(NODE)
    Set<String> findWaiting(@RouteByCase String caseNumber);

    /** Returns this shard's oldest 1,000 incidents, grouped by their characters. They name no case, because a rare character is part of a name. */
    @Permission(
            roles = {ADMINISTRATOR, PROCESS_OPERATOR},
            denial = "operation.role")
    List<FontIncident> listIncidents(Actor actor);

    /** The formal steps of a case. */
    enum LetterKind {
        RECEIPT,
        ACCEPTANCE,
        CORRECTIONS,
        GRANT,
        REFUSAL,
        /** The case was terminated after a grant. */
        REVOCATION,
        /** The case ended in another way, at a step that chooses fields for a letter. */
        RESULT,
        /** A notice that chooses fields for a letter, such as a demand for payment. */
        NOTICE;

        /** Returns whether its letters state the outcome of a case. */
        public boolean isDecision() {
            return this == GRANT || this == REFUSAL || this == REVOCATION || this == RESULT;
        }

        /** Returns the {@linkplain DocumentContent#type type} of its letters, such as {@code letter-refusal}. */
        public String type() {
            return LETTER_TEMPLATE + "-" + name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * @param number its position in the case, from 1
     * @param leaf the record of its step
     */
    record Letter(int number, LetterKind kind, LocalDate date, long leaf) {

        /** Returns the {@linkplain DocumentContent#name name} of the document. */
        public String name() {
            return kind.type() + "-" + leaf + "-" + number;
        }
    }

    /**
     * What anyone who has a file may learn about it.
     *
     * @param name the document's name and the file's extension
     * @param checkPath the public page that says whether the document is valid today; may be empty
     */
    record IssuedFile(String name, String department, LocalDate issuedOn, String checkPath) {}

    /** @param characters as {@link #findMissingCharacters} returns them */
    record FontIncident(String characters, int documents, Instant since) {}
}
