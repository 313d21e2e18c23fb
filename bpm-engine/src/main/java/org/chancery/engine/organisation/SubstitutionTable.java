package org.chancery.engine.organisation;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.Duties.Cover;
import org.chancery.engine.Duties.Substitution;
import org.chancery.engine.casefile.Sql;

/** Accesses {@code CH_SUBSTITUTION} in the current transaction. Expired rows are retained. */
public record SubstitutionTable(Connection connection) {

    public void insert(Substitution substitution) {
        Cover cover = substitution.cover();
        Sql.change(
                connection,
                "insert into CH_SUBSTITUTION (ID_, ABSENT_, DEPUTY_, FROM_AT_, UNTIL_AT_, SERVICES_, SET_BY_)"
                        + " values (?, ?, ?, ?, ?, ?, ?)",
                substitution.id(),
                cover.absent(),
                cover.deputy(),
                cover.from(),
                cover.until(),
                Codes.joined(cover.services()),
                substitution.setBy());
    }

    public void period(String id, Instant from, Instant until) {
        Sql.change(connection, "update CH_SUBSTITUTION set FROM_AT_ = ?, UNTIL_AT_ = ? where ID_ = ?", from, until, id);
    }

    public Optional<Substitution> find(String id) {
        return where("ID_ = ?", id).stream().findFirst();
    }

    /** Returns the active substitutions in which this person is the substitute. */
    public List<Substitution> inForce(String deputy, Instant now) {
        return where("DEPUTY_ = ? and FROM_AT_ <= ? and UNTIL_AT_ > ?", deputy, now, now);
    }

    /** Returns the substitutions that end after the given time, latest start first. */
    public List<Substitution> endingAfter(Instant moment) {
        return where("UNTIL_AT_ > ?", moment);
    }

    private List<Substitution> where(String condition, Object... values) {
        return Sql.ask(
                connection,
                "select ID_, ABSENT_, DEPUTY_, FROM_AT_, UNTIL_AT_, SERVICES_, SET_BY_ from CH_SUBSTITUTION where "
                        + condition + " order by FROM_AT_ desc, ID_",
                row -> new Substitution(
                        row.getString(1),
                        new Cover(
                                row.getString(2),
                                row.getString(3),
                                Instant.ofEpochMilli(row.getLong(4)),
                                Instant.ofEpochMilli(row.getLong(5)),
                                Codes.parted(row.getString(6))),
                        row.getString(7)),
                values);
    }
}
