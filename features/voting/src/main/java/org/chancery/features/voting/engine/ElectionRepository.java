package org.chancery.features.voting.engine;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.voting.ElectionService;
import org.chancery.features.voting.ElectionService.Phase;
import org.chancery.features.voting.ElectionService.Reporting;
import org.chancery.features.voting.ElectionService.Round;
import org.chancery.features.voting.ElectionService.Terms;
import org.chancery.features.voting.board.BoardEntry.Close;

/** Accesses elections and their trustees' messages within one transaction. Whoever writes must {@link #lock} first. */
record ElectionRepository(Connection connection) {

    private static final String SELECT = "select * from CH_ELECTION ";

    /**
     * @param rootId the root process instance of its case
     * @param step the execution of the case's latest election step
     * @param firstEntry see {@link org.chancery.features.voting.board.BulletinBoard}; known once voting has begun
     * @param paperVoters by position in the list of credentials
     * @param confirmedVoters those of the paper voters whose online ballots will not count
     * @param paperCounts empty until the tally begins
     */
    record StoredElection(
            String id,
            String rootId,
            Terms terms,
            Phase phase,
            String step,
            Duration votingPeriod,
            Optional<Instant> closesAt,
            Optional<Long> firstEntry,
            BitSet paperVoters,
            BitSet confirmedVoters,
            List<Integer> paperCounts) {}

    void insert(String id, String caseNumber, String rootId, Terms terms, String step, Instant now) {
        Jdbc.update(
                connection,
                "insert into CH_ELECTION (ID_, CASE_, ROOT_, TERMS_, PHASE_, ACTIVE_, STEP_, CREATED_AT_, FIRST_ENTRY_,"
                        + " VOTING_SECONDS_, PAPER_VOTERS_, CONFIRMED_VOTERS_, PAPER_COUNTS_)"
                        + " values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                id,
                caseNumber,
                rootId,
                JsonCodec.write(terms),
                Phase.KEY_CEREMONY,
                1,
                step,
                now,
                -1L,
                0L,
                "",
                "",
                "[]");
    }

    StoredElection get(String id) {
        return first("where ID_ = ?", id).orElseThrow(() -> new EngineException.NotFound("election", id));
    }

    StoredElection lock(String id) {
        return first("where ID_ = ? for update", id).orElseThrow(() -> new EngineException.NotFound("election", id));
    }

    Optional<StoredElection> findByCase(String caseNumber) {
        return first("where CASE_ = ?", caseNumber);
    }

    /** Returns the elections for which there may be background work. */
    List<StoredElection> findActive() {
        return EngineTransaction.of(connection).memberScope().isShared()
                ? List.of() // it has no elections, so any row is a member's invention
                : Jdbc.query(connection, SELECT + "where ACTIVE_ = 1", ElectionRepository::read);
    }

    /** Returns the elections whose online voting has begun, and ends after this time; the latest first. */
    List<StoredElection> findClosingAfter(Instant time) {
        return Jdbc.query(
                connection, SELECT + "where CLOSES_AT_ > ? order by CLOSES_AT_ desc", ElectionRepository::read, time);
    }

    List<StoredElection> findPage(int page) {
        return Jdbc.query(
                connection,
                SELECT + "order by CREATED_AT_ desc, ID_ limit ? offset ?",
                ElectionRepository::read,
                ElectionService.PAGE_SIZE,
                (long) Math.max(0, page) * ElectionService.PAGE_SIZE);
    }

    private Optional<StoredElection> first(String condition, String value) {
        return Jdbc.first(connection, SELECT + condition, ElectionRepository::read, value);
    }

    boolean isCaseRunning(StoredElection election) {
        return EngineTransaction.of(connection).isRunning(election.rootId());
    }

    /** Adds an event to the election's case. It is as public as the bulletin board. */
    void recordEvent(StoredElection election, String type, Map<String, Object> members) {
        if (!isCaseRunning(election)) {
            throw new EngineException.NotCurrent(null); // the election is about to be cancelled
        }
        CaseEventRecorder events = new CaseEventRecorder(connection, election.rootId());
        BusinessTransition event = events.newTransition(type).with("election", election.id());
        members.forEach(event::with);
        events.add(event.publish());
    }

