package org.chancery.console.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.audit.CaseProofPage;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures a browser's first verification of a receipt and of a case page, each on a freshly loaded page. Prints the
 * timings and never fails because of them.
 */
@Tag(Suite.BENCHMARK)
@Requires(Tool.CHROMIUM)
class VerificationTimeIT {

    private static final int LOADS = 5;

    private static final String CHECK = """
            async ({ policy, shells, file, page }) => {
              const { parseTrust, verify, verifyPage } = globalThis.chancery;
              const read = bytes(file);
              const began = performance.now();
              const trust = await parseTrust(policy);
              const { verdict } = page ? await verifyPage(read, trust, shells) : await verify(read, trust);
              return { verdict, millis: performance.now() - began };
            }""";

    @TempDir
    static Path directory;

    private static VerifierBrowserFixture browser;
    private static CaseReceiptsFixture genuine;

    @BeforeAll
    static void open() throws Exception {
        genuine = new CaseReceiptsFixture(directory);
        browser = new VerifierBrowserFixture();
    }

    @AfterAll
    static void close() throws IOException {
        browser.close();
        genuine.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain.test", "secure.test"})
    void measuresVerificationTime(String host) {
        measure(
                host,
                "receipt",
                CheckpointSignersFixture.utf8(genuine.receipts.getFirst().text()),
                false);
        measure(host, "page of a case", CheckpointSignersFixture.utf8(genuine.html()), true);
    }

    private static void measure(String host, String what, byte[] file, boolean wholePage) {
        List<Double> times = new ArrayList<>();
        for (int i = 0; i < LOADS; i++) {
            Map<?, ?> found = browser.evaluate(
                    host,
                    CHECK,
                    Map.of(
                            "policy", genuine.signers.policy(),
                            "shells", CaseProofPage.templateHashes().lines().toList(),
                            "file", Base64.getEncoder().encodeToString(file),
                            "page", wholePage));
            assertThat(found.get("verdict")).isEqualTo("valid");
            times.add(((Number) found.get("millis")).doubleValue());
        }
        double[] sorted =
                times.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        System.out.printf(
                Locale.ROOT,
                "VerificationTimeIT: %s, %s of %d bytes, first time, %d loads: median %.1f ms (%.1f–%.1f)%n",
                host,
                what,
                file.length,
                LOADS,
                sorted[LOADS / 2],
                Arrays.stream(sorted).min().orElseThrow(),
                sorted[LOADS - 1]);
    }
}
