package org.chancery.ledger.raft.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.verify.MerkleHasher;
import org.junit.jupiter.api.Test;

/** Tests which checkpoint is published when witnesses are fast, slow, late or unavailable. */
class PublishedCheckpointSelectorTest {

    private static final Instant START = Instant.parse("2026-11-24T01:00:00Z");

    private final PublishedCheckpointSelector selector = new PublishedCheckpointSelector();

    private static Checkpoint signed(long size, long second, String by) {
        Hash root = new Hash(MerkleHasher.leaf(Long.toString(size).getBytes(StandardCharsets.UTF_8)));
        return new Checkpoint("log.example", new TreeHead(size, root), START.plusSeconds(second), by);
    }

    private static Checkpoint withoutCosignatures(long size, long second) {
        return signed(size, second, "log");
    }

    private static Optional<Checkpoint> cosigned(long size, long second) {
        return Optional.of(signed(size, second, "log and witnesses"));
    }

    @Test
    void neverGoesBackToFewerEntries() {
        assertThat(selector.select(withoutCosignatures(5, 0), cosigned(5, 0), 5))
                .isEqualTo(cosigned(5, 0).get());
        // After an idle period, entries arrive faster than witnesses cosign them.
        assertThat(selector.select(withoutCosignatures(9, 20), cosigned(5, 0), 9))
                .isEqualTo(withoutCosignatures(9, 20));
        assertThat(selector.select(withoutCosignatures(9, 20), cosigned(6, 19), 9))
                .as("the round for the first of them ends")
                .isEqualTo(withoutCosignatures(9, 20));
        assertThat(selector.select(withoutCosignatures(9, 20), cosigned(9, 20), 9))
                .isEqualTo(cosigned(9, 20).get());
        assertThat(selector.select(withoutCosignatures(10, 21), cosigned(9, 20), 10))
                .as("witnesses may be some seconds behind")
                .isEqualTo(cosigned(9, 20).get());
    }

    @Test
    void nothingIsShownThatThisNodeDoesNotHave() {
        assertThat(selector.select(withoutCosignatures(5, 0), cosigned(7, 0), 6))
                .isEqualTo(withoutCosignatures(5, 0));
        assertThat(selector.select(withoutCosignatures(9, 20), Optional.empty(), 9))
                .isEqualTo(withoutCosignatures(9, 20));
        assertThat(selector.select(withoutCosignatures(4, 30), Optional.empty(), 4))
                .as("a store that was begun anew")
                .isEqualTo(withoutCosignatures(4, 30));
    }
}
