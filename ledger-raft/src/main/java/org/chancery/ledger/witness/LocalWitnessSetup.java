package org.chancery.ledger.witness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.WitnessStatus;
import org.chancery.ledger.log.FileSystemDiskIo;
import org.chancery.ledger.verify.FormatError;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.verify.WitnessKey;
import org.chancery.ledger.verify.WitnessPolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets up the witnesses in the log's own process: {@code data/witness-1}, {@code witness-2} … They detect a rollback or
 * fork, but do not protect against the process owner. That needs external witnesses, listed with their URLs in
 * {@code data/witnesses.policy}.
 */
public final class LocalWitnessSetup {

    private static final Logger LOG = LoggerFactory.getLogger(LocalWitnessSetup.class);

    /** The witness policy for verifiers that trust this machine; a starting point for a custom one. */
    static final String WITNESS_POLICY = "witnesses.policy";

    private LocalWitnessSetup() {}

    /**
     * Starts the witnesses. One that cannot be opened is skipped and reported; the log runs without it.
     *
     * @param data the node's data directory
     * @param count number of witnesses
     */
    public static WitnessRegistry start(Path data, int count, VerifierKey log, Clock clock) {
        List<WitnessClient> clients = new ArrayList<>();
        List<WitnessStatus> unavailable = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            try {
                clients.add(new LocalWitnessClient(open(data, i, log, clock)));
            } catch (LedgerException e) {
                unavailable.add(unavailable(name(log, i), e));
            }
        }
        if (unavailable.isEmpty() && count > 0) {
            writePolicy(data.resolve(WITNESS_POLICY), log, clients);
        }
        return createRegistry(data, log, clients, unavailable, CosignatureCollector.MIN_INTERVAL);
    }

    static Witness open(Path data, int number, VerifierKey log, Clock clock) {
        return Witness.open(data.resolve("witness-" + number), name(log, number), List.of(log), clock);
    }

    static String name(VerifierKey log, int number) {
        return log.name() + "/witness-" + number;
    }

    /** Creates a registry of these witnesses and the external ones in the node's policy. */
    static WitnessRegistry createRegistry(
            Path data,
            VerifierKey log,
            List<WitnessClient> clients,
            List<WitnessStatus> unavailable,
            Duration interval) {
        boolean all = unavailable.isEmpty();
        clients.addAll(externalWitnesses(data.resolve(WITNESS_POLICY), unavailable));
        return new WitnessRegistry(data, log, clients, unavailable, all, interval);
    }

    /** Reads the node's policy; empty if it is missing or unreadable, which {@link #externalWitnesses} reports. */
    static Optional<WitnessPolicy> readPolicy(Path data) {
        try {
            return Optional.of(WitnessPolicy.parse(Files.readString(data.resolve(WITNESS_POLICY))));
        } catch (IOException | MalformedTextException e) {
            return Optional.empty();
        }
    }

    /** Returns the external witnesses: those with a URL in the policy. */
    private static List<HttpWitnessClient> externalWitnesses(Path policy, List<WitnessStatus> unavailable) {
        List<HttpWitnessClient> clients = new ArrayList<>();
        if (!Files.exists(policy)) {
            return clients;
        }
        BoundedHttpClient http = new BoundedHttpClient();
        try {
            for (WitnessPolicy.Witness witness :
                    WitnessPolicy.parse(Files.readString(policy)).witnesses()) {
                witness.url().ifPresent(url -> clients.add(new HttpWitnessClient(http, url, witness.key())));
            }
        } catch (IOException e) {
            unavailable.add(unreadablePolicy(policy, e.getMessage()));
        } catch (MalformedTextException e) {
            unavailable.add(unreadablePolicy(policy, describeError(e)));
        }
        return clients;
    }

    private static String describeError(MalformedTextException e) {
        return e.error() == FormatError.BAD_POLICY_ADDRESS
                ? "line " + e.line() + ": a witness URL must start with http:// or https:// and name a host,"
                        + " as in https://audit.example/witness"
                : e.getMessage();
    }

    private static WitnessStatus unreadablePolicy(Path policy, String cause) {
        LOG.error("{} cannot be read, so external witnesses are not contacted: {}", policy, cause);
        return unavailable(
                WITNESS_POLICY,
                "The file cannot be read, so external witnesses are not contacted: " + cause + ". Fix it and restart");
    }

    static WitnessStatus unavailable(String name, LedgerException cause) {
        LOG.error("{} does not cosign: {}", name, cause.getMessage());
        return unavailable(name, cause.getMessage());
    }

    private static WitnessStatus unavailable(String name, String failure) {
        return new WitnessStatus(name, "", TreeHead.EMPTY, Optional.empty(), 0, Optional.of(failure), Optional.empty());
    }

    /** Writes a policy that requires all witnesses, unless the operator already has one. */
    private static void writePolicy(Path file, VerifierKey log, List<WitnessClient> witnesses) {
        if (!Files.exists(file)) {
            writeAtomically(
                    file,
                    policyText(log, witnesses.stream().map(WitnessClient::key).toList(), "all"));
        }
    }

    /** @param needed the required cosignatures: a number or {@code all} */
    static String policyText(VerifierKey log, List<WitnessKey> witnesses, String needed) {
        StringBuilder text = new StringBuilder("# Whom to trust about this log: C2SP tlog-policy.\n");
        text.append("log ").append(log.text()).append('\n');
        StringBuilder members = new StringBuilder();
        for (int i = 1; i <= witnesses.size(); i++) {
            text.append("witness witness-").append(i).append(' ');
            text.append(witnesses.get(i - 1).text()).append('\n');
            members.append(" witness-").append(i);
        }
        return text.append("group witnesses ")
                .append(needed)
                .append(members)
                .append("\nquorum witnesses\n")
                .toString();
    }

    public static void writeAtomically(Path file, String text) {
        try {
            // atomically, because an existing file is treated as the operator's and never rewritten
            new FileSystemDiskIo(file.getParent()).writeText(file, text);
        } catch (IOException e) {
            throw new LedgerException.Unavailable("Cannot write " + file, e);
        }
    }
}
