package org.chancery.features.voting;

import static org.chancery.engine.api.Permission.Check.OBJECT;
import static org.chancery.engine.api.Permission.Check.PUBLIC;
import static org.chancery.engine.api.Permission.Check.SELF;

import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.Permission;
import org.chancery.features.voting.belenios.TallyRules;
import org.chancery.features.voting.board.BoardEntry;
import org.chancery.features.voting.board.BulletinBoard.TrackedBallot;
import org.chancery.features.voting.board.BulletinBoard.Turnout;

/**
 * Serves the voters, trustees, polling clerks and observers of elections. Only the steps of a case create an election
 * and move it to its next phase. Messages are Belenios JSON; one that fails a check is
 * {@link EngineException.InvalidInput} and changes nothing. An unknown election is {@link EngineException.NotFound}.
 * Thread-safe.
 */
public interface ElectionService {

    int PAGE_SIZE = 50;
    int MAX_VOTERS = 20_000;
    int MAX_BALLOTS_PER_VOTER = 50;
    int MAX_MESSAGE_LENGTH = 60_000;
    int MAX_PAPER_BATCH = 1_000;

    /** In the order in which they occur. */
    enum Phase {
        KEY_CEREMONY,
        /** The key is complete, and the case has not yet asked for ballots. */
        READY,
        /** The list of credentials is being published. */
        OPENING,
        OPEN,
        /** Online voting has ended, and paper votes can still be recorded. */
        CLOSED,
        /** The tally is being computed, and the link between voters and credentials destroyed. */
        SEALING,
        DECRYPTING,
        DECIDED,
        /** Too few online ballots count to keep them secret, so they are never decrypted. There is no result. */
        VOID,
        /** The case ended without a result. */
        CANCELLED;

        public boolean isFinal() {
            return compareTo(DECIDED) >= 0;
        }

        public boolean acceptsPaperVotes() {
            return this == OPEN || this == CLOSED;
        }
    }

    /** The messages that each trustee sends, in order. */
    enum Round {
        CERTIFICATE,
        POLYNOMIAL,
        PUBLIC_KEY,
        DECRYPTION
    }

    /** Returns a page of elections, newest first. */
    @Permission(PUBLIC)
    List<Election> list(int page);

    @Permission(PUBLIC)
    Election get(String election);

    @Permission(PUBLIC)
    Optional<Election> findByCase(String caseNumber);

    /** Returns the elections that have the user on their roll, from the start of voting until a month after its end. */
    @Permission(SELF)
    List<Election> listForVoter(Actor voter);

    /** Returns the rounds that wait for the user. After the first round, a seat's turns go to whoever did that one. */
    @Permission(SELF)
    List<Turn> listTurns(Actor trustee);

    /** Returns empty unless voting has begun. A cancelled election has no board. */
    @Permission(PUBLIC)
    Optional<Board> findBoard(String election);

    /** Returns a page of ballots, newest first. */
    @Permission(PUBLIC)
    List<TrackedBallot> listBallots(String election, int page);

    @Permission(PUBLIC)
    Optional<TrackedBallot> findBallot(String election, String trackingCode);

    /** Returns the JSON of one of the election's entries in the side ledger. */
    @Permission(PUBLIC)
    String getEntry(String election, long index);

    /**
     * Returns a function that writes the election as a Belenios archive.
     *
     * @throws EngineException.NotPermitted until the tally has been computed
     */
    @Permission(PUBLIC)
    Consumer<OutputStream> exportArchive(String election);

    /**
     * Like {@link #exportArchive}, for a {@link org.chancery.features.voting.board.BoardFile}.
     *
     * @throws EngineException.NotPermitted also until the last entry is anchored, which takes up to a minute
     */
    @Permission(PUBLIC)
    Consumer<OutputStream> exportBoard(String election);

    /**
     * Returns what the user's browser needs to create a ballot.
     *
     * @throws EngineException.NotPermitted if voting is not open, or the user may not vote online
     */
    @Permission(SELF)
    Booth enterBooth(Actor voter, String election);

