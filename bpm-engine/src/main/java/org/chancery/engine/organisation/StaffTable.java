package org.chancery.engine.organisation;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Duties.Member;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.identity.Duty;

/** Accesses {@code CH_STAFF}, joined with each person's position, in the current transaction. */
public record StaffTable(Connection connection) {

    private static final String SELECT = "select s.PERSON_ID_, s.ORG_, s.ROLES_, s.GROUPS_, s.POSITION_, s.ON_DUTY_,"
            + " p.GROUPS_, p.JURISDICTIONS_, d.JURISDICTIONS_ from CH_STAFF s"
            + " left join CH_POSITION p on p.CODE_ = s.POSITION_ left join CH_DEPARTMENT d on d.CODE_ = p.DEPARTMENT_";

    /** A person's last known account, and the restrictions that the organisation applies to it. */
    private record Posting(Actor account, String position, boolean onDuty, Set<String> groups, Set<String> confined) {

        Member of(Actor actor) {
            Set<String> taken = new HashSet<>(onDuty ? Duty.departments(actor) : Set.of());
            if (!position.isEmpty()) {
                taken.retainAll(groups);
            }
            return new Member(actor, position, onDuty, Set.copyOf(taken), confined);
        }

        Member member() {
            return of(account);
        }
    }

    public List<Member> all() {
        return members(" order by s.PERSON_ID_");
    }

    public List<Member> ofOrganisation(String organisation) {
        return members(" where s.ORG_ = ? order by s.PERSON_ID_", organisation);
    }

    public Optional<Member> find(String personId) {
        return posting(personId).map(Posting::member);
    }

    /** Resolves a signed-in user with their current account. An unlisted user has no restrictions. */
    public Member present(Actor actor) {
        return posting(actor.personId())
                .orElseGet(() -> new Posting(actor, "", true, Set.of(), Set.of()))
                .of(actor);
    }

    public void insert(Actor account) {
        Sql.change(
                connection,
                "insert into CH_STAFF (PERSON_ID_, ORG_, ROLES_, GROUPS_, POSITION_, ON_DUTY_) values (?, ?, ?, ?, ?, ?)",
                account.personId(),
                account.organisation(),
                roles(account),
                Codes.joined(account.groups()),
                "",
                1);
    }

    public void update(Actor account) {
        Sql.change(
                connection,
                "update CH_STAFF set ORG_ = ?, ROLES_ = ?, GROUPS_ = ? where PERSON_ID_ = ?",
                account.organisation(),
                roles(account),
                Codes.joined(account.groups()),
                account.personId());
    }

    public void place(String personId, String position, boolean onDuty) {
        Sql.change(
                connection,
                "update CH_STAFF set POSITION_ = ?, ON_DUTY_ = ? where PERSON_ID_ = ?",
                position,
                onDuty ? 1 : 0,
                personId);
    }

    private static String roles(Actor account) {
        return Codes.joined(account.roles().stream().map(Role::name).toList());
    }

    private Optional<Posting> posting(String personId) {
        return Sql.ask(connection, SELECT + " where s.PERSON_ID_ = ?", StaffTable::read, personId).stream()
                .findFirst();
    }

    private List<Member> members(String clauses, Object... values) {
        return Sql.ask(connection, SELECT + clauses, row -> read(row).member(), values);
    }

    private static Posting read(ResultSet row) throws SQLException {
        Set<Role> roles =
                Codes.parted(row.getString(3)).stream().map(Role::valueOf).collect(Collectors.toSet());
        Set<String> own = Codes.parted(row.getString(8));
        return new Posting(
                new Actor(row.getString(1), row.getString(2), roles, Codes.parted(row.getString(4))),
                row.getString(5),
                row.getInt(6) == 1,
                Codes.parted(row.getString(7)),
                own.isEmpty() ? Codes.parted(row.getString(9)) : own);
    }
}
