package org.chancery.console.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the public signature test vectors in Chromium against the script embedded in pages, with both the bundled curves
 * and WebCrypto.
 */
@Requires(Tool.CHROMIUM)
@Tag(Suite.INTEROP)
class SignatureVectorsIT {

    private static final Path VECTORS = Path.of("../../ledger-raft/src/test/resources/vectors");

    private static final String RUN = """
            async ({ lines, algorithm }) => {
              const { computedBy, isSigned } = globalThis.chancery;
              const wrong = [];
              for (const [name, key, message, signature, verdict] of lines.map((line) => line.split('\\t'))) {
                const accepted = await isSigned(bytes(key), bytes(message), bytes(signature), algorithm);
                if (accepted !== (verdict === 'accept')) wrong.push(name);
              }
              return { wrong, computed: computedBy() };
            }""";

    private static VerifierBrowserFixture browser;

    @BeforeAll
    static void open() throws IOException {
        browser = new VerifierBrowserFixture();
    }

    @AfterAll
    static void close() {
        browser.close();
    }

    @ParameterizedTest
    @CsvSource({
        "plain.test, bundled, ed25519, 153",
        "secure.test, webcrypto, ed25519, 153",
        "plain.test, bundled, p-256, 527",
        "secure.test, webcrypto, p-256, 527"
    })
    void everyVectorGivesTheExpectedResult(String host, String computed, String algorithm, int count)
            throws IOException {
        Path table = VECTORS.resolve(algorithm.equals("p-256") ? "ecdsa-p256.tsv" : algorithm + ".tsv");
        List<String> lines = Files.readAllLines(table).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
        assertThat(lines).hasSize(count);
        Map<?, ?> found = browser.evaluate(host, RUN, Map.of("lines", lines, "algorithm", algorithm));
        assertThat((List<?>) found.get("wrong")).isEmpty();
        assertThat(found.get("computed")).isEqualTo(computed);
    }
}
