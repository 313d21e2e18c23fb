package org.chancery.ledger.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.consensus.LeafDispatcher;
import org.chancery.ledger.raft.consensus.LedgerStateMachine;
import org.chancery.ledger.raft.consensus.NodeAndKeyObserver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeafTransferTest {

    @TempDir
    Path directory;

    private final List<LedgerException> failures = new ArrayList<>();
    private LogStore leader;
    private LogStore follower;

    @BeforeEach
    void open() {
        leader = LogStore.open(directory.resolve("leader"));
        follower = LogStore.open(directory.resolve("follower"));
        for (int i = 0; i < 300; i++) {
            append(leader, i, "{\"n\":" + i + "}");
        }
    }

    @AfterEach
    void close() {
        leader.close();
        follower.close();
    }

    private static void append(LogStore store, int i, String record) {
        store.append(new UUID(7, i), 3, i + 1, record.getBytes(StandardCharsets.UTF_8), new byte[] {(byte) i});
    }

    private TermIndex copy() throws Exception {
        return LeafTransfer.copyAsync(
                        (peer, request) -> LeafTransfer.handle(request, leader, new Object()),
                        ByteString.copyFromUtf8("voter-1"),
                        this::storeLeaf,
                        follower)
                .get(30, TimeUnit.SECONDS);
    }

    private void storeLeaf(Leaf leaf) {
        if (leaf.index() == follower.head().size()) {
            follower.appendCopy(leaf.id(), leaf.term(), leaf.publicPart(), leaf.privatePart());
        }
    }

    @Test
    void missingLeavesAreAppendedToACommonPrefix() throws Exception {
        for (int i = 0; i < 270; i++) {
            append(follower, i, "{\"n\":" + i + "}");
        }
        assertThat(copy()).isEqualTo(TermIndex.valueOf(3, 300));
        assertThat(follower.head()).isEqualTo(leader.head());
    }

    @Test
    void followerAheadOfTheLeaderCopiesNothing() throws Exception {
        copy();
        append(follower, 300, "{\"n\":300}");
        TreeHead before = follower.head();
        assertThat(copy()).isEqualTo(TermIndex.valueOf(3, 300));
        assertThat(follower.head()).isEqualTo(before);
    }

    /** A store rewritten with matching hashes is self-consistent. Only comparison with a peer detects it. */
    @Test
    void nothingIsCopiedOntoDivergentLeaves() {
        for (int i = 0; i < 270; i++) {
            append(follower, i, "{\"n\":" + (i == 17 ? "\"forged\"" : i) + "}");
        }
        TreeHead before = follower.head();
        assertThatThrownBy(this::copy)
                .isInstanceOf(ExecutionException.class)
                .cause()
                .isInstanceOf(LedgerException.DamagedStore.class)
                .hasMessageContaining(directory.resolve("follower").toString())
                .hasMessageContaining("first 270 leaves")
                .hasMessageContaining(leader.root(270).base64())
                .hasMessageContaining("evidence");
        assertThat(follower.head()).isEqualTo(before);
    }

    @Test
    void divergentFollowerAheadOfTheLeaderIsRejected() {
        for (int i = 0; i < 310; i++) {
            append(follower, i, "{\"other\":" + i + "}");
        }
        assertThatThrownBy(this::copy).cause().hasMessageContaining("first 300 leaves");
    }

    /** The roots match, but the id of a later record already exists, so the copy could never progress. */
    @Test
    void partThatAddsNothingEndsTheCopy() {
        for (int i = 0; i < 270; i++) {
            UUID id = i == 17 ? new UUID(7, 280) : new UUID(7, i);
            byte[] record = ("{\"n\":" + i + "}").getBytes(StandardCharsets.UTF_8);
            follower.append(id, 3, i + 1, record, new byte[] {(byte) i});
        }
        assertThatThrownBy(this::copy)
                .isInstanceOf(ExecutionException.class)
                .cause()
                .isInstanceOf(LedgerException.DamagedStore.class)
                .hasMessageContaining("already holds a record");
    }

    @Test
    void syncFailureStopsTheVoterWithAnError() {
        LedgerStateMachine machine = new LedgerStateMachine(
                follower,
                NodeAndKeyObserver.NONE,
                new LeafDispatcher(),
                query -> CompletableFuture.failedFuture(new IOException("nobody asks")),
                () -> {},
                (peer, request) -> LeafTransfer.handle(request, leader, new Object()),
                failures::add);
        follower.close();
        assertThatThrownBy(machine::takeSnapshot).isInstanceOf(LedgerException.Unavailable.class);
        assertThat(failures).hasSize(1);
    }
}
