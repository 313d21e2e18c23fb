package org.chancery.engine.api.erasure;

import static org.chancery.engine.api.Actor.Role.DATA_OFFICER;
import static org.chancery.engine.api.Permission.Check.OBJECT;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.RouteByCase;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.ledger.Receipt;

/**
 * Erases personal data by destroying the subject's keys on every voter. Data encrypted with those keys becomes
 * unreadable in the database, the ledger and all copies, while every proof stays valid.
 *
 * <p>Erasure is irreversible, so it needs two people. A data officer, or the applicant for their own key, requests it
 * with a legal basis, and another data officer confirms it. Neither may be the case's applicant, except when requesting
 * erasure of their own key. Progress is recorded on the case as {@code erasure-requested}, {@code erasure-declined},
 * {@code erasure-confirmed} and, once the keys are destroyed, {@code erased}.
 *
 * <p>A confirmed erasure survives restarts: a node that fails midway resumes it as soon as it can write again.
 */
public interface ErasureService {

    /**
     * Returns the subjects of the case's personal fields, plus the applicant if the case has documents, in no
     * particular order. Restricted to data officers.
     */
    @Permission(roles = DATA_OFFICER, denial = "erasure.officers-only")
    List<DataSubject> dataSubjects(Actor actor, @RouteByCase String caseNumber);

    /**
     * Returns the holds that currently prevent erasing this person. An applicant's key is shared by all their cases, so
     * any of them may impose a hold.
     */
    @Permission(OBJECT)
    List<Hold> holds(Actor actor, String caseNumber, String personId);

    /**
     * Returns the readable documents and comments of the affected cases, and whether the erasure would make each
     * unreadable. Grouped by case, oldest first. Restricted to data officers; content is not disclosed.
     */
    @Permission(roles = DATA_OFFICER, denial = "erasure.officers-only")
    List<AffectedDocument> affectedDocuments(Actor actor, String caseNumber, String personId);

    /**
     * Requests an erasure.
     *
     * @param personId an id from {@link #dataSubjects}; applicants may only specify themselves
     * @param overrideHolds whether to override the current holds; an applicant's own request waits for them to end
     *     instead
     * @return the erasure id
     * @throws EngineException.NotPermitted {@code erasure.held} if a hold applies and is not overridden; the details
     *     list the {@code cases}
     */
    @Permission(OBJECT)
    @Command("erasures.request")
    String request(Actor actor, String caseNumber, String personId, LegalBasis legalBasis, boolean overrideHolds);

    /** Withdraws a request (as its requester) or declines it (as a data officer who is not the applicant). */
    @Permission(OBJECT)
    @Command("erasures.decline")
    void decline(Actor actor, String erasureId);

    /**
     * Confirms another user's request and executes it. Keys are resolved now and include those of entries removed from
     * the person's list. Takes up to ten seconds longer if a voter is slow.
     *
     * @return the erasure in state {@link State#ERASED}, or {@link State#CONFIRMED} if no quorum has destroyed the keys
     *     yet
     * @throws EngineException.NotPermitted {@code erasure.held} if a hold applies that the request did not override,
     *     including a case submitted after the request
     */
    @Permission(value = OBJECT, roles = DATA_OFFICER, denial = "erasure.officers-only")
    @Command(value = "erasures.confirm", onRetry = "get")
    Erasure confirm(Actor actor, String erasureId);

    /**
     * Lists up to 500 erasures, undecided ones first, then newest first. Data officers see all of them; other users see
     * their own.
     */
    @Permission(OBJECT)
    List<Erasure> list(Actor actor);

    /** @throws EngineException.NotFound unless the erasure is in the user's {@link #list} */
    default Erasure get(Actor actor, String erasureId) {
        return list(actor).stream()
                .filter(erasure -> erasure.id().equals(erasureId))
                .findFirst()
                .orElseThrow(() -> new EngineException.NotFound("erasure", erasureId));
    }

    /**
     * Returns the erasure certificate: the receipt for the case's latest record that the keys are erased. The record
     * contains the legal basis, pseudonyms of the case, keys, requester and confirmer, and the voters that have
     * destroyed their copies. Restricted to data officers, the requester and the applicant.
     *
     * @throws EngineException.NotFound if the erasure has not been executed yet
     */
    @Permission(OBJECT)
    Receipt certificate(Actor actor, String erasureId);

