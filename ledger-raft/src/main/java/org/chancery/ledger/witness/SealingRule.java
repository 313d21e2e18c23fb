package org.chancery.ledger.witness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Sealing;
import org.chancery.ledger.log.FileDisk;
import org.chancery.ledger.verify.CaseCertificateNote;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SealPolicy;
import org.chancery.ledger.verify.VerifierKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certification policy in {@code data/sealing.policy}. If it is missing when the local witnesses start checking, it
 * is created to require all of them; an existing file is never overwritten. It is reloaded on every use, so changes
 * apply immediately. An unreadable file certifies nothing.
 */
final class SealingRule {

    private static final Logger LOG = LoggerFactory.getLogger(SealingRule.class);

    private final Path file;
    private final String origin;
    private final String cases;
    private final AtomicReference<Optional<String>> told = new AtomicReference<>(Optional.empty());

    /** @param cases the log whose cases are certified: the policy's log or one of its shards */
    private SealingRule(Path file, String origin, String cases) {
        this.cases = cases;
        this.file = file;
        this.origin = origin;
    }

    /** The current policy or error; neither if there is no file. */
    private record Read(Optional<SealPolicy> policy, Optional<String> trouble) {}

    /**
     * @param own the local witnesses' conformance keys
     * @param all whether all local witnesses are available; otherwise no initial policy is written
     */
    static synchronized SealingRule open(Path file, String origin, List<VerifierKey> own, boolean all) {
        if (!Files.exists(file) && !own.isEmpty() && all) {
            write(file, origin, own);
        }
        SealingRule rule = new SealingRule(file, origin, origin);
        rule.read(); // log any error at startup
        return rule;
    }

    /** Returns the same policy for a shard's cases. */
    SealingRule about(String log) {
        return new SealingRule(file, origin, log);
    }

    private Read read() {
        try {
            if (!Files.exists(file)) {
                return new Read(Optional.empty(), Optional.empty());
            }
            SealPolicy policy = SealPolicy.parse(Files.readString(file));
            if (!policy.origin().equals(origin)) {
                return unusable("it is about another log, " + policy.origin());
            }
            told.set(Optional.empty());
            return new Read(Optional.of(policy.about(cases)), Optional.empty());
        } catch (IOException | MalformedTextException e) {
            return unusable(e.getMessage());
        }
    }

    private Read unusable(String why) {
        Optional<String> trouble = Optional.of(
                file.getFileName() + " cannot be used, so no case is certified: " + why + ". Fix it; it is reloaded automatically");
        if (!told.getAndSet(trouble).equals(trouble)) {
            LOG.error("{} cannot be used, so no case is certified: {}", file, why);
        }
        return new Read(Optional.empty(), trouble);
    }

    static String text(SealPolicy policy) {
        return "# Whose certificates seal a case, and how many of them: see OPERATING, witnesses.\n" + policy.text();
    }

    private static void write(Path file, String origin, List<VerifierKey> own) {
        Map<String, VerifierKey> judges = new LinkedHashMap<>();
        own.forEach(key -> judges.put("witness-" + (judges.size() + 1), key));
        String text = text(new SealPolicy(origin, judges, judges.size()));
        try {
            new FileDisk(file.getParent()).publish(file, List.of(text.getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new LedgerException.Unavailable("Cannot write " + file, e);
        }
    }

    /**
     * @param refused signed certificates that do not count
     * @param reasons why a witness's response does not count, by key name
     */
    Sealing on(
            String caseName,
            long lastLeaf,
            List<CaseCertificateNote> certificates,
            List<CaseCertificateNote> refused,
            Map<String, String> reasons) {
        Read now = read();
        return now.policy()
                .map(known ->
                        known.on(caseName, lastLeaf, certificates, refused).because(byName(known, reasons)))
                .orElseGet(() -> now.trouble().map(Sealing::unusable).orElseGet(Sealing::nobody));
    }

    /** Maps key names to the shorter local names in the policy. */
    private static Map<String, String> byName(SealPolicy policy, Map<String, String> reasons) {
        Map<String, String> named = new LinkedHashMap<>();
        policy.judges()
                .forEach((name, key) ->
                        Optional.ofNullable(reasons.get(key.name())).ifPresent(why -> named.put(name, why)));
        return named;
    }

    /** Exports the certificates that count. Retracted ones are omitted, since a third party would accept them. */
    Optional<String> file(
            String caseName, long lastLeaf, List<CaseCertificateNote> certificates, List<CaseCertificateNote> refused) {
        return read().policy()
                .map(known -> known.counting(caseName, lastLeaf, certificates, refused))
                .filter(counted -> !counted.isEmpty())
                .map(CaseCertificateNote::file);
    }
}