    /**
     * Adds a ballot, which replaces the voter's earlier ones. Sending a ballot again has no effect. No record names the
     * voter.
     *
     * @return its tracking code, once a quorum has committed it
     * @throws EngineException.NotPermitted as {@link #enterBooth}, or if the ballot has another voter's credential
     */
    @Permission(value = SELF, secondFactor = true)
    @Command(value = "elections.cast", onRetry = "cast", readYourWrites = false, executor = Command.Executor.LEADER)
    String cast(Actor voter, String election, String ballot);

    /**
     * Records that people have voted on paper, or corrects such a record. The polling group enters each of them, and
     * the checking group then confirms them by entering them again. Only then do their online ballots not count.
     * Nobody is kept from voting online, so every ballot that clerks set aside shows in {@link Turnout#overridden}.
     *
     * @param identifiers their keys in the roll
     * @throws EngineException.InvalidInput if one is not on the roll, or is confirmed before being entered; none is recorded
     */
    @Permission(value = OBJECT, roles = Role.CLERK, denial = "election.polling-only")
    @Command("elections.record-paper")
    void recordPaperVoters(Actor clerk, String election, List<String> identifiers, boolean voted);

    /** Returns the messages of all trustees. Their secrets are encrypted to each other. Only for trustees. */
    @Permission(value = OBJECT, roles = Role.CLERK, denial = "election.trustees-only")
    List<List<String>> listTrusteeMessages(Actor trustee, String election);

    /** Returns the fingerprint of each public credential, from which a trustee's browser recomputes the roll's. */
    @Permission(value = OBJECT, roles = Role.CLERK, denial = "election.trustees-only")
    List<String> listCredentials(Actor trustee, String election);

    /**
     * Returns the JSON of a page of the ballots in the tally, which a trustee's browser checks and adds up.
     *
     * @throws EngineException.NotPermitted until the tally has been computed
     */
    @Permission(value = OBJECT, roles = Role.CLERK, denial = "election.trustees-only")
    List<String> listCountedBallots(Actor trustee, String election, int page);

    /**
     * Adds a trustee's message for the {@linkplain Election#round current round}. It cannot be replaced.
     *
     * @param seat counted from 1. The user must be in its group, and must not have acted for another seat.
     */
    @Permission(value = OBJECT, roles = Role.CLERK, denial = "election.trustees-only")
    @Command("elections.submit")
    void submit(Actor trustee, String election, int seat, Round round, String message);

    /**
     * What the case has fixed.
     *
     * @param details what else voters should know, such as where to vote on paper; may be empty
     * @param roll the name of a personal register
     * @param rollValues by field, the values that an entry must have to be on this election's roll
     * @param trustees the group that holds each seat
     * @param threshold how many of them it takes to decrypt
     * @param minimumBallots see {@link TallyRules}. A lower value, such as the missing one of 1.0.0, is raised to the
     *     lowest that is allowed.
     * @param fixedRoll empty for a moment after the election is created, and if 1.0.0 has generated its key
     */
    record Terms(
            String name,
            String question,
            List<String> options,
            String details,
            String roll,
            Map<String, String> rollValues,
            String pollingGroup,
            String checkingGroup,
            List<String> trustees,
            int threshold,
            int minimumBallots,
            Optional<FixedRoll> fixedRoll,
            Reporting reporting) {

        public Terms {
            details = Objects.requireNonNullElse(details, "");
            rollValues = Objects.requireNonNullElse(rollValues, Map.of());
            minimumBallots = Math.max(minimumBallots, TallyRules.LOWEST_MINIMUM);
            reporting = Objects.requireNonNullElse(reporting, Reporting.NONE);
        }

        public Terms with(FixedRoll fixed) {
            return with(Optional.of(fixed), reporting);
        }

        public Terms with(Reporting changed) {
            return with(fixedRoll, changed);
        }

        private Terms with(Optional<FixedRoll> fixed, Reporting changed) {
            return new Terms(
                    name,
                    question,
                    options,
                    details,
                    roll,
                    rollValues,
                    pollingGroup,
                    checkingGroup,
                    trustees,
                    threshold,
                    minimumBallots,
                    fixed,
                    changed);
        }

        /** Returns what each trustee signs in the first round. */
        public Optional<TallyRules> rules() {
            return fixedRoll.map(fixed -> new TallyRules(minimumBallots, fixed.voters(), fixed.credentials()));
        }

        public boolean isPollingClerk(Actor user) {
            return user.groups().contains(pollingGroup);
        }

        /** Returns false for a polling clerk, who must not confirm their own entries. */
        public boolean isChecker(Actor user) {
            return user.groups().contains(checkingGroup) && !isPollingClerk(user);
        }
    }