    /**
     * The public legal basis of an erasure. See Art 47 of the Personal Information Protection Law of the PRC, and ADR
     * 0006.
     */
    enum LegalBasis {
        /** The person requests erasure and the purpose of processing has been fulfilled. */
        PERSON_REQUEST,
        /** The person withdrew their consent to processing. */
        CONSENT_WITHDRAWN,
        /** The retention period has ended. Rejected if it has not, or if the model defines none. */
        RETENTION_ENDED,
        /** The data should not have been processed. */
        UNLAWFUL_PROCESSING,
        /** A court or higher authority ordered the erasure. */
        COURT_ORDER
    }

    /** The state of an erasure. */
    enum State {
        REQUESTED,
        DECLINED,
        /** Confirmed; the keys are about to be destroyed. */
        CONFIRMED,
        /** The keys are destroyed on a quorum of the voters. */
        ERASED
    }

    /**
     * A person whose personal fields a case contains.
     *
     * @param id the opaque id in the subject key store
     * @param applicant whether this is the applicant, whose key is shared by all their cases
     * @param former whether the person was removed from a list; they are erased together with any other member of that
     *     list
     * @param erased whether their key was erased
     * @param fields the fields encrypted with that key. List entries show their distinguishing values, except numbers
     *     as long as telephone or identity numbers; all other values are hidden
     */
    record DataSubject(String id, boolean applicant, boolean former, boolean erased, List<CaseService.Field> fields) {}

    /**
     * A document or comment that an erasure may affect.
     *
     * @param by person id
     * @param becomesUnreadable whether it would be unreadable after the erasure
     */
    record AffectedDocument(
            String caseNumber, Kind kind, String by, String organisation, Instant at, boolean becomesUnreadable) {

        /** The type of the item. */
        public enum Kind {
            DOCUMENT,
            COMMENT
        }
    }

    /** The reason data must be retained. */
    enum HoldKind {
        /** The case is running. */
        OPEN_CASE,
        /** The model's {@code retentionDays} have not elapsed since the case ended. */
        RETENTION,
        /** The case is under a {@link LegalHold}, which no request can override. */
        LEGAL_HOLD
    }

    /** @param until when the hold ends; empty if not yet known */
    record Hold(HoldKind kind, String caseNumber, Optional<Instant> until) {}

    /** The progress of an erasure of any kind. */
    interface Progress {

        String id();

        LegalBasis legalBasis();

        State state();

        /** Returns the requester's person id. */
        String requestedBy();

        Instant requestedAt();

        /** Returns the id of the user who confirmed or declined; empty while undecided. */
        String decidedBy();

        Optional<Instant> decidedAt();

        Optional<Instant> erasedAt();

        /** Returns the voters that have removed the keys from all their files. */
        List<String> purged();

        /** Returns the voters that had not yet destroyed their copies because they were offline or slow. */
        List<String> pending();
    }

    /**
     * An erasure in one case.
     *
     * @param person the person to erase; see {@link DataSubject#id}
     * @param keys all keys that it erases; empty until confirmed
     * @param overriddenHolds the kinds of hold that it overrides
     */
    record Erasure(
            String id,
            String caseNumber,
            String person,
            Set<String> keys,
            LegalBasis legalBasis,
            Set<HoldKind> overriddenHolds,
            State state,
            String requestedBy,
            Instant requestedAt,
            String decidedBy,
            Optional<Instant> decidedAt,
            Optional<Instant> erasedAt,
            List<String> purged,
            List<String> pending)
            implements Progress {

        public Erasure {
            keys = Set.copyOf(keys);
            overriddenHolds = Set.copyOf(overriddenHolds);
            purged = List.copyOf(purged);
            pending = List.copyOf(pending);
        }
    }

    /**
     * Prevents every erasure that would affect a case, open or archived, until the hold is released. Its public record
     * does not name the case.
     *
     * @throws EngineException.AlreadyDone if the case is already under a hold
     */
    @Permission(roles = DATA_OFFICER, denial = "erasure.officers-only")
    @Command("erasures.place-hold")
    void placeLegalHold(Actor actor, @RouteByCase String caseNumber, HoldReason reason);

    /** @throws EngineException.AlreadyDone if the case is not under a hold */
    @Permission(roles = DATA_OFFICER, denial = "erasure.officers-only")
    @Command("erasures.release-hold")
    void releaseLegalHold(Actor actor, @RouteByCase String caseNumber);

    @Permission(roles = DATA_OFFICER, denial = "erasure.officers-only")
    Optional<LegalHold> findLegalHold(Actor actor, @RouteByCase String caseNumber);

    /** Why a case must be preserved. */
    enum HoldReason {
        LITIGATION,
        INVESTIGATION,
        AUDIT
    }

    /** @param by the person id of the data officer who placed it */
    record LegalHold(HoldReason reason, String by, Instant at) {}
}
