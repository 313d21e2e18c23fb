package org.chancery.engine.organisation;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.account.OrganisationService.Member;
import org.chancery.engine.spi.sql.Jdbc;

/** Accesses {@code CH_STAFF}, joined with each person's position, in the current transaction. */
public record StaffRepository(Connection connection) {

    private static final String SELECT = "select s.PERSON_ID_, s.ORG_, s.ROLES_, s.GROUPS_, s.POSITION_, s.ON_DUTY_,"
            + " p.GROUPS_, p.JURISDICTIONS_, d.JURISDICTIONS_ from CH_STAFF s"
            + " left join CH_POSITION p on p.CODE_ = s.POSITION_ left join CH_DEPARTMENT d on d.CODE_ = p.DEPARTMENT_";

    /** A person's last known account, and the restrictions that the organisation applies to it. */
    private record StaffRow(
            Actor account, String position, boolean onDuty, Set<String> groups, Set<String> jurisdictions) {

        Member toMember(Actor actor) {
            Set<String> effectiveGroups = new HashSet<>(onDuty ? TaskAssignment.departments(actor) : Set.of());
            if (!position.isEmpty()) {
                effectiveGroups.retainAll(groups);
            }
            return new Member(actor, position, onDuty, Set.copyOf(effectiveGroups), jurisdictions);
        }

        /** A disabled account is stored with its groups but without roles, and takes no tasks. */
        Member member() {
            boolean disabled =
                    account.roles().isEmpty() && !account.groups().contains(TaskAssignment.workerGroup(account));
            return toMember(
                    disabled ? new Actor(account.personId(), account.organisation(), Set.of(), Set.of()) : account);
        }
    }

    public List<Member> findAll() {
        return queryMembers(" order by s.PERSON_ID_");
    }

    /** Returns the accounts as they are stored, with the groups that position, duty or disabling withhold. */
    public List<Actor> findAccounts() {
        return Jdbc.query(connection, SELECT, row -> mapRow(row).account());
    }

    public List<Member> findByOrganisation(String organisation) {
        return queryMembers(" where s.ORG_ = ? order by s.PERSON_ID_", organisation);
    }

    public Optional<Member> find(String personId) {
        return findRow(personId).map(StaffRow::member);
    }

    /** Resolves a signed-in user with their current account. An unlisted user has no restrictions. */
    public Member resolve(Actor actor) {
        return findRow(actor.personId())
                .orElseGet(() -> new StaffRow(actor, "", true, Set.of(), Set.of()))
                .toMember(actor);
    }

    /** Serialises changes to the organisation and to accounts. Locks a row that every ledger has from genesis, because the
     * rules span rows that may not exist yet. */
    public void lock() {
        Jdbc.exists(connection, "select VALUE_ from CH_COUNTER where NAME_ = ? for update", "");
    }

    public void insert(Actor account) {
        Jdbc.update(
                connection,
                "insert into CH_STAFF (PERSON_ID_, ORG_, ROLES_, GROUPS_, POSITION_, ON_DUTY_) values (?, ?, ?, ?, ?, ?)",
                account.personId(),
                account.organisation(),
                roles(account),
                CodeListCodec.join(account.groups()),
                "",
                1);
    }

    public void update(Actor account) {
        Jdbc.update(
                connection,
                "update CH_STAFF set ORG_ = ?, ROLES_ = ?, GROUPS_ = ? where PERSON_ID_ = ?",
                account.organisation(),
                roles(account),
                CodeListCodec.join(account.groups()),
                account.personId());
    }

    public void assignPosition(String personId, String position, boolean onDuty) {
        Jdbc.update(
                connection,
                "update CH_STAFF set POSITION_ = ?, ON_DUTY_ = ? where PERSON_ID_ = ?",
                position,
                onDuty ? 1 : 0,
                personId);
    }

    private static String roles(Actor account) {
        return CodeListCodec.join(account.roles().stream().map(Role::name).toList());
    }

    private Optional<StaffRow> findRow(String personId) {
        return Jdbc.first(connection, SELECT + " where s.PERSON_ID_ = ?", StaffRepository::mapRow, personId);
    }

    private List<Member> queryMembers(String clauses, Object... values) {
        return Jdbc.query(connection, SELECT + clauses, row -> mapRow(row).member(), values);
    }

    private static StaffRow mapRow(ResultSet row) throws SQLException {
        Set<Role> roles = CodeListCodec.split(row.getString(3)).stream()
                .map(Role::valueOf)
                .collect(Collectors.toSet());
        Set<String> positionJurisdictions = CodeListCodec.split(row.getString(8));
        return new StaffRow(
                new Actor(row.getString(1), row.getString(2), roles, CodeListCodec.split(row.getString(4))),
                row.getString(5),
                row.getInt(6) == 1,
                CodeListCodec.split(row.getString(7)),
                positionJurisdictions.isEmpty() ? CodeListCodec.split(row.getString(9)) : positionJurisdictions);
    }
}
