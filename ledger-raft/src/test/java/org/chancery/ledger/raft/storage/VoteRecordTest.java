package org.chancery.ledger.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VoteRecordTest {

    @ParameterizedTest
    @ValueSource(strings = {"voter-2", ""})
    void recordThatAFailedWriteEmptiedIsRestored(String votedFor, @TempDir Path directory) throws IOException {
        RaftStorageMetadata vote = RaftStorageMetadata.valueOf(7, RaftPeerId.valueOf(votedFor));
        RaftStorage stopped = open(directory, RaftStorage.StartupOption.FORMAT);
        stopped.getMetadataFile().persist(vote);
        stopped.close();
        Files.writeString(RaftLogFiles.voteFile(directory.resolve("current")), "");

        RaftLogFiles.restoreVoteRecord(stopped);

        try (RaftStorage restarted = open(directory, RaftStorage.StartupOption.RECOVER)) {
            assertThat(restarted.getMetadataFile().getMetadata()).isEqualTo(vote);
        }
    }

    private static RaftStorage open(Path directory, RaftStorage.StartupOption option) throws IOException {
        RaftStorage storage = RaftStorage.newBuilder()
                .setDirectory(directory.toFile())
                .setOption(option)
                .setStorageFreeSpaceMin(SizeInBytes.valueOf(0))
                .build();
        storage.initialize();
        return storage;
    }
}
