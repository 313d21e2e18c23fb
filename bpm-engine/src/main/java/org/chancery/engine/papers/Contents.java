package org.chancery.engine.papers;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.sql.Connection;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.engine.RecordId;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.gate.Transition;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;

/**
 * Stores document content by case and content address, in the ledger only. Each part is encrypted and placed in the
 * private part of a {@code content-kept} record without a case. {@code CH_CONTENT} maps parts to records.
 */
record Contents(Folders folders, Ledger ledger, Function<Leaf, Optional<PrivatePart>> opening) {

    /** Bytes per record, so that other commands can interleave and no entry occupies a voter for long. */
    private static final int PART = 1024 * 1024;

    private static final String PATH = "content";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Stores the parts that the case does not have yet, which deduplicates files and resumes failed uploads. */
    void keep(Actor actor, String number, String address, JointKey key, byte[] content) {
        for (int part = 0; part * PART < content.length; part++) {
            byte[] plain = Arrays.copyOfRange(content, part * PART, Math.min(content.length, (part + 1) * PART));
            keep(actor, number, address, part, key.seal(place(number, address, part), plain));
        }
    }

    private void keep(Actor actor, String number, String address, int part, byte[] sealed) {
        UUID record = UUID.randomUUID();
        folders.act(actor, record, connection -> {
            folders.alone(connection, actor, number).requireOpen();
            if (records(connection, number, address).size() > part) {
                return;
            }
            Sql.change(
                    connection,
                    "insert into CH_CONTENT (CASE_NUMBER_, ADDRESS_, PART_, RECORD_) values (?, ?, ?, ?)",
                    number,
                    address,
                    part,
                    RecordId.text(record));
            CaseTransitions.annotate(
                    connection,
                    new Transition("content-kept", folders.clock().instant())
                            .withholding(PATH, Base64.getEncoder().encodeToString(sealed)));
        });
    }

    /** @return empty if one of the subject keys is gone */
    Optional<byte[]> read(String number, String address) {
        List<UUID> records = folders.transactions().run(connection -> records(connection, number, address));
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (int part = 0; part < records.size(); part++) {
            Optional<byte[]> plain = folders.open(place(number, address, part), sealed(records.get(part)));
            if (plain.isEmpty()) {
                return Optional.empty();
            }
            content.writeBytes(plain.get());
        }
        return Optional.of(content.toByteArray());
    }

    private byte[] sealed(UUID record) {
        String failure = "the record " + RecordId.text(record) + " does not contain the expected document part";
        PrivatePart part = ledger.find(record)
                .map(committed -> ledger.leaf(committed.index()))
                .flatMap(opening)
                .orElseThrow(() -> new EngineException.Failed(failure, null));
        try {
            return Base64.getDecoder()
                    .decode(JSON.readTree(part.withheld()).path("0").path(PATH).asText());
        } catch (IOException e) {
            throw new EngineException.Failed(failure, e);
        }
    }

    private static List<UUID> records(Connection connection, String number, String address) {
        return Sql.ask(
                connection,
                "select RECORD_ from CH_CONTENT where CASE_NUMBER_ = ? and ADDRESS_ = ? order by PART_",
                row -> RecordId.parse(row.getString(1)),
                number,
                address);
    }

    private static String place(String number, String address, int part) {
        return "content " + number + " " + address + " " + part;
    }
}
