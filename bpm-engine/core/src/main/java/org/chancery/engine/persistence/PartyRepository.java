package org.chancery.engine.persistence;

import java.sql.Connection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.chancery.engine.gate.GateTransaction;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseSubjectIds;
import org.chancery.engine.spi.cases.PartyStore;
import org.chancery.engine.spi.sql.Jdbc;

/**
 * Accesses {@code CH_PARTY}. Writers must {@linkplain CaseRepository#lock lock} the case.
 *
 * @param connection the current transaction's connection
 */
public record PartyRepository(Connection connection) implements PartyStore {

    @Override
    public Map<String, String> findJoined(String caseNumber) {
        Map<String, String> persons = new TreeMap<>();
        String sql = "select PARTY_, PERSON_ID_ from CH_PARTY where CASE_NUMBER_ = ? and PERSON_ID_ is not null";
        GateTransaction.cachedQuery(connection, sql, row -> Map.entry(row.getString(1), row.getString(2)), caseNumber)
                .forEach(party -> persons.put(party.getKey(), party.getValue()));
        return persons;
    }

    @Override
    public Optional<String> findName(String caseNumber, String personId) {
        String sql = "select PARTY_ from CH_PARTY where CASE_NUMBER_ = ? and PERSON_ID_ = ?";
        return Jdbc.first(connection, sql, row -> row.getString(1), caseNumber, personId);
    }

    @Override
    public Set<String> findParticipants(CaseEntity file) {
        Set<String> persons = new HashSet<>(findJoined(file.number()).values());
        persons.add(file.applicant());
        new CaseRepository(connection).findFiler(file.number()).ifPresent(persons::add);
        return persons;
    }

    @Override
    public Optional<String> findSubjectId(CaseEntity file, String personId) {
        return personId.equals(file.applicant())
                ? Optional.of(personId)
                : findName(file.number(), personId).map(CaseSubjectIds.of(file)::forSubject);
    }

    /** Returns the names of the case's personal fields that are stored under the key of a party that has joined. */
    public List<String> findFieldNames(CaseEntity file) {
        Set<String> subjects = findJoined(file.number()).keySet().stream()
                .map(CaseSubjectIds.of(file)::forSubject)
                .collect(Collectors.toSet());
        if (subjects.isEmpty()) {
            return List.of();
        }
        Connection database = CaseArchive.of(connection).database();
        String sql = "select FIELD_ from CH_FIELD where CASE_NUMBER_ = ? and PERSON_ID_ = ?";
        List<String> names = subjects.stream()
                .flatMap(subject -> Jdbc.strings(database, sql, file.number(), subject).stream())
                .toList();
        return !names.isEmpty() || file.endedAt().isEmpty()
                ? names
                : CaseArchive.of(connection).read("NUMBER_", file.number()).stream()
                        .flatMap(rows -> rows.select("CH_FIELD"))
                        .filter(row -> subjects.contains(row.text("PERSON_ID_")))
                        .map(row -> row.text("FIELD_"))
                        .toList();
    }

    /** Returns how often the party's invitation has been replaced. */
    public long countReplacements(String caseNumber, String party) {
        String sql = "select coalesce(max(REPLACEMENTS_), 0) from CH_PARTY where CASE_NUMBER_ = ? and PARTY_ = ?";
        return Jdbc.number(connection, sql, caseNumber, party);
    }

    /** @param personId {@code null} until someone joins */
    public void put(String caseNumber, String party, long replacements, String personId) {
        Object[] values = {replacements, personId, caseNumber, party};
        String update = "update CH_PARTY set REPLACEMENTS_ = ?, PERSON_ID_ = ? where CASE_NUMBER_ = ? and PARTY_ = ?";
        String insert = "insert into CH_PARTY (REPLACEMENTS_, PERSON_ID_, CASE_NUMBER_, PARTY_) values (?, ?, ?, ?)";
        if (Jdbc.update(connection, update, values) == 0) {
            Jdbc.update(connection, insert, values);
        }
    }
}
