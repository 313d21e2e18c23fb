package org.chancery.ledger.raft;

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
import org.chancery.ledger.LogKeys;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.verify.KeyAuthority;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.Officers;
import org.chancery.ledger.verify.Trust;

/** Rebuilds a lost {@code log.keys} from the log's entries; see {@link LogKeys#rebuilt}. */
public final class KeyRecovery {

    /** Small, because each leaf may hold a megabyte of a document. */
    private static final int STRIDE = 32;

    private static final int MOST = 999;

    private final QuorumConfig config;
    private final KeyFiles files;

    public KeyRecovery(QuorumConfig config) {
        this.config = config;
        this.files = KeyFiles.main(config.data());
    }

    /** See {@link LogKeys#rebuilt}. */
    public LogKeys.Rebuilt run() {
        Path file = config.data().resolve("log.keys");
        if (Files.exists(file)) {
            throw refused(file + " exists. If it is incomplete, move it away first");
        }
        Officers officers = officers(files.officers());
        if (!LocalGroup.hasBegun(config)) {
            throw refused("there is no log in " + config.data() + " yet");
        }
        try (LocalGroup group = LocalGroup.start(config)) {
            Ledger ledger = group.ledger();
            if (!ledger.status().quorum()) {
                throw new LedgerException.NoQuorum("the voters did not find a leader");
            }
            Trust trust = Trust.in(List.of(files.present())).orderedBy(officers);
            List<String> receipts = new ArrayList<>();
            List<Long> told = new ArrayList<>();
            List<Long> leftOut = new ArrayList<>();
            eachAboutKeys(ledger, config.origin(), leaf -> {
                String receipt = ledger.receipt(leaf.index()).text();
                if (isOrdered(trust, receipt)) {
                    receipts.add(receipt);
                    told.add(leaf.index());
                } else {
                    leftOut.add(leaf.index());
                }
            });
            if (receipts.isEmpty() || receipts.size() > MOST) {
                throw refused("the log has " + receipts.size() + " entries about keys that the officers of "
                        + files.officers() + " authorised, and " + leftOut.size() + " that they did not");
            }
            files.history(new KeyHistory(receipts));
            return new LogKeys.Rebuilt(told, leftOut);
        }
    }

    /** Scans the whole log and visits each key entry in order, authorised or not. */
    static void eachAboutKeys(Ledger ledger, String origin, Consumer<Leaf> taker) {
        long size = ledger.head().size();
        for (long from = 0; from < size; from += STRIDE) {
            for (Leaf leaf : ledger.leaves(from, Math.min(size, from + STRIDE))) {
                byte[] record = leaf.publicPart();
                if (KeyEntries.mayBeOne(record)
                        && !KeyEvent.in(new String(record, StandardCharsets.UTF_8), origin)
                                .isEmpty()) {
                    taker.accept(leaf);
                }
            }
        }
    }

    /** Filters out entries that the holder of a stolen key could have written to retire other keys. */
    private static boolean isOrdered(Trust trust, String receipt) {
        List<KeyAuthority> authorities = trust.inTheLightOf(new KeyHistory(List.of(receipt))).limits().acts().stream()
                .map(act -> act.authority())
                .toList();
        return !authorities.isEmpty() && authorities.stream().allMatch(KeyAuthority.Ordered.class::isInstance);
    }

    private static Officers officers(Path file) {
        try {
            return Officers.parse(Files.readString(file));
        } catch (IOException | MalformedTextException e) {
            throw new LedgerException.Unavailable(
                    "log.keys was not rebuilt: " + file + " must list the officers who may authorise key changes, including"
                            + " former officers.",
                    e);
        }
    }

    private static LedgerException.Unavailable refused(String why) {
        return new LedgerException.Unavailable("log.keys was not rebuilt: " + why + ".", null);
    }
}
