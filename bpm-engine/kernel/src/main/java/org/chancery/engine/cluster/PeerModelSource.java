package org.chancery.engine.cluster;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.chancery.audit.conformance.ConformanceCheckerFactory;
import org.chancery.ledger.ClusterMembership;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Sha256;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches models from members with a database for the conformance checker of a member without one. A request is the
 * sender's ledger size (eight bytes, big-endian) followed by a hash. The response is the file, or empty if it does not
 * exist at that size. Peers are not trusted: every file is verified against its hash.
 */
public final class PeerModelSource implements ConformanceCheckerFactory.ModelSource {

    private static final Logger LOG = LoggerFactory.getLogger(PeerModelSource.class);
    private static final String TOPIC = "model";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);

    /** The response of a member whose state lags behind the sender's ledger. No model is this short. */
    private static final byte[] NOT_YET = {0};

    private final ClusterMessaging members;
    private final LongSupplier size;
    private final BooleanSupplier stopped;

    /** @param size the size of this member's ledger */
    public PeerModelSource(ClusterMessaging members, LongSupplier size, BooleanSupplier stopped) {
        this.members = members;
        this.size = size;
        this.stopped = stopped;
    }

    /** @param appliedSize the number of leaves applied to the state that the models are read from */
    public static void serve(
            ClusterMessaging members, ConformanceCheckerFactory.ModelSource local, LongSupplier appliedSize) {
        members.registerHandler(TOPIC, request -> {
            ByteBuffer buffer = ByteBuffer.wrap(request);
            boolean caughtUp = appliedSize.getAsLong() >= buffer.getLong();
            return local.findByHash(StandardCharsets.UTF_8.decode(buffer).toString())
                    .orElse(caughtUp ? new byte[0] : NOT_YET);
        });
    }

    /**
     * Blocks until a member gives a definite response. A checker that continued without the model could not certify its
     * cases until it had reread the whole ledger.
     */
    @Override
    public Optional<byte[]> findByHash(String sha256) {
        byte[] hash = sha256.getBytes(StandardCharsets.UTF_8);
        byte[] request = ByteBuffer.allocate(Long.BYTES + hash.length)
                .putLong(size.getAsLong())
                .put(hash)
                .array();
        boolean notFound = false;
        while (!notFound && !stopped.getAsBoolean()) {
            for (ClusterMembership.Node node : members.membership().nodes()) {
                byte[] response = fetch(node.id(), request);
                if (Sha256.base64Url(response).equals(sha256)) {
                    return Optional.of(response);
                }
                notFound |= response.length == 0;
            }
            if (!notFound) {
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
        }
        return Optional.empty();
    }

    private byte[] fetch(String member, byte[] request) {
        try {
            return member.equals(members.self()) ? NOT_YET : members.request(member, TOPIC, request, REQUEST_TIMEOUT);
        } catch (LedgerException e) {
            LOG.debug("Could not fetch a model from {}", member, e);
            return NOT_YET;
        }
    }
}
