package org.chancery.features.registers.engine;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.registers.RegisterDeclaration.DocumentType;

/** Accesses issued documents. They hold no values, only a reference to a version of an entry. */
record IssuedDocumentRepository(Connection connection) {

    /**
     * @param type as declared on the day of issue, so that a later release cannot disclose more
     * @param party the party of the case who received it; empty for the applicant
     */
    record Stored(
            String code,
            String caseNumber,
            String register,
            String key,
            int version,
            DocumentType type,
            String definitionId,
            LocalDate issuedOn,
            Optional<String> party) {}

    void insert(Stored document) {
        Jdbc.update(
                connection,
                "insert into CH_ISSUED_DOCUMENT (CODE_, CASE_, REGISTER_, KEY_, VERSION_, TYPE_, DEFINITION_, ISSUED_ON_, PARTY_)"
                        + " values (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                document.code(),
                document.caseNumber(),
                document.register(),
                document.key(),
                document.version(),
                JsonCodec.write(document.type()),
                document.definitionId(),
                document.issuedOn().toEpochDay(),
                document.party().orElse(null));
    }

    Optional<Stored> find(String code) {
        EngineTransaction.of(connection)
                .projection()
                .queryWithDatabase(
                        source -> Jdbc.strings(source, "select CASE_ from CH_ISSUED_DOCUMENT where CODE_ = ?", code))
                .forEach(EngineTransaction.of(connection).cases()::findByNumber);
        return Jdbc.first(
                connection, "select * from CH_ISSUED_DOCUMENT where CODE_ = ?", IssuedDocumentRepository::read, code);
    }

    List<Stored> findByCase(String caseNumber) {
        EngineTransaction.of(connection).cases().findByNumber(caseNumber); // it may be archived
        return Jdbc.query(
                connection,
                "select * from CH_ISSUED_DOCUMENT where CASE_ = ? order by ISSUED_ON_, VERSION_, TYPE_, CODE_ limit 100",
                IssuedDocumentRepository::read,
                caseNumber);
    }

    List<Stored> findByHolder(String personId, int offset, int limit) {
        List<Map.Entry<String, String>> casesByCode = EngineTransaction.of(connection)
                .projection()
                .query(projection -> Jdbc.query(
                        projection,
                        "select d.CODE_, d.CASE_ from (select NUMBER_, '' as PARTY_ from CH_CASE where APPLICANT_ = ?"
                                + " union all select CASE_NUMBER_, PARTY_ from CH_PARTY where PERSON_ID_ = ?) own"
                                + " join CH_ISSUED_DOCUMENT d on d.CASE_ = own.NUMBER_ and coalesce(d.PARTY_, '') = own.PARTY_"
                                + " join CH_CASE c on c.NUMBER_ = d.CASE_"
                                + " order by d.ISSUED_ON_ desc, c.STARTED_AT_ desc, d.CODE_ limit ? offset ?",
                        row -> Map.entry(row.getString(1), row.getString(2)),
                        personId,
                        personId,
                        limit,
                        offset));
        EngineTransaction.of(connection)
                .cases()
                .loadAll(casesByCode.stream().map(Map.Entry::getValue).toList());
        return casesByCode.stream()
                .flatMap(document -> find(document.getKey()).stream())
                .toList();
    }

    private static Stored read(ResultSet row) throws SQLException {
        return new Stored(
                row.getString("CODE_"),
                row.getString("CASE_"),
                row.getString("REGISTER_"),
                row.getString("KEY_"),
                row.getInt("VERSION_"),
                JsonCodec.read(row.getString("TYPE_"), DocumentType.class),
                row.getString("DEFINITION_"),
                LocalDate.ofEpochDay(row.getLong("ISSUED_ON_")),
                Optional.ofNullable(row.getString("PARTY_")));
    }
}
