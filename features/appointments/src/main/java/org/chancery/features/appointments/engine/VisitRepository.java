package org.chancery.features.appointments.engine;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.cases.WaitingStep;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.appointments.AppointmentService.State;
import org.chancery.features.appointments.AppointmentService.Visit;
import org.chancery.features.appointments.Office;

/** Accesses {@code CH_VISIT} and {@code CH_VISIT_OFFER}, and records each change of a visit as an event. */
record VisitRepository(Connection connection) {

    static final String MOVED = "visit-moved";

    /** A row of {@code CH_VISIT}. */
    record Booking(
            String id,
            String code,
            String office,
            String person,
            Optional<String> caseNumber,
            Instant start,
            Instant end,
            State state) {

        boolean isUpcoming(Instant now) {
            return state == State.BOOKED && end.isAfter(now);
        }

        boolean isChangeable(Instant now) {
            return state == State.BOOKED && start.isAfter(now);
        }

        Visit toVisit(Office at, Instant now) {
            return new Visit(id, code, at, caseNumber, start, state, isUpcoming(now), isChangeable(now));
        }
    }

    /**
     * What an open case lets its applicant book.
     *
     * @param execution the step that has waited for the booking; empty if the applicant may walk in
     */
    record Offer(String caseNumber, int number, String office, Optional<String> execution, Optional<String> visit) {}

    static String transitionType(State state) {
        return "visit-" + state.name().toLowerCase(Locale.ROOT);
    }

    /**
     * Waits for all other transactions that change visits, and blocks later ones until this one ends. A slot's capacity
     * and a person's limit therefore hold between their check and the commit. Lock the visit's case first.
     *
     * @return a number that no other transaction gets
     */
    long lock() {
        return EngineTransaction.of(connection).increment("appointments");
    }

    Optional<Booking> find(String id) {
        return query("ID_ = ?", id).stream().findFirst();
    }

    List<Booking> findPast(String person, Instant now, int limit) {
        return query(
                "PERSON_ = ? and (STATE_ <> 'BOOKED' or UNTIL_ <= ?) order by AT_ desc, ID_ limit ?",
                person,
                now,
                limit);
    }

    List<Booking> findUpcoming(String person, Instant now) {
        return query("PERSON_ = ? and STATE_ = 'BOOKED' and UNTIL_ > ? order by AT_, ID_", person, now);
    }

    /** Returns the visits that take up a place in an office on a day. */
    List<Booking> findOnDay(String office, LocalDate day, ZoneId zone) {
        return query(
                "OFFICE_ = ? and AT_ >= ? and AT_ < ? and STATE_ <> 'CANCELLED' order by AT_, CODE_",
                office,
                day.atStartOfDay(zone).toInstant(),
                day.plusDays(1).atStartOfDay(zone).toInstant());
    }

    void insert(Booking visit) {
        Jdbc.update(
                connection,
                "insert into CH_VISIT (ID_, CODE_, OFFICE_, PERSON_, CASE_NUMBER_, AT_, UNTIL_, STATE_)"
                        + " values (?, ?, ?, ?, ?, ?, ?, ?)",
                visit.id(),
                visit.code(),
                visit.office(),
                visit.person(),
                visit.caseNumber().orElse(""),
                visit.start(),
                visit.end(),
                visit.state());
        record(transitionType(visit.state()), visit, visit.start(), findOpenCase(visit));
    }

    void move(Booking visit, Instant start, Instant end) {
        Jdbc.update(connection, "update CH_VISIT set AT_ = ?, UNTIL_ = ? where ID_ = ?", start, end, visit.id());
        record(MOVED, visit, start, findOpenCase(visit));
    }

    void setState(Booking visit, State state) {
        setState(visit, state, findOpenCase(visit));
    }

    private void setState(Booking visit, State state, Optional<CaseEntity> file) {
        Jdbc.update(connection, "update CH_VISIT set STATE_ = ? where ID_ = ?", state, visit.id());
        record(transitionType(state), visit, visit.start(), file);
    }

    /** Frees the slots of a case that is ending, and deletes its offers. A visit that has begun stays for the clerk. */
    void closeCase(CaseEntity file) {
        if (!findOffers(file.number()).isEmpty()) {
            Jdbc.update(connection, "delete from CH_VISIT_OFFER where CASE_NUMBER_ = ?", file.number());
            query("CASE_NUMBER_ = ? and STATE_ = 'BOOKED' and AT_ > ?", file.number(), EngineTransaction.now())
                    .forEach(visit -> setState(visit, State.CANCELLED, Optional.of(file)));
        }
    }

    Optional<CaseEntity> findOpenCase(Booking visit) {
        return visit.caseNumber()
                .flatMap(EngineTransaction.of(connection).cases()::findSummary)
                .filter(file -> file.endedAt().isEmpty());
    }

    /** Returns the oldest offer whose step still waits, or else the newest. */
    Optional<Offer> findCurrentOffer(String caseNumber) {
        List<Offer> offers = findOffers(caseNumber);
        return offers.stream()
                .filter(offer -> findWaitingStep(offer).isPresent())
                .findFirst()
                .or(() -> offers.reversed().stream().findFirst());
    }

    Optional<WaitingStep> findWaitingStep(Offer offer) {
        return offer.execution().flatMap(execution -> WaitingStep.find(connection, execution, VisitTask.BOOK));
    }

    private List<Offer> findOffers(String caseNumber) {
        return Jdbc.query(
                connection,
                "select * from CH_VISIT_OFFER where CASE_NUMBER_ = ? order by NUMBER_",
                row -> new Offer(
                        caseNumber,
                        row.getInt("NUMBER_"),
                        row.getString("OFFICE_"),
                        text(row, "EXECUTION_"),
                        text(row, "VISIT_")),
                caseNumber);
    }

    void insertOffer(String caseNumber, String office, String execution) {
        EngineTransaction.of(connection).cases().lock(caseNumber);
        Jdbc.update(
                connection,
                "insert into CH_VISIT_OFFER (CASE_NUMBER_, NUMBER_, OFFICE_, EXECUTION_, VISIT_) values (?, ?, ?, ?, '')",
                caseNumber,
                findOffers(caseNumber).size(),
                office,
                execution);
    }

    void setVisit(Offer offer, String visit) {
        Jdbc.update(
                connection,
                "update CH_VISIT_OFFER set VISIT_ = ? where CASE_NUMBER_ = ? and NUMBER_ = ?",
                visit,
                offer.caseNumber(),
                offer.number());
    }

    private void record(String type, Booking visit, Instant start, Optional<CaseEntity> file) {
        BusinessTransition event = new BusinessTransition(type, EngineTransaction.now())
                .withAudience(BusinessTransition.Audience.CONFIDENTIAL)
                .with("office", visit.office())
                .with("slot", start.toString());
        file.ifPresent(open -> event.forCase(open.rootId()));
        CaseEventRecorder.annotate(connection, event);
    }

    private List<Booking> query(String condition, Object... values) {
        return Jdbc.query(
                connection,
                "select * from CH_VISIT where " + condition,
                row -> new Booking(
                        row.getString("ID_"),
                        row.getString("CODE_"),
                        row.getString("OFFICE_"),
                        row.getString("PERSON_"),
                        text(row, "CASE_NUMBER_"),
                        Instant.ofEpochMilli(row.getLong("AT_")),
                        Instant.ofEpochMilli(row.getLong("UNTIL_")),
                        State.valueOf(row.getString("STATE_"))),
                values);
    }

    private static Optional<String> text(ResultSet row, String column) throws SQLException {
        return Optional.of(row.getString(column)).filter(text -> !text.isEmpty());
    }
}
