package org.chancery.engine.cluster;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.chancery.engine.hash.Sha256;
import org.chancery.ledger.Judges;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
import org.chancery.ledger.Roster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Models from the members that have a database to the judge of one that has none. A question is the size of the asker's
 * ledger (eight bytes, big-endian) and a hash; the answer is the file, or empty if a state of that size has none. Nobody
 * is believed: a file counts by its hash.
 */
public final class ModelLine implements Judges.Models {

    private static final Logger LOG = LoggerFactory.getLogger(ModelLine.class);
    private static final String TOPIC = "model";
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration AGAIN = Duration.ofMillis(500);

    /** Of a member whose state is behind the asker's ledger. No model is so short. */
    private static final byte[] NOT_YET = {0};

    private final Members members;
    private final LongSupplier size;
    private final BooleanSupplier stopped;

    /** @param size of this member's ledger */
    public ModelLine(Members members, LongSupplier size, BooleanSupplier stopped) {
        this.members = members;
        this.size = size;
        this.stopped = stopped;
    }

    /** @param held how many leaves the state holds that the models are read from */
    public static void answer(Members members, Judges.Models own, LongSupplier held) {
        members.answer(TOPIC, question -> {
            ByteBuffer asked = ByteBuffer.wrap(question);
            boolean abreast = held.getAsLong() >= asked.getLong();
            return own.byHash(StandardCharsets.UTF_8.decode(asked).toString()).orElse(abreast ? new byte[0] : NOT_YET);
        });
    }

    /**
     * Waits until a member knows: a judge that goes on without a model certifies none of its cases before it has read the
     * whole ledger anew.
     */
    @Override
    public Optional<byte[]> byHash(String sha256) {
        byte[] hash = sha256.getBytes(StandardCharsets.UTF_8);
        byte[] question = ByteBuffer.allocate(Long.BYTES + hash.length)
                .putLong(size.getAsLong())
                .put(hash)
                .array();
        boolean denied = false;
        while (!denied && !stopped.getAsBoolean()) {
            for (Roster.Node node : members.roster().nodes()) {
                byte[] told = ask(node.id(), question);
                if (hash(told).equals(sha256)) {
                    return Optional.of(told);
                }
                denied |= told.length == 0;
            }
            if (!denied) {
                LockSupport.parkNanos(AGAIN.toNanos());
            }
        }
        return Optional.empty();
    }

    private byte[] ask(String member, byte[] question) {
        try {
            return member.equals(members.self()) ? NOT_YET : members.ask(member, TOPIC, question, PATIENCE);
        } catch (LedgerException away) {
            LOG.debug("Could not fetch a model from {}", member, away);
            return NOT_YET;
        }
    }

    private static String hash(byte[] file) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Sha256.of(file));
    }
}
