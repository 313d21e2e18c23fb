package org.chancery.perf.ledger;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.audit.VerifyCommand;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.verify.WitnessPolicy;
import org.chancery.perf.ChildProcesses;
import org.chancery.perf.LatencyHistogram;
import org.chancery.perf.SampleSummary;
import org.chancery.perf.faults.ChildJvms;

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
        LatencyHistogram times = timeVerification(new ReceiptVerifier(List.of(key), policy), file);
        System.out.printf(
                "VERIFY a receipt of %d bytes, two witnesses required by the policy: checked in %.3f ms (p99 %.3f)%n",
                file.length, times.percentile(0.5), times.percentile(0.99));
        timeCommands(receipt);
        DataFiles.deleteRecursively(directory);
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
        Path classes = ChildJvms.codeSource(VerifyCommand.class);
        List<String> java =
                List.of(ChildProcesses.jdkTool("java"), "-cp", classes.toString(), VerifyCommand.class.getName());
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
        Path jar = ChildJvms.codeSource(ReceiptVerificationBench.class);
        return Optional.ofNullable(jar.getParent())
                .map(target -> target.resolve("../../chancery").normalize())
                .filter(Files::isExecutable);
    }

    private static SampleSummary timeCommand(List<String> command, List<String> options)
            throws IOException, InterruptedException {
        double[] millis = new double[COMMANDS];
        String[] commandLine = Stream.concat(command.stream(), options.stream()).toArray(String[]::new);
        for (int i = -1; i < COMMANDS; i++) { // the first warms up
            long start = System.nanoTime();
            ChildProcesses.run(commandLine);
            if (i >= 0) {
                millis[i] = (System.nanoTime() - start) / 1e6;
            }
        }
        return SampleSummary.of(millis);
    }
}
