package org.chancery.features.attestations.engine;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.attestations.pki.PasskeySignature;
import org.chancery.ledger.SubjectKeyStore;

/** Accesses one case's prepared documents and their signatures within one transaction. */
record PreparedDocumentRepository(Connection connection, SubjectKeyStore keys, String caseNumber) {

    static final String SEAL = "seal:";

    private static final int MAX_DOCUMENTS = 50;

    /**
     * @param readers parties and departments, besides the signers
     * @param personal the subjects of each personal value in the text
     */
    record Details(
            String name,
            String definitionId,
            SortedSet<String> signers,
            Set<String> readers,
            Map<String, Set<String>> personal) {

        Set<String> subjects() {
            return Stream.concat(
                            Stream.of(DefaultOfficeService.SECRET),
                            personal.values().stream().flatMap(Set::stream))
                    .collect(Collectors.toSet());
        }
    }

    record Document(int number, Details details) {}

    /** @param signature empty for a seal, whose {@code evidence} is its CAdES signature; otherwise that is the time stamp */
    record Signed(String signer, Instant at, Optional<PasskeySignature> signature, byte[] evidence) {}

    /** @param signature null for a seal */
    private record StoredSignature(PasskeySignature signature, byte[] evidence) {}

    void insert(Details details, String text) {
        int number = findAll().size() + 1;
        if (number > MAX_DOCUMENTS) {
            throw new EngineException.NotPermitted("signature.too-large", Map.of());
        }
        Jdbc.update(
                connection,
                "insert into CH_PREPARED_DOCUMENT (CASE_, NUMBER_, DETAILS_, CONTENT_) values (?, ?, ?, ?)",
                caseNumber,
                number,
                JsonCodec.write(details),
                new EncryptedColumn(keys).write(place(number, ""), details.subjects(), text));
    }

    List<Document> findAll() {
        EngineTransaction.of(connection).cases().findByNumber(caseNumber); // it may be archived
        return Jdbc.query(
                connection,
                "select NUMBER_, DETAILS_ from CH_PREPARED_DOCUMENT where CASE_ = ? order by NUMBER_",
                row -> new Document(row.getInt(1), JsonCodec.read(row.getString(2), Details.class)),
                caseNumber);
    }

    Optional<Document> findLatest(String name) {
        return findAll().reversed().stream()
                .filter(document -> document.details().name().equals(name))
                .findFirst();
    }

    /** @throws EngineException.NotPermitted if someone in it has been erased */
    String readText(int number) {
        return Jdbc.strings(
                        connection,
                        "select CONTENT_ from CH_PREPARED_DOCUMENT where CASE_ = ? and NUMBER_ = ?",
                        caseNumber,
                        number)
                .stream()
                .flatMap(
                        content -> new EncryptedColumn(keys).decrypt(place(number, ""), content, String.class).stream())
                .findFirst()
                .orElseThrow(() -> new EngineException.NotPermitted("signature.erased", Map.of()));
    }

    /** Replaces an earlier signature of the same signer. */
    void putSignature(int number, Signed signed, Set<String> subjects) {
        Jdbc.update(
                connection,
                "delete from CH_SIGNATURE where CASE_ = ? and NUMBER_ = ? and SIGNER_ = ?",
                caseNumber,
                number,
                signed.signer());
        Jdbc.update(
                connection,
                "insert into CH_SIGNATURE (CASE_, NUMBER_, SIGNER_, AT_, CONTENT_) values (?, ?, ?, ?, ?)",
                caseNumber,
                number,
                signed.signer(),
                signed.at(),
                new EncryptedColumn(keys)
                        .write(
                                place(number, signed.signer()),
                                subjects,
                                new StoredSignature(signed.signature().orElse(null), signed.evidence())));
    }

    /** Omits those that an erasure has destroyed. */
    List<Signed> findSignatures(int number) {
        return Jdbc.query(
                        connection,
                        "select SIGNER_, AT_, CONTENT_ from CH_SIGNATURE where CASE_ = ? and NUMBER_ = ? order by SIGNER_",
                        row -> {
                            String signer = row.getString(1);
                            Instant at = Instant.ofEpochMilli(row.getLong(2));
                            return new EncryptedColumn(keys)
                                    .decrypt(place(number, signer), row.getString(3), StoredSignature.class)
                                    .map(stored -> new Signed(
                                            signer, at, Optional.ofNullable(stored.signature()), stored.evidence()));
                        },
                        caseNumber,
                        number)
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private String place(int number, String signer) {
        return String.join(" ", "document", caseNumber, Integer.toString(number), signer);
    }
}
