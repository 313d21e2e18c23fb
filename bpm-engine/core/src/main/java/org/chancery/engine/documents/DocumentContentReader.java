package org.chancery.engine.documents;

import static org.chancery.engine.api.json.JsonCodec.JSON;
import static org.chancery.engine.documents.CaseDocumentStore.SALT_BYTES;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.PartyRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.module.CaseRuntime;
import org.chancery.engine.spi.module.CaseRuntime.StoredDocument;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.module.ServiceTaskContext.Attachment;
import org.chancery.engine.spi.privacy.JointSubjectKey;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;
import tools.jackson.core.JacksonException;

/** Reads and decrypts the parts that the {@link DocumentContentStore} has written. */
public record DocumentContentReader(
        SubjectKeyStore keys, Ledger ledger, Function<Leaf, Optional<PrivatePart>> privatePartReader) {

    static final String PATH = "content";

    /** See {@link ServiceTaskContext#findNewestDocument}. */
    public Optional<Attachment> findNewest(Connection connection, String number, Optional<String> attachedBy) {
        CaseEntity file = new CaseRepository(connection).findByNumber(number).orElseThrow();
        return DocumentRow.findByCase(connection, number).stream()
                .filter(row -> !row.withdrawn())
                .filter(row -> attachedBy.isEmpty() || attachedBy.get().equals(authorOf(connection, file, row)))
                // by record, because two documents can have the same timestamp
                .max(Comparator.comparingLong(row ->
                        ledger.find(RecordId.parse(row.id())).orElseThrow().index()))
                .flatMap(row -> open(connection, number, row));
    }

    private static String authorOf(Connection connection, CaseEntity file, DocumentRow row) {
        return row.by().equals(file.applicant())
                ? "applicant"
                : new PartyRepository(connection)
                        .findName(file.number(), row.by())
                        .orElse(row.organisation());
    }

    /** See {@link CaseRuntime#findDocuments}. */
    public List<StoredDocument> findReadable(Connection connection, String number, int limit) {
        CaseEntity file = new CaseRepository(connection).findByNumber(number).orElseThrow();
        Collection<String> parties =
                new PartyRepository(connection).findJoined(number).values();
        return DocumentRow.findByCase(connection, number).reversed().stream()
                .filter(row -> !row.withdrawn())
                .sorted(Comparator.comparing(row -> row.by().equals(file.applicant()) || parties.contains(row.by())))
                .flatMap(row -> decryptLabel(number, row).map(label -> Map.entry(row, label)).stream())
                .limit(limit)
                .map(found -> toStoredDocument(connection, number, found.getKey(), found.getValue()))
                .toList();
    }

    private StoredDocument toStoredDocument(Connection connection, String number, DocumentRow row, byte[] label) {
        List<UUID> records = findRecordIds(connection, number, row.address());
        return new StoredDocument(row.id(), row.type(), row.size(), () -> readVerified(number, row, label, records));
    }

    private Optional<Attachment> open(Connection connection, String number, DocumentRow row) {
        return decryptLabel(number, row)
                .flatMap(label -> readVerified(number, row, label, findRecordIds(connection, number, row.address()))
                        .map(content -> new Attachment(
                                row.id(),
                                row.by(),
                                new String(label, SALT_BYTES, label.length - SALT_BYTES, StandardCharsets.UTF_8),
                                JointSubjectKey.readSubjects(row.encryptedLabel()),
                                content)));
    }

    private Optional<byte[]> decryptLabel(String number, DocumentRow row) {
        return JointSubjectKey.decrypt(
                keys, CaseDocumentStore.encryptionContext(number, row.id()), row.encryptedLabel());
    }

    private Optional<byte[]> readVerified(String number, DocumentRow row, byte[] label, List<UUID> records) {
        Optional<byte[]> content = read(number, row.address(), records);
        content.ifPresent(
                bytes -> CaseDocumentStore.verify(row.id(), row.commitment(), Arrays.copyOf(label, SALT_BYTES), bytes));
        return content;
    }

    /**
     * @param records see {@link #findRecordIds}
     * @return empty if one of the subject keys is gone
     */
    Optional<byte[]> read(String number, String address, List<UUID> records) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (int part = 0; part < records.size(); part++) {
            Optional<byte[]> plain = JointSubjectKey.decrypt(
                    keys, encryptionContext(number, address, part), readCiphertext(records.get(part)));
            if (plain.isEmpty()) {
                return Optional.empty();
            }
            content.writeBytes(plain.get());
        }
        return Optional.of(content.toByteArray());
    }

    private byte[] readCiphertext(UUID record) {
        String failure = "the record " + RecordId.format(record) + " does not contain the expected document part";
        PrivatePart part = ledger.find(record)
                .map(committed -> ledger.leaf(committed.index()))
                .flatMap(privatePartReader)
                .orElseThrow(() -> new EngineException.Failed(failure, null));
        try {
            return Base64.getDecoder()
                    .decode(JSON.readTree(part.withheld()).path("0").path(PATH).asString(""));
        } catch (JacksonException e) {
            throw new EngineException.Failed(failure, e);
        }
    }

    static List<UUID> findRecordIds(Connection connection, String number, String address) {
        new CaseRepository(connection).findByNumber(number); // it may be archived
        return Jdbc.query(
                connection,
                "select RECORD_ from CH_CONTENT where CASE_NUMBER_ = ? and ADDRESS_ = ? order by PART_",
                row -> RecordId.parse(row.getString(1)),
                number,
                address);
    }

    static String encryptionContext(String number, String address, int part) {
        return "content " + number + " " + address + " " + part;
    }
}
