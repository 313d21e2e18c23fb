package org.chancery.perf.ledger;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.verify.VerifyCommand;
import org.chancery.ledger.verify.WitnessPolicy;
import org.chancery.perf.LatencyHistogram;
import org.chancery.perf.SampleSummary;

/** Times the verification of a receipt cosigned by two witnesses, both in-process and as a complete command. */
final class ReceiptVerificationBench {

    private static final int CHECKS = 5_000;
    private static final int COMMANDS = 9;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Path directory;

    ReceiptVerificationBench(Path directory) {
        this.directory = directory;
    }

    void run() throws IOException, InterruptedException, MalformedTextException {
        Path receipt = directory.resolve("one.receipt");
        try (LedgerNode ledgerNode =
                LedgerNode.start(LedgerNodeConfig.singleMachine("bench.chancery/verify", directory.resolve("data")))) {
            Files.writeString(receipt, createReceipt(ledgerNode.ledger()).text());
        }
        VerifierKey key = VerifierKey.parse(
                Files.readString(directory.resolve("data/log.vkey")).strip());
        WitnessPolicy policy = WitnessPolicy.parse(Files.readString(directory.resolve("data/witnesses.policy")));
        byte[] file = Files.readAllBytes(receipt);
        System.out.printf(
                Locale.ROOT,
                "VERIFY a receipt of %d bytes, two witnesses asked for by policy: checked in %.3f ms (99 %% within %.3f)%n",
                file.length,
                timeVerification(new ReceiptVerifier(List.of(key), policy), file)
                        .percentile(0.5),
                timeVerification(new ReceiptVerifier(List.of(key), policy), file)
                        .percentile(0.99));
        timeCommands(receipt);
        LedgerBench.delete(directory);
    }

    private static Receipt createReceipt(Ledger ledger) {
        AppendResult committed = ledger.append(
                LedgerTarget.randomEntry(1024), ledger.writableTerm().orElseThrow());
        ledger.witnesses().awaitCosigned(committed.index() + 1, TIMEOUT).orElseThrow();
        return ledger.receipt(committed.index());
    }

    private static LatencyHistogram timeVerification(ReceiptVerifier verifier, byte[] file) {
        LatencyHistogram latencies = new LatencyHistogram();
        for (int i = 0; i < 2 * CHECKS; i++) {
            long start = System.nanoTime();
            ReceiptVerdict verdict = verifier.verify(file);
            if (i >= CHECKS) { // the first half warms up
                latencies.record(System.nanoTime() - start);
            }
            if (!(verdict instanceof ReceiptVerdict.Valid)) {
                throw new IllegalStateException("not valid: " + verdict);
            }
        }
        return latencies;
    }

    private void timeCommands(Path receipt) throws IOException, InterruptedException {
        List<String> options = List.of(
                receipt.toString(),
                "--policy",
                directory.resolve("data/witnesses.policy").toString());
        Path classes = Path.of(VerifyCommand.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath());
        List<String> java = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                classes.toString(),
                VerifyCommand.class.getName());
        System.out.println(
                "  java -cp " + classes.getFileName() + " VerifyCommand: " + timeCommand(java, options) + " ms");
        Optional<Path> script = findScript();
        if (script.isPresent()) {
            System.out.println(
                    "  ./chancery verify: " + timeCommand(List.of(script.get().toString(), "verify"), options) + " ms");
        }
    }

    /** Finds the launcher script relative to this class's jar, {@code perf/target/perf.jar}. */
    private static Optional<Path> findScript() {
        Path jar = Path.of(ReceiptVerificationBench.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath());
        return Optional.ofNullable(jar.getParent())
                .map(target -> target.resolve("../../chancery").normalize())
                .filter(Files::isExecutable);
    }

    private static SampleSummary timeCommand(List<String> command, List<String> options)
            throws IOException, InterruptedException {
        double[] millis = new double[COMMANDS];
        List<String> commandLine = java.util.stream.Stream.concat(command.stream(), options.stream())
                .toList();
        for (int i = -1; i < COMMANDS; i++) { // the first warms up
            long start = System.nanoTime();
            Process process =
                    new ProcessBuilder(commandLine).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new IllegalStateException(commandLine + ": " + output);
            }
            if (i >= 0) {
                millis[i] = (System.nanoTime() - start) / 1e6;
            }
        }
        return SampleSummary.of(millis);
    }
}
