package org.chancery.ledger.raft.keyadmin;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.raft.group.LocalVoterGroup;
import org.chancery.ledger.raft.keys.KeyEntryIndex;
import org.chancery.ledger.raft.keys.LogKeyFiles;
import org.chancery.ledger.verify.KeyAuthority;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.KeyOfficers;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.VerifierTrust;

/** Rebuilds a lost {@code log.keys} from the log's entries; see {@link LogKeyAdmin#rebuildHistory}. */
final class KeyHistoryRebuilder {

    /** Small, because each leaf may hold a megabyte of a document. */
    private static final int BATCH_SIZE = 32;

    private static final int MAX_RECEIPTS = 999;

    private final LedgerNodeConfig config;
    private final LogKeyFiles files;

    KeyHistoryRebuilder(LedgerNodeConfig config) {
        this.config = config;
        this.files = LogKeyFiles.main(config.data());
    }

    /** See {@link LogKeyAdmin#rebuildHistory}. */
    LogKeyAdmin.RebuildResult run() {
        Path file = config.data().resolve("log.keys");
        if (Files.exists(file)) {
            throw rejection(file + " exists. If it is incomplete, move it away first");
        }
        KeyOfficers officers = readOfficers(files.officersFile());
        if (!LocalVoterGroup.isInitialized(config)) {
            throw rejection("there is no log in " + config.data() + " yet");
        }
        try (LocalVoterGroup group = LocalVoterGroup.start(config)) {
            Ledger ledger = group.ledger();
            if (!ledger.status().quorum()) {
                throw new LedgerException.NoQuorum("the voters did not find a leader");
            }
            VerifierTrust trust = VerifierTrust.of(List.of(files.currentKey())).withOfficers(officers);
            List<String> receipts = new ArrayList<>();
            List<Long> included = new ArrayList<>();
            List<Long> skipped = new ArrayList<>();
            forEachKeyEntry(ledger, config.origin(), leaf -> {
                String receipt = group.bestEffortReceipt(leaf.index()).text();
                if (isAuthorized(trust, receipt)) {
                    receipts.add(receipt);
                    included.add(leaf.index());
                } else {
                    skipped.add(leaf.index());
                }
            });
            if (receipts.isEmpty() || receipts.size() > MAX_RECEIPTS) {
                throw rejection("the log has " + receipts.size() + " entries about keys that the officers of "
                        + files.officersFile() + " authorised, and " + skipped.size() + " that they did not");
            }
            files.writeHistory(new KeyHistory(receipts));
            return new LogKeyAdmin.RebuildResult(included, skipped);
        }
    }

    /** Scans the whole log and visits each key entry in order, authorised or not. */
    static void forEachKeyEntry(Ledger ledger, String origin, Consumer<Leaf> consumer) {
        long size = ledger.head().size();
        for (long from = 0; from < size; from += BATCH_SIZE) {
            for (Leaf leaf : ledger.leaves(from, Math.min(size, from + BATCH_SIZE))) {
                byte[] record = leaf.publicPart();
                if (KeyEntryIndex.mayBeKeyEntry(record)
                        && !KeyEvent.findAll(new String(record, StandardCharsets.UTF_8), origin)
                                .isEmpty()) {
                    consumer.accept(leaf);
                }
            }
        }
    }

    /** Filters out entries that the holder of a stolen key could have written to retire other keys. */
    private static boolean isAuthorized(VerifierTrust trust, String receipt) {
        List<KeyAuthority> authorities =
                trust.withHistory(new KeyHistory(List.of(receipt))).revocations().events().stream()
                        .map(change -> change.authority())
                        .toList();
        return !authorities.isEmpty() && authorities.stream().allMatch(KeyAuthority.Authorized.class::isInstance);
    }

    private static KeyOfficers readOfficers(Path file) {
        try {
            return KeyOfficers.parse(Files.readString(file));
        } catch (IOException | MalformedTextException e) {
            throw new LedgerException.Unavailable(
                    "log.keys was not rebuilt: " + file
                            + " must list the officers who may authorise key changes, including" + " former officers.",
                    e);
        }
    }

    private static LedgerException.Unavailable rejection(String reason) {
        return new LedgerException.Unavailable("log.keys was not rebuilt: " + reason + ".");
    }
}
