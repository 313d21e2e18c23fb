package org.chancery.engine.gate;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.spi.record.RecordDigests;
import org.chancery.ledger.MemberSignature;
import org.chancery.ledger.RecordOpening;
import org.chancery.ledger.Sha256;
import tools.jackson.databind.JsonNode;

/**
 * A record as its executor shows it to the organisations that must sign it.
 *
 * @param leaf its public part. That of a confidential record has no {@code private} hash yet.
 * @param rows the plaintext of its private part, without the opening
 */
public record UnsignedRecord(UUID id, String time, String leaf, RecordOpening opening, byte[] rows) {

    public MemberSignature.Claims claims(String log, String member) {
        return new MemberSignature.Claims(
                log,
                member,
                RecordId.format(id),
                time,
                MemberSignature.contentHash(leaf, opening),
                opening.lines().isEmpty() ? RecordDigests.hash(rows) : hashWithLeaf());
    }

    /** The content's hash leaves out a confidential leaf. A leader could otherwise spoil the record, and blame its signer. */
    private String hashWithLeaf() {
        JsonNode members = JsonCodec.parse(leaf);
        return Sha256.base64Url(Stream.of("kind", "published", "v")
                        .map(name -> members.path(name) + "\n")
                        .collect(Collectors.joining())
                + RecordDigests.hash(rows));
    }

    /** Encodes the record for {@link OpenedRecord#decode}: the leaf's length (4 bytes), the leaf and the private part. */
    public byte[] encode() {
        byte[] text = leaf.getBytes(StandardCharsets.UTF_8);
        byte[] plain = opening.lines().isEmpty() ? rows : opening.prependTo(rows);
        return ByteBuffer.allocate(Integer.BYTES + text.length + plain.length)
                .putInt(text.length)
                .put(text)
                .put(plain)
                .array();
    }
}
