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
 * Fetches models from members with a database for the conformance checker of a member without one. A request is the
 * sender's ledger size (eight bytes, big-endian) followed by a hash. The response is the file, or empty if it does not
 * exist at that size. Peers are not trusted: every file is verified against its hash.
 */
public final class ModelLine implements Judges.Models {

    private static final Logger LOG = LoggerFactory.getLogger(ModelLine.class);
    private static final String TOPIC = "model";
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration AGAIN = Duration.ofMillis(500);

    /** The response of a member whose state lags behind the sender's ledger. No model is this short. */
    private static final byte[] NOT_YET = {0};

    private final Members members;
    private final LongSupplier size;
    private final BooleanSupplier stopped;

    /** @param size the size of this member's ledger */
    public ModelLine(Members members, LongSupplier size, BooleanSupplier stopped) {
        this.members = members;
        this.size = size;
        this.stopped = stopped;
    }

    /** @param held the number of leaves applied to the state that the models are read from */
    public static void answer(Members members, Judges.Models own, LongSupplier held) {
        members.answer(TOPIC, question -> {
            ByteBuffer asked = ByteBuffer.wrap(question);
            boolean abreast = held.getAsLong() >= asked.getLong();
            return own.byHash(StandardCharsets.UTF_8.decode(asked).toString()).orElse(abreast ? new byte[0] : NOT_YET);
        });
    }

    /**
     * Blocks until a member gives a definite response. A checker that continued without the model could not certify its
     * cases until it had reread the whole ledger.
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
