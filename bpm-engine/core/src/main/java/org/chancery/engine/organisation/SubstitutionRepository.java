package org.chancery.engine.organisation;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.account.OrganisationService.Substitution;
import org.chancery.engine.api.account.OrganisationService.SubstitutionTerms;
import org.chancery.engine.spi.sql.Jdbc;

/** Accesses {@code CH_SUBSTITUTION} in the current transaction. Expired rows are retained. */
public record SubstitutionRepository(Connection connection) {

    public void insert(Substitution substitution) {
        SubstitutionTerms cover = substitution.terms();
        Jdbc.update(
                connection,
                "insert into CH_SUBSTITUTION (ID_, ABSENT_, SUBSTITUTE_, FROM_AT_, UNTIL_AT_, SERVICES_, SET_BY_)"
                        + " values (?, ?, ?, ?, ?, ?, ?)",
                substitution.id(),
                cover.absent(),
                cover.deputy(),
                cover.from(),
                cover.until(),
                CodeListCodec.join(cover.services()),
                substitution.setBy());
    }

    public void updatePeriod(String id, Instant from, Instant until) {
        Jdbc.update(
                connection, "update CH_SUBSTITUTION set FROM_AT_ = ?, UNTIL_AT_ = ? where ID_ = ?", from, until, id);
    }

    public Optional<Substitution> find(String id) {
        return findWhere("ID_ = ?", id).stream().findFirst();
    }

    /** Returns the active substitutions in which this person is the substitute. */
    public List<Substitution> findActive(String substitute, Instant now) {
        return findWhere("SUBSTITUTE_ = ? and FROM_AT_ <= ? and UNTIL_AT_ > ?", substitute, now, now);
    }

    /** Returns the substitutions that end after the given time, latest start first. */
    public List<Substitution> findEndingAfter(Instant moment) {
        return findWhere("UNTIL_AT_ > ?", moment);
    }

    private List<Substitution> findWhere(String condition, Object... values) {
        return Jdbc.query(
                connection,
                "select ID_, ABSENT_, SUBSTITUTE_, FROM_AT_, UNTIL_AT_, SERVICES_, SET_BY_ from CH_SUBSTITUTION where "
                        + condition + " order by FROM_AT_ desc, ID_",
                row -> new Substitution(
                        row.getString(1),
                        new SubstitutionTerms(
                                row.getString(2),
                                row.getString(3),
                                Instant.ofEpochMilli(row.getLong(4)),
                                Instant.ofEpochMilli(row.getLong(5)),
                                CodeListCodec.split(row.getString(6))),
                        row.getString(7)),
                values);
    }
}
