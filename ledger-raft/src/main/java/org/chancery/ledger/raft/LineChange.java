package org.chancery.ledger.raft;

import java.time.Clock;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LogKeys;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.Signing;
import org.chancery.ledger.log.LogKey;
import org.chancery.ledger.log.TokenKey;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.VerifierKey;

/**
 * Adds or removes P-256 or SM2 checkpoint signatures on a non-empty log. The first start needs no authorisation, since
 * the log has no verifiers yet and {@code log.vkey} lists all its keys. Later changes must be announced in an entry,
 * for verifiers that require the algorithm.
 */
public final class LineChange {

    private final QuorumConfig config;
    private final KeyChange keys;
    private final Signing.Algorithm algorithm;
    private final KeyFiles files;

    /** @throws LedgerException.Unavailable on a cluster node, whose algorithms are fixed at bootstrap */
    public LineChange(QuorumConfig config, Signing.Algorithm algorithm, Clock clock) {
        ClusterFile.requireNone(
                config.data(),
                "A cluster's signature algorithms are fixed when it is created and cannot be changed yet");
        this.config = config;
        this.keys = new KeyChange(config, clock);
        this.algorithm = algorithm;
        this.files = new KeyFiles(config.data(), SharedKeys.line(algorithm));
    }

    /** @throws LedgerException.Unavailable if the configured algorithms differ from the recorded ones */
    static void requireOrdered(QuorumConfig config) {
        if (!LocalGroup.hasBegun(config) && !ClusterFounding.isNode(config.data())) {
            return; // a new standalone log; a cluster's algorithms are already fixed at bootstrap
        }
        for (Signing.Algorithm algorithm : Signing.Algorithm.values()) {
            SignatureAlgorithm line = SharedKeys.line(algorithm);
            boolean signs = new KeyFiles(config.data(), line).known().isPresent();
            if (isAsked(config.signing(), algorithm) && !signs) {
                throw notOrdered(
                        line, "The settings enable %s signatures, which this log has not used so far", "begin");
            }
            if (!isAsked(config.signing(), algorithm) && signs) {
                throw notOrdered(line, "The log also signs with %s, but the settings no longer enable it", "end");
            }
        }
    }

    private static LedgerException.Unavailable notOrdered(SignatureAlgorithm line, String what, String order) {
        return new LedgerException.Unavailable(
                what.formatted(line.label().toUpperCase(Locale.ROOT))
                        + " (chancery.signatures.…). Verifiers that require it must learn of the change from an entry. Nothing"
                        + " was changed: revert the setting, or have an officer authorise it: ./chancery keys " + order
                        + " --line " + line.label() + " --as NAME=FILE (OPERATING, keys).",
                null);
    }

    private static boolean isAsked(Signing signing, Signing.Algorithm algorithm) {
        return signing.further().contains(algorithm)
                || algorithm == Signing.Algorithm.P256 && signing.token().isPresent();
    }

    /** See {@link LogKeys#begin}. */
    public LogKeys.Change begin(List<LogKeys.Officer> officers) {
        KeyOrder order = KeyOrder.of(config.origin(), files.officers(), officers, 1);
        keys.requireLog();
        if (!isAsked(config.signing(), algorithm)) {
            throw refused("the settings do not enable this algorithm (chancery.signatures.further)");
        }
        if (files.next().isEmpty()) {
            KeyChange.requireAnnounced(config.data());
            if (files.known().isPresent()) {
                throw refused("the log signs with it already");
            }
        }
        VoterFolder voter = keys.folders().getFirst();
        KeyFiles.Next next = files.next()
                .orElseGet(() ->
                        files.begin(voter, place(), KeyFiles.main(config.data()).present()));
        VerifierKey key = new VerifierKey(config.origin(), SharedKeys.line(algorithm), publicKey(voter, next));
        files.keep(next.file(), key);
        List<Long> entries =
                keys.append(config, order, List.of(List.of(new KeyEvent.Added(key, next.before()))), false);
        files.finish(next, keys.folders());
        return new LogKeys.Change(key.text(), entries);
    }

    private Optional<Signing.Token> token() {
        return config.signing().token().filter(token -> algorithm == Signing.Algorithm.P256);
    }

    private String place() {
        return token().map(token -> KeyFiles.inToken(token.key())).orElseGet(files::fresh);
    }

    private byte[] publicKey(VoterFolder voter, KeyFiles.Next next) {
        return token().map(token -> TokenKey.open(token, config.origin()).publicKey())
                .orElseGet(() -> LogKey.further(voter.logKey(next.file()), config.origin(), SharedKeys.line(algorithm))
                        .publicKey());
    }

    /** See {@link LogKeys#end}. */
    public LogKeys.Change end(List<LogKeys.Officer> officers) {
        KeyOrder order = KeyOrder.of(config.origin(), files.officers(), officers, 1);
        keys.requireLog();
        KeyChange.requireAnnounced(config.data());
        if (files.known().isEmpty()) {
            throw refused("the log does not sign with it");
        }
        VerifierKey key = files.present();
        // sign without this algorithm: a retirement is accepted under any other key
        Set<Signing.Algorithm> others = EnumSet.noneOf(Signing.Algorithm.class);
        others.addAll(config.signing().further());
        others.remove(algorithm);
        Signing rest = new Signing(
                others,
                algorithm == Signing.Algorithm.P256
                        ? Optional.empty()
                        : config.signing().token());
        List<Long> entries =
                keys.append(config.signingWith(rest), order, List.of(List.of(new KeyEvent.Retired(key))), false);
        files.forget(keys.folders());
        return new LogKeys.Change(KeyFiles.main(config.data()).present().text(), entries);
    }

    private static LedgerException.Unavailable refused(String why) {
        return new LedgerException.Unavailable("Nothing was changed: " + why + ".", null);
    }
}
