package org.chancery.ledger.raft.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.chancery.ledger.raft.membership.LoopbackPorts;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests voters whose ports are already in use. */
@Tag(Suite.FAULTS)
class VoterPortConflictIT {

    @TempDir
    Path data;

    @Test
    void portThatWasTakenInTheMeantimeIsReplaced() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 20)) {
            VoterGroupFixture.appendWithRetry(group.ledger());
        }
        List<Integer> taken = List.of(port("voter-1"), port("voter-3"));
        try (ServerSocket first = occupy(taken.getFirst());
                ServerSocket second = occupy(taken.getLast());
                LocalVoterGroup group = VoterGroupFixture.start(data, 20)) {
            assertThat(VoterGroupFixture.appendWithRetry(group.ledger()).index())
                    .isEqualTo(1);
            VoterGroupFixture.awaitEqualHeads(group);
            assertThat(taken).doesNotContain(port("voter-1"), port("voter-3"));
            assertThat(first.isBound() && second.isBound()).isTrue();
        }
    }

    @Test
    void portThatIsTakenWhileAVoterIsStoppedMovesTheWholeGroup() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 20)) {
            VoterGroupFixture.appendWithRetry(group.ledger());
            group.stop("voter-2");
            try (ServerSocket taken = occupy(port("voter-2"))) {
                group.start("voter-2");
                assertThat(port("voter-2")).isNotEqualTo(taken.getLocalPort());
                assertThat(VoterGroupFixture.appendWithRetry(group.ledger()).index())
                        .isEqualTo(1);
                VoterGroupFixture.awaitEqualHeads(group);
            }
        }
    }

    private int port(String voter) throws IOException {
        String address =
                Files.readString(data.resolve(voter).resolve("raft.address")).strip();
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    private static ServerSocket occupy(int port) throws IOException {
        ServerSocket socket = new ServerSocket();
        socket.bind(new InetSocketAddress(LoopbackPorts.HOST, port));
        return socket;
    }
}
