package org.chancery.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What applicants are told (ADR 0037). Each change of what the public sees of a case makes one notice, in the transaction
 * that makes the change; so does a date that passes. A notice holds no personal data and no words: those are put when it
 * is shown or sent. Everybody is answered with their own only. Thread-safe.
 */
public interface Notices {

    /** As many notices as one answer holds. */
    int MOST = 500;

    /** The languages in which notices are sent. */
    Set<String> LANGUAGES = Set.of("zh-CN", "en");

    /** So many codes one person can have sent through a channel, in the 24 hours from the first. */
    int CODES_A_DAY = 5;

    /** How long a code confirms its address. */
    Duration CODE_LIFE = Duration.ofMinutes(30);

    /** How the name of a personal field ends that holds an address, as {@link Erasures} lists it. */
    String ADDRESS_FIELD = "@notices";

    Comparator<Notice> NEWEST_FIRST = Comparator.comparing(Notice::at)
            .thenComparing(Notice::caseNumber)
            .thenComparing(Notice::number)
            .reversed();

    /** This person's notices, newest first, {@link #MOST} at most. */
    List<Notice> list(Actor actor, int limit);

    /** How many of them they have not marked as read. */
    int unread(Actor actor);

    /** @param ids {@linkplain Notice#id of notices}; those of other persons, and those that are read, are passed over */
    @Changes
    void markRead(Actor actor, Set<String> ids);

    /** The names of the channels through which this node sends. */
    List<String> channels();

    /** Where this person is reached; nothing once they are erased. */
    List<Contact> contacts(Actor actor);

    /** The addresses of this person that wait for their code, one at most for each channel. */
    List<Contact> offered(Actor actor);

    /**
     * Sends a code to an address, and nothing else until that is {@linkplain #confirm confirmed}; meanwhile notices go
     * where they went. The address is sealed under the applicant's key. An earlier code of this channel is void. Waits a
     * few seconds at most for the channel.
     *
     * @throws EngineException.InvalidInput if the channel cannot use the address, or there is no such channel or language
     * @throws EngineException.NotPermitted if they have no case, through which alone they could be erased; if they asked
     *     for {@link #CODES_A_DAY} codes already; or if the channel says at once that it did not take the code
     */
    @Changes
    void offer(Actor actor, Contact contact);

    /**
     * Has notices sent to the address that was offered, and with them the newest of each open case that has not gone this
     * way. May be repeated while the code holds.
     *
     * @throws EngineException.InvalidInput if it is not that code, or none holds: it does for {@link #CODE_LIFE}, and until
     *     five wrong ones were tried
     */
    @Changes
    void confirm(Actor actor, String channel, String code);

    /**
     * For the nodes themselves, and offered by no way in: gives a shard an address that was confirmed in another one.
     *
     * @throws EngineException.NotPermitted by the engine of all shards, unless it is among the {@link #contacts}
     */
    @Changes
    void sendTo(Actor actor, Contact contact);

    /** Nothing more is sent to this person through a channel, and its code is void. */
    @Changes
    void stopSending(Actor actor, String channel);

    /** What happened. */
    enum Kind {
        RECEIVED,
        /** The case waits for its applicant. */
        ASKED,
        /** It is the office's turn again. */
        CONTINUED,
        PAUSED,
        RESUMED,
        /** The promised or the statutory date has moved. */
        RESCHEDULED,
        /** The date that was told has passed. */
        LATE,
        /** There is a decision, and something is left to do. */
        DECIDED,
        CLOSED
    }

    /**
     * @param number counts the notices of its case, from 1
     * @param status of the case at that moment
     * @param due by when the next thing is to happen; empty if nothing is, or nobody can tell
     * @param deliveries what became of it, by the name of each channel that it was meant for
     */
    record Notice(
            String caseNumber,
            int number,
            String definitionId,
            Kind kind,
            Cases.Status status,
            Instant at,
            Optional<Instant> due,
            boolean read,
            Map<String, Delivery> deliveries) {

        /** The same on every node and at every attempt; letters, digits, hyphens and a point. */
        public String id() {
            return caseNumber + "." + number;
        }
    }

    /** What became of a notice in one channel. */
    enum Delivery {
        WAITING,
        /** It is being handed over, or was and nobody learnt the outcome. It is never sent again. */
        UNCONFIRMED,
        SENT,
        /** Refused for good, tried for a day, or its address is gone. */
        NOT_SENT
    }

    /** @param language one of {@link #LANGUAGES} */
    record Contact(String channel, String address, String language) {

        /** Without the address: arguments may be logged. */
        @Override
        public String toString() {
            return "Contact[" + channel + ", " + language + "]";
        }
    }
}