    /**
     * What the case fixes after voting has ended. The trustees do not sign it.
     *
     * @param keepsFewUnopened whether there is a result even if too few online ballots count to be decrypted
     * @param announcement what the counts mean, such as "Adopted", by language tag; empty until the case has said so
     */
    record Reporting(boolean keepsFewUnopened, Map<String, String> announcement) {

        public static final Reporting NONE = new Reporting(false, Map.of());

        public Optional<String> findAnnouncement(Locale locale) {
            return Optional.ofNullable(announcement.get(locale.getLanguage().equals("zh") ? "zh-CN" : "en"));
        }
    }

    /**
     * A round that waits for a trustee.
     *
     * @param due when the case stops waiting
     */
    record Turn(Election election, int seat, Round round, Optional<Instant> due) {}

    /**
     * The roll as it was before the key ceremony. Later changes to the register have no effect.
     *
     * @param credentials as in {@link TallyRules}
     */
    record FixedRoll(Instant at, int voters, String credentials) {}

    /**
     * @param id the Belenios UUID
     * @param closesAt known once voting has begun
     * @param messageCounts the number of rounds that each seat has done, while the election is in progress
     */
    record Election(
            String id,
            Terms terms,
            Phase phase,
            Optional<Instant> closesAt,
            int paperVoters,
            int confirmedVoters,
            List<Integer> messageCounts) {

        /** Returns the round whose messages the election is waiting for. */
        public Optional<Round> round() {
            int done = messageCounts.stream().min(Integer::compare).orElse(0);
            return switch (phase) {
                case KEY_CEREMONY ->
                    terms.fixedRoll().map(_ -> Round.values()[done]).filter(next -> next != Round.DECRYPTION);
                case DECRYPTING -> Optional.of(Round.DECRYPTION);
                default -> Optional.empty();
            };
        }

        /** Returns the seats that the user's groups hold. */
        public List<Integer> seatsOf(Actor user) {
            return IntStream.rangeClosed(1, terms.trustees().size())
                    .filter(seat -> user.groups().contains(terms.trustees().get(seat - 1)))
                    .boxed()
                    .toList();
        }

        public boolean hasSent(int seat, Round round) {
            return messageCounts.get(seat - 1) > round.ordinal();
        }
    }

    /**
     * @param parameters the election's JSON
     * @param tally the encrypted tally's JSON, once it has been computed
     * @param entries those that are not ballots, by index in the side ledger
     */
    record Board(
            String parameters,
            Turnout turnout,
            Optional<String> tally,
            Optional<Outcome> outcome,
            Map<Long, BoardEntry.Type> entries) {}

    /**
     * The counts of blank votes and then of each option.
     *
     * @param trustees the seats that decrypted the online ballots; none if those were too few
     * @param unopened the ballots of either kind that were too few to be counted in secret
     */
    record Outcome(List<Integer> online, List<Integer> paper, List<Integer> trustees, int unopened) {

        public boolean isDecrypted() {
            return !trustees.isEmpty();
        }

        public List<Integer> totals() {
            return IntStream.range(0, online.size())
                    .mapToObj(choice -> online.get(choice) + paper.get(choice))
                    .toList();
        }
    }

    /**
     * @param credential the voter's secret; never store or log it
     * @param lastTrackingCode of the latest ballot with that credential
     * @param onPaper whether two clerks have recorded a paper vote, which would override a ballot
     */
    record Booth(String parameters, String credential, Optional<String> lastTrackingCode, boolean onPaper) {

        @Override
        public String toString() {
            return "Booth[hidden]";
        }
    }
}
