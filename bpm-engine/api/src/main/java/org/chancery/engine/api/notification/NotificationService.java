package org.chancery.engine.api.notification;

import static org.chancery.engine.api.Permission.Check.NODE;
import static org.chancery.engine.api.Permission.Check.PUBLIC;
import static org.chancery.engine.api.Permission.Check.SELF;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.NextAction;

/**
 * Manages notifications to applicants (ADR 0037). Each change to a case's public state creates one notification in the
 * same transaction, as does a missed deadline. A notification contains no personal data and no text; the text is
 * rendered when it is shown or sent. Users can access only their own. Thread-safe.
 */
public interface NotificationService {

    /** Maximum number of notifications in one response. */
    int MAX_RESULTS = 500;

    /** The languages in which notifications are sent. */
    Set<String> LANGUAGES = Set.of("zh-CN", "en");

    /** Maximum number of verification codes per user and channel within 24 hours of the first. */
    int MAX_CODES_PER_DAY = 5;

    /** The lifetime of a verification code. */
    Duration CODE_VALIDITY = Duration.ofMinutes(30);

    /** Name suffix of the personal fields that hold an address, as listed by {@link ErasureService}. */
    String ADDRESS_FIELD = "@notices";

    Comparator<CaseNotification> NEWEST_FIRST = Comparator.comparing(CaseNotification::at)
            .thenComparing(CaseNotification::caseNumber)
            .thenComparing(CaseNotification::number)
            .reversed();

    /** Returns up to {@link #MAX_RESULTS} of the user's notifications, newest first. */
    @Permission(SELF)
    List<CaseNotification> list(Actor actor, int limit);

    /** Returns the number of the user's unread notifications. */
    @Permission(SELF)
    int unreadCount(Actor actor);

    /**
     * @param ids {@linkplain CaseNotification#id notification ids}; those already read or belonging to other users are
     *     ignored
     */
    @Permission(SELF)
    @Command("notifications.mark-read")
    void markRead(Actor actor, Set<String> ids);

    /** Returns the names of this node's channels. */
    @Permission(PUBLIC)
    List<String> channels();

    /**
     * Returns the user's verified contacts; empty once the user is erased. The confirmed e-mail address of the account
     * is among them, until the user confirms another address for that channel or unsubscribes from it.
     */
    @Permission(SELF)
    List<Contact> contacts(Actor actor);

    /** Returns the user's addresses awaiting verification, at most one per channel. */
    @Permission(SELF)
    List<Contact> unverifiedContacts(Actor actor);

    /**
     * Sends a verification code to an address and invalidates any earlier code for the channel. Until the address is
     * {@linkplain #confirmContact confirmed}, notifications still go to the previous one. The address is encrypted with
     * the applicant's key. Waits at most a few seconds for the channel.
     *
     * @throws EngineException.InvalidInput if the address is invalid for the channel, or the channel or language is
     *     unknown
     * @throws EngineException.NotPermitted if the user has no case (erasure is only possible through a case), has
     *     already requested {@link #MAX_CODES_PER_DAY} codes, or the channel immediately rejects the code
     */
    @Permission(SELF)
    @Command("notifications.request-verification")
    void requestVerification(Actor actor, Contact contact);

    /**
     * Confirms the pending address, and sends it each open case's latest notification that has not gone through this
     * channel. May be repeated while the code is valid.
     *
     * @throws EngineException.InvalidInput if the code is wrong or no longer valid; it expires after
     *     {@link #CODE_VALIDITY} or five wrong attempts
     */
    @Permission(SELF)
    @Command("notifications.confirm-contact")
    void confirmContact(Actor actor, String channel, String code);

    /**
     * Copies an address confirmed in one shard to another. Internal; no endpoint exposes it.
     *
     * @throws EngineException.NotPermitted from the sharded engine, unless the address is among the {@link #contacts}
     */
    @Permission(NODE)
    @Command("notifications.replicate-contact")
    void replicateContact(Actor actor, Contact contact);

    /** Stops sending through a channel, also to the account's address, and invalidates its verification code. */
    @Permission(SELF)
    @Command("notifications.unsubscribe")
    void unsubscribe(Actor actor, String channel);

    /** The event that caused a notification. */
    enum Kind {
        RECEIVED,
        /** The office has opened the case after an upheld appeal. */
        REOPENED,
        /** The case waits for its applicant. */
        ASKED,
        /** There is a new next action, or its date has moved. */
        TASK,
        /** A next action is still open. */
        REMINDER,
        /** The case is back with the office. */
        CONTINUED,
        PAUSED,
        RESUMED,
        /** The promised or the statutory date has moved. */
        RESCHEDULED,
        /** The announced deadline has passed. */
        LATE,
        /** A decision was made, but steps remain. */
        DECIDED,
        CLOSED,
        /** A member of staff has written. Only the case page shows the text. */
        MESSAGE,
        /** A text from the service's model. */
        NOTICE,
        /** A document cannot be printed until the office has a font for one of its characters. */
        DOCUMENT_DELAYED,
        DOCUMENT_READY
    }

    /**
     * @param number the sequence number within the case, starting at 1
     * @param status the case's status at that time
     * @param due the deadline for the next step; empty if there is none or it is unknown
     * @param deliveries the delivery status by name of each target channel
     * @param texts the text of a {@link Kind#NOTICE} by language tag; otherwise empty
     * @param action what the recipient had to do next at that time; {@code due} is then its date
     */
    record CaseNotification(
            String caseNumber,
            int number,
            String definitionId,
            Kind kind,
            CaseService.Status status,
            Instant at,
            Optional<Instant> due,
            boolean read,
            Map<String, DeliveryStatus> deliveries,
            Map<String, String> texts,
            Optional<NextAction> action) {

        /** Returns an id that is stable across nodes and attempts. It has letters, digits, hyphens and one dot. */
        public String id() {
            return caseNumber + "." + number;
        }

        /**
         * Returns the texts of the case's process. If the action is a step of a called process, its texts are added.
         *
         * @param texts returns the texts for a definition id
         */
        public Map<String, String> modelTexts(Function<String, Map<String, String>> texts) {
            Map<String, String> all = new HashMap<>();
            action.ifPresent(step -> all.putAll(texts.apply(step.definitionId())));
            all.putAll(texts.apply(definitionId));
            return all;
        }
    }

    /** The delivery status of a notification in one channel. */
    enum DeliveryStatus {
        WAITING,
        /** Being sent, or sent with an unknown outcome. Never retried. */
        UNCONFIRMED,
        SENT,
        /** Permanently rejected, abandoned after a day of retries, or its address was removed. */
        NOT_SENT
    }

    /** @param language one of {@link #LANGUAGES}, or {@link #ALL_LANGUAGES} for the address of an account */
    record Contact(String channel, String address, String language) {

        /** The BCP 47 tag for several languages. An account has no language, so its address gets all of them. */
        public static final String ALL_LANGUAGES = "mul";

        /** Returns whether this is the account's address, which applies until the user makes a choice. */
        public boolean isDefault() {
            return language.equals(ALL_LANGUAGES);
        }

        /** Returns the languages of a message, in order. */
        public List<String> languages() {
            return isDefault() ? List.of("zh-CN", "en") : List.of(language);
        }

        /** Omits the address, because arguments may be logged. */
        @Override
        public String toString() {
            return "Contact[" + channel + ", " + language + "]";
        }
    }
}
