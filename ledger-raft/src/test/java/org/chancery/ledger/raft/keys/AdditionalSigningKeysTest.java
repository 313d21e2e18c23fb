package org.chancery.ledger.raft.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.VerifierKey;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a P-256 or SM2 key is generated on the first start with that algorithm, and never regenerated. */
class AdditionalSigningKeysTest {

    private static final String ORIGIN = "chancery.test/main";
    private static final SignatureAlgorithm ALGORITHM = SignatureAlgorithm.P256;

    @TempDir
    private Path data;

    private List<VoterDirectory> voters;

    @BeforeEach
    void createDirectories() {
        voters = List.of(new VoterDirectory(data.resolve("voter-1")), new VoterDirectory(data.resolve("voter-2")));
        voters.forEach(VoterDirectory::create);
    }

    private VerifierKey start(boolean logExists) {
        byte[] key = new AdditionalSigningKeys(data, ORIGIN, voters)
                .openFileKey(ALGORITHM, logExists)
                .publicKey();
        return new VerifierKey(ORIGIN, ALGORITHM, key);
    }

    private Path file(int voter) {
        return voters.get(voter).logKey("log.p-256.p12");
    }

    @Test
    void keyIsCreatedAtFirstStartAndReused() throws IOException {
        VerifierKey first = start(false);
        assertThat(start(true)).isEqualTo(first);
        Files.delete(file(0));
        Files.delete(file(0).resolveSibling("log.p-256.p12.password"));
        assertThat(start(true)).isEqualTo(first);
        assertThat(file(0)).exists();
    }

    /** An existing log that never used the algorithm gets a key automatically. */
    @Test
    void keyIsCreatedForANewAlgorithm() {
        assertThat(start(true)).isEqualTo(start(true));
    }

    @Test
    void missingKeyIsNotRecreated() throws IOException {
        VerifierKey first = start(false);
        for (int voter = 0; voter < 2; voter++) {
            Files.delete(file(voter));
        }
        assertStartRejected("keys/log.p-256.p12");
        // also when only log.vkey lists the key, as in older data directories
        Files.delete(data.resolve("log.p-256.current"));
        Files.writeString(data.resolve("log.vkey"), first.text() + "\n");
        assertStartRejected("keys/log.p-256.p12");
        assertThat(file(0)).doesNotExist();
        assertThat(file(1)).doesNotExist();
    }

    @Test
    void mismatchedKeyIsRejected() throws IOException {
        VerifierKey first = start(false);
        for (int voter = 0; voter < 2; voter++) {
            Files.delete(file(voter));
            Files.delete(file(voter).resolveSibling("log.p-256.p12.password"));
        }
        LogSigningKeys.openAdditional(file(0), ORIGIN, ALGORITHM);
        assertStartRejected(first.text());
        assertThat(file(1)).doesNotExist();
    }

    @Test
    void tokenKeyIsNotCreatedAsAFile() throws IOException {
        VerifierKey first = start(false);
        new LogKeyFiles(data, ALGORITHM).writeCurrent(LogKeyFiles.tokenLocation("log"), first);
        assertStartRejected("its key is in a token");
    }

    private void assertStartRejected(String reason) {
        assertThatThrownBy(() -> start(true))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("The log has signed with P-256")
                .hasMessageContaining("Nothing was changed")
                .hasMessageContaining(reason)
                .hasMessageContaining("chancery keys lost --algorithm p-256");
    }
}
