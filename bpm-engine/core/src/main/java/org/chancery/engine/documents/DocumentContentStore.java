package org.chancery.engine.documents;

import static org.chancery.engine.documents.DocumentContentReader.PATH;
import static org.chancery.engine.documents.DocumentContentReader.encryptionContext;
import static org.chancery.engine.documents.DocumentContentReader.findRecordIds;

import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.privacy.JointSubjectKey;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;

/**
 * Stores document content by case and content address, in the ledger only. Each part is encrypted and placed in the
 * private part of a {@code content-kept} record without a case. {@code CH_CONTENT} maps parts to records.
 */
record DocumentContentStore(
        DocumentContext context, Ledger ledger, Function<Leaf, Optional<PrivatePart>> privatePartReader) {

    /** Bytes per record, so that other commands can interleave and no entry occupies a voter for long. */
    private static final int PART_BYTES = 1024 * 1024;

    /**
     * Stores the parts that the case does not have yet, which deduplicates files and resumes failed uploads.
     *
     * @param owner the user whose access to the case counts
     */
    void store(Actor actor, Actor owner, String number, String address, JointSubjectKey key, byte[] content) {
        for (int part = 0; part * PART_BYTES < content.length; part++) {
            byte[] plain =
                    Arrays.copyOfRange(content, part * PART_BYTES, Math.min(content.length, (part + 1) * PART_BYTES));
            store(actor, owner, number, address, part, key.encrypt(encryptionContext(number, address, part), plain));
        }
    }

    private void store(Actor actor, Actor owner, String number, String address, int part, byte[] ciphertext) {
        UUID record = UUID.randomUUID();
        context.runAs(actor, record, connection -> {
            context.lockCase(connection, owner, number).requireOpen();
            if (findRecordIds(connection, number, address).size() > part) {
                return;
            }
            Jdbc.update(
                    connection,
                    "insert into CH_CONTENT (CASE_NUMBER_, ADDRESS_, PART_, RECORD_) values (?, ?, ?, ?)",
                    number,
                    address,
                    part,
                    RecordId.format(record));
            CaseEventRecorder.annotate(
                    connection,
                    new BusinessTransition("content-kept", context.clock().instant())
                            .withPrivateValue(PATH, Base64.getEncoder().encodeToString(ciphertext)));
        });
    }

    /** @return empty if one of the subject keys is gone */
    Optional<byte[]> read(String number, String address) {
        List<UUID> records = context.transactions().run(connection -> findRecordIds(connection, number, address));
        return new DocumentContentReader(context.keys(), ledger, privatePartReader).read(number, address, records);
    }
}