    void setPhase(String id, Phase phase) {
        set(id, "PHASE_", phase);
    }

    /** Starts the key ceremony again if it has begun, because the trustees' certificates state the terms. */
    void setTerms(String id, Terms terms) {
        set(id, "TERMS_", JsonCodec.write(terms));
        deleteMessages(id);
    }

    void setReporting(StoredElection election, Reporting reporting) {
        set(election.id(), "TERMS_", JsonCodec.write(election.terms().with(reporting)));
    }

    void setStep(String id, String step) {
        set(id, "STEP_", step);
    }

    void setVotingPeriod(String id, Duration period) {
        set(id, "VOTING_SECONDS_", period.toSeconds());
    }

    void setClosingTime(String id, Instant closesAt) {
        set(id, "CLOSES_AT_", closesAt);
    }

    void setFirstEntry(String id, long index) {
        set(id, "FIRST_ENTRY_", index);
    }

    void setPaperVoters(String id, BitSet voters, BitSet confirmed) {
        set(id, "PAPER_VOTERS_", Close.encode(voters));
        set(id, "CONFIRMED_VOTERS_", Close.encode(confirmed));
    }

    void setPaperCounts(String id, List<Integer> counts) {
        set(id, "PAPER_COUNTS_", JsonCodec.write(counts));
    }

    /** Deletes what only a running election needs. */
    void deactivate(String id) {
        set(id, "ACTIVE_", 0);
        deleteMessages(id);
    }

    private void deleteMessages(String id) {
        Jdbc.update(connection, "delete from CH_TRUSTEE_MESSAGE where ELECTION_ = ?", id);
    }

    private void set(String id, String column, Object value) {
        Jdbc.update(connection, "update CH_ELECTION set " + column + " = ? where ID_ = ?", value, id);
    }

    void addMessage(String id, int seat, Round round, String personId, String message) {
        Jdbc.update(
                connection,
                "insert into CH_TRUSTEE_MESSAGE (ELECTION_, SEAT_, ROUND_, PERSON_, MESSAGE_) values (?, ?, ?, ?, ?)",
                id,
                seat,
                round.ordinal(),
                personId,
                message);
    }

    boolean hasActedForOtherSeat(String id, int seat, String personId) {
        return Jdbc.exists(
                connection,
                "select 1 from CH_TRUSTEE_MESSAGE where ELECTION_ = ? and SEAT_ <> ? and PERSON_ = ?",
                id,
                seat,
                personId);
    }

    /** Returns, for each seat, who has done each round. */
    List<List<String>> findPersons(StoredElection election) {
        return findBySeat(election, "PERSON_");
    }

    TrusteeMessages findMessages(StoredElection election) {
        return new TrusteeMessages(election.terms().threshold(), findBySeat(election, "MESSAGE_"));
    }

    List<Integer> countMessages(StoredElection election) {
        return findBySeat(election, "ROUND_").stream().map(List::size).toList();
    }

    private List<List<String>> findBySeat(StoredElection election, String column) {
        List<List<String>> seats = Stream.<List<String>>generate(ArrayList::new)
                .limit(election.terms().trustees().size())
                .toList();
        Jdbc.query(
                connection,
                "select SEAT_, " + column + " from CH_TRUSTEE_MESSAGE where ELECTION_ = ? order by SEAT_, ROUND_",
                row -> seats.get(row.getInt(1) - 1).add(row.getString(2)),
                election.id());
        return seats;
    }

    private static StoredElection read(ResultSet row) throws SQLException {
        return new StoredElection(
                row.getString("ID_"),
                row.getString("ROOT_"),
                JsonCodec.read(row.getString("TERMS_"), Terms.class),
                Phase.valueOf(row.getString("PHASE_")),
                row.getString("STEP_"),
                Duration.ofSeconds(row.getLong("VOTING_SECONDS_")),
                Jdbc.instant(row, "CLOSES_AT_"),
                Optional.of(row.getLong("FIRST_ENTRY_")).filter(index -> index >= 0),
                Close.decode(row.getString("PAPER_VOTERS_")),
                Close.decode(row.getString("CONFIRMED_VOTERS_")),
                List.of(JsonCodec.read(row.getString("PAPER_COUNTS_"), Integer[].class)));
    }
}
