package org.chancery.ledger.witness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.WitnessStatus;
import org.chancery.ledger.log.FileDisk;
import org.chancery.ledger.verify.Flaw;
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
public final class LocalWitnesses {

    private static final Logger LOG = LoggerFactory.getLogger(LocalWitnesses.class);

    /** The witness policy for verifiers that trust this machine; a starting point for a custom one. */
    static final String POLICY = "witnesses.policy";

    /** The policy that lists the keys trusted for case certificates and conformance statements. */
    static final String SEALING = "sealing.policy";

    private LocalWitnesses() {}

    /**
     * Starts the witnesses. One that cannot be opened is skipped and reported; the log runs without it.
     *
     * @param data the node's data directory
     * @param count number of witnesses
     */
    public static GroupWitnesses start(Path data, int count, VerifierKey log, Clock clock) {
        List<WitnessLink> open = new ArrayList<>();
        List<WitnessStatus> absent = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            try {
                open.add(new LocalWitness(open(data, i, log, clock)));
            } catch (LedgerException e) {
                absent.add(absent(name(log, i), e));
            }
        }
        if (absent.isEmpty() && count > 0) {
            writePolicy(data.resolve(POLICY), log, open);
        }
        return cosigning(data, log, open, absent, Cosigning.PACE);
    }

    static Witness open(Path data, int number, VerifierKey log, Clock clock) {
        return Witness.open(data.resolve("witness-" + number), name(log, number), List.of(log), clock);
    }

    static String name(VerifierKey log, int number) {
        return log.name() + "/witness-" + number;
    }

    /** Creates a registry of these witnesses and the external ones in the node's policy. */
    static GroupWitnesses cosigning(
            Path data, VerifierKey log, List<WitnessLink> open, List<WitnessStatus> absent, Duration pace) {
        boolean all = absent.isEmpty();
        open.addAll(others(data.resolve(POLICY), absent));
        return new GroupWitnesses(data, log, open, absent, all, pace);
    }

    /** Returns the external witnesses: those with a URL in the policy. */
    private static List<RemoteWitness> others(Path policy, List<WitnessStatus> absent) {
        List<RemoteWitness> open = new ArrayList<>();
        if (!Files.exists(policy)) {
            return open;
        }
        Web web = new Web();
        try {
            for (WitnessPolicy.Witness witness :
                    WitnessPolicy.parse(Files.readString(policy)).witnesses()) {
                witness.url().ifPresent(url -> open.add(new RemoteWitness(web, url, witness.key())));
            }
        } catch (IOException e) {
            absent.add(unread(policy, e.getMessage()));
        } catch (MalformedTextException e) {
            absent.add(unread(policy, whatToMend(e)));
        }
        return open;
    }

    private static String whatToMend(MalformedTextException e) {
        return e.flaw() == Flaw.BAD_POLICY_ADDRESS
                ? "line " + e.line() + ": a witness URL must start with http:// or https:// and name a host,"
                        + " as in https://audit.example/witness"
                : e.getMessage();
    }

    private static WitnessStatus unread(Path policy, String why) {
        LOG.error("{} cannot be read, so external witnesses are not contacted: {}", policy, why);
        return absent(
                POLICY,
                "The file cannot be read, so external witnesses are not contacted: " + why
                        + ". Fix it and restart");
    }

    static WitnessStatus absent(String name, LedgerException why) {
        LOG.error("{} does not cosign: {}", name, why.getMessage());
        return absent(name, why.getMessage());
    }

    private static WitnessStatus absent(String name, String trouble) {
        return new WitnessStatus(
                name, "", CheckpointRules.NOTHING, Optional.empty(), 0, Optional.of(trouble), Optional.empty());
    }

    /** Writes a policy that requires all witnesses, unless the operator already has one. */
    private static void writePolicy(Path file, VerifierKey log, List<WitnessLink> witnesses) {
        if (!Files.exists(file)) {
            publish(file, policy(log, witnesses.stream().map(WitnessLink::key).toList(), "all"));
        }
    }

    /** @param needed the required cosignatures: a number or {@code all} */
    static String policy(VerifierKey log, List<WitnessKey> witnesses, String needed) {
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

    static void publish(Path file, String text) {
        try {
            // atomically, because an existing file is treated as the operator's and never rewritten
            new FileDisk(file.getParent()).publish(file, List.of(text.getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new LedgerException.Unavailable("Cannot write " + file, e);
        }
    }
}
