package org.chancery.ledger.raft.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.TestSeed;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks backup files and keys against the reference implementation of age. */
@Tag(Suite.INTEROP)
@Requires(Tool.AGE)
class AgeInteropIT {

    @TempDir
    private Path temp;

    /** The format encrypts chunks of 65,536 bytes. */
    @ParameterizedTest
    @ValueSource(ints = {1, 65_535, 65_536, 65_537, 131_072, 1_000_000})
    void bothImplementationsDecryptWithKeysFromEither(int size) throws Exception {
        byte[] plain = new byte[size];
        new Random(TestSeed.get()).nextBytes(plain);
        String keygen = Tool.AGE.path() + "-keygen";
        Path foreign = Files.write(temp.resolve("foreign"), run(keygen));
        String recipient = new String(run(keygen, "-y", foreign.toString()), StandardCharsets.UTF_8).strip();
        for (BackupKeyFixture key : List.of(BackupKeyFixture.in(temp), new BackupKeyFixture(foreign, recipient))) {
            Path file = Files.write(temp.resolve("file.age"), BackupEncryption.encrypt(plain, key.recipient()));
            assertThat(run(
                            Tool.AGE.path().toString(),
                            "-d",
                            "-i",
                            key.identity().toString(),
                            file.toString()))
                    .isEqualTo(plain);
            assertThat(BackupEncryption.decrypt(Files.readAllBytes(file), key.identity()))
                    .isEqualTo(plain);
        }
    }

    private static byte[] run(String... command) throws Exception {
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        byte[] output = process.getInputStream().readAllBytes();
        assertThat(process.waitFor()).isZero();
        return output;
    }
}
