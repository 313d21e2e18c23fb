package org.chancery.ledger.raft.keys;

import static org.chancery.ledger.log.FileSigningKey.passwordFile;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.membership.ClusterFile;
import org.chancery.ledger.raft.membership.ClusterNodeRegistry;
import org.chancery.ledger.raft.membership.MemberKey;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.raft.transport.NodeFilesCodec;
import org.chancery.ledger.raft.voter.VoterSlot;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.VerifierKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a cluster node's signing keys in line with its log, so that all nodes use the same ones. It
 * {@linkplain #reconcile reconciles} at startup and before each key entry is stored, so a retired key never signs a
 * tree containing its retirement. The node running {@code LogKeyRotation} distributes the next key in advance,
 * encrypted for each node. A node without it stops signing and requests it from its peers.
 */
public final class ClusterLogKeyManager {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterLogKeyManager.class);

    private static final String NEXT_KEY_TOPIC = "log-key-next";
    private static final String CURRENT_KEY_TOPIC = "log-key-present";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    private static final String RECORD = "record";
    private static final String KEY = "key";
    private static final String PASSWORD = "password";
    private static final byte[] EMPTY = {};

    private final Path data;
    private final ClusterNodeRegistry nodes;
    private final VoterSlot slot;
    private final GroupKeyManager keys;
    private final KeyEntryIndex entries;
    private final ClusterMessaging messaging;
    /** False while this process rotates the keys, when {@code LogKeyRotation} selects the active key. */
    private final boolean followsLog;

    private record RecentEntry(long index, byte[] publicPart) {}

    /** Key entries seen since startup, which may not be in the store yet. */
    private final List<RecentEntry> recentEntries = new ArrayList<>();

    private volatile Consumer<List<VerifierKey>> changeListener = signing -> {};

    public ClusterLogKeyManager(
            Path data, ClusterNodeRegistry nodes, VoterSlot slot, GroupKeyManager keys, boolean followsLog) {
        this.data = data;
        this.nodes = nodes;
        this.slot = slot;
        this.keys = keys;
        this.entries = new KeyEntryIndex(data, nodes.current().origin(), slot.directory());
        this.messaging = slot.rpc();
        this.followsLog = followsLog;
        if (followsLog) {
            messaging.registerHandler(NEXT_KEY_TOPIC, this::handleNextKey);
            messaging.registerHandler(CURRENT_KEY_TOPIC, this::handleKeyRequest);
            keys.setRemoteKeySource(this::fetchMissingKeys);
        }
    }

    public KeyEntryIndex entries() {
        return entries;
    }

    /** @param listener receives the log's Ed25519 keys: the current one, and the next as soon as it is known */
    public void onChange(Consumer<List<VerifierKey>> listener) {
        changeListener = listener;
    }

    List<String> peerIds() {
        return nodes.current().nodes().stream()
                .map(ClusterFile.NodeEntry::id)
                .filter(id -> !id.equals(slot.id()))
                .toList();
    }

    /** See {@code NodeAndKeyObserver.onOpen}. */
    public synchronized void onOpen(LogStore store) {
        entries.open(store);
        recentEntries.clear();
        reconcile(List.of());
    }

    /** See {@code NodeAndKeyObserver.onEntry}. */
    public void onEntry(long index, UUID id, byte[] publicPart) {
        if (entries.isKeyEntry(publicPart)) {
            entries.add(index, id, publicPart);
            reconcile(List.of(new RecentEntry(index, publicPart)));
        }
    }

    /** @param incoming entries that the store is about to append */
    private synchronized void reconcile(List<RecentEntry> incoming) {
        if (!followsLog) {
            return;
        }
        boolean complete = true;
        try {
            recentEntries.addAll(incoming);
            List<KeyEvent> events = new ArrayList<>(entries.authorizedEvents());
            recentEntries.forEach(entry -> events.addAll(entries.authorizedEvents(entry.index(), entry.publicPart())));
            for (SignatureAlgorithm keySlot : SignatureAlgorithm.values()) {
                LogKeyFiles files = new LogKeyFiles(data, keySlot);
                complete &= files.findCurrentKey().isEmpty() || files.isInToken() || reconcileKey(files, events);
            }
            keys.setSigningEnabled(complete);
        } catch (RuntimeException e) {
            complete = false;
            keys.disableSigning();
            LOG.error("Could not determine the log's signing key on this node", e);
        }
        if (complete) {
            changeListener.accept(List.of(keys.verifierKey()));
        }
    }

    /** Activates the expected key of one algorithm; returns false if this node lacks it. */
    private boolean reconcileKey(LogKeyFiles files, List<KeyEvent> events) {
        VerifierKey current = files.findCurrentKey().orElseThrow();
        Optional<VerifierKey> expected = expectedKey(files, events);
        Optional<String> localFile = expected.flatMap(key -> files.findFile(key, slot.directory()));
        if (localFile.isEmpty()) {
            return false;
        }
        boolean inUse = expected.get().equals(current) && files.current().equals(localFile.get());
        boolean superseded = files.pending()
                .filter(next -> next.file().equals(localFile.get()) || isRetired(events, next.previous()))
                .isPresent();
        if (!inUse || superseded) {
            files.switchTo(new LogKeyFiles.PendingKey(localFile.get(), current), expected.get(), slot.directory());
            LOG.info(
                    "The log signs with {} from now on ({})",
                    expected.get().text(),
                    files.algorithm().label());
        }
        return true;
    }

    /**
     * Returns the key that should be active: the last active one or its successor. A locally activated key counts only
     * once the log leads to it, since other nodes do not use it before then.
     */
    public static Optional<VerifierKey> expectedKey(LogKeyFiles files, List<KeyEvent> events) {
        return files.pending()
                .filter(files::isInUse)
                .map(LogKeyFiles.PendingKey::previous)
                .or(files::findCurrentKey)
                .flatMap(key -> activeSuccessor(events, key));
    }

    /**
     * Returns the key itself unless retired, otherwise (recursively) its latest successor that was not abandoned; empty
     * if there is none yet.
     */
    public static Optional<VerifierKey> activeSuccessor(List<KeyEvent> events, VerifierKey key) {
        return activeSuccessor(events, key, new HashSet<>());
    }

    private static Optional<VerifierKey> activeSuccessor(
            List<KeyEvent> events, VerifierKey key, Set<VerifierKey> visited) {
        if (!isRetired(events, key)) {
            return Optional.of(key);
        }
        if (!visited.add(key)) {
            return Optional.empty();
        }
        return successorsOf(events, key).reversed().stream()
                .flatMap(next -> activeSuccessor(events, next, visited).stream())
                .findFirst();
    }

    /** Returns the announced successors of this key with the same algorithm, in log order. */
    public static List<VerifierKey> successorsOf(List<KeyEvent> events, VerifierKey key) {
        return events.stream()
                .filter(event -> event instanceof KeyEvent.Added added
                        && added.after().equals(key)
                        && added.key().algorithm() == key.algorithm())
                .map(KeyEvent::key)
                .toList();
    }

    private static boolean isRetired(List<KeyEvent> events, VerifierKey key) {
        return events.contains(new KeyEvent.Retired(key));
    }

    /**
     * Sends the next key to the other nodes, so that it survives the loss of this one.
     *
     * @param announcement public part of the officer-signed entry that announces it
     * @throws LedgerException.Unavailable if no majority would hold the key
     */
    public void distribute(LogKeyFiles.PendingKey next, byte[] announcement) {
        List<String> failures = new ArrayList<>();
        List<String> others = peerIds();
        for (String other : others) {
            try {
                byte[] rejection = messaging.request(
                        other, NEXT_KEY_TOPIC, encryptFor(other, next.file(), announcement), REQUEST_TIMEOUT);
                if (rejection.length > 0) {
                    failures.add(other + " rejects it: " + new String(rejection, StandardCharsets.UTF_8));
                }
            } catch (LedgerException.Unavailable unreachable) {
                failures.add(other + " does not respond");
            }
        }
        int all = others.size() + 1;
        if (failures.size() >= all - all / 2) {
            throw new LedgerException.Unavailable("The key was not changed: of " + all
                    + " nodes, a majority must have the next key before the old one is retired, but "
                    + String.join("; ", failures) + ". Fix that, then repeat the command.");
        }
        failures.forEach(one -> LOG.warn("One node will get the log's next key later: {}", one));
    }

    private byte[] handleNextKey(byte[] ciphertext) {
        try {
            Map<String, byte[]> files = decrypt(ciphertext);
            KeyEvent.Added added = entries.authorizedEvents(Long.MAX_VALUE - 1, files.get(RECORD)).stream()
                    .filter(KeyEvent.Added.class::isInstance)
                    .map(KeyEvent.Added.class::cast)
                    .findFirst()
                    .orElseThrow(() -> new IOException("no officer in its officers.vkey authorised the change"));
            LogKeyFiles keySlot = new LogKeyFiles(data, added.key().algorithm());
            if (keySlot.findCurrentKey().filter(added.key()::equals).isPresent()) {
                return EMPTY; // a retried command
            }
            if (keySlot.findCurrentKey().filter(added.after()::equals).isEmpty()) {
                throw new IOException("its active key is not the one being retired");
            }
            keySlot.writePending(slot.directory(), install(keySlot, files, added.key()), added.after());
            if (keySlot.algorithm() == SignatureAlgorithm.ED25519) {
                changeListener.accept(List.of(added.after(), added.key()));
            }
            return EMPTY;
        } catch (IOException | LedgerException e) {
            LOG.warn("Rejected the log's next key: {}", e.getMessage());
            return String.valueOf(e.getMessage()).getBytes(StandardCharsets.UTF_8);
        }
    }

    /** @return the key's file name; a lost key gets its old name back, since a new name would imply a rotation */
    private synchronized String install(LogKeyFiles keySlot, Map<String, byte[]> files, VerifierKey expected)
            throws IOException {
        Optional<String> localFile = keySlot.findFile(expected, slot.directory());
        if (localFile.isPresent()) {
            return localFile.get();
        }
        String file = keySlot.findCurrentKey().filter(expected::equals).isPresent()
                ? keySlot.current()
                : keySlot.newFileName();
        Path target = slot.directory().logKey(file);
        DataFiles.writeDurably(passwordFile(target), files.get(PASSWORD)); // first: without it the key would be lost
        DataFiles.writeDurably(target, files.get(KEY));
        if (keySlot.findFile(expected, slot.directory()).isEmpty()) {
            Files.delete(target);
            Files.delete(passwordFile(target));
            throw new IOException("the received key is not the authorised one");
        }
        return file;
    }

    private byte[] encryptFor(String member, String file, byte[] record) {
        ClusterFile.NodeEntry target = nodes.current()
                .findNode(member)
                .orElseThrow(() -> new LedgerException.Unavailable("There is no node " + member));
        Path key = slot.directory().logKey(file);
        Map<String, byte[]> files = Map.of(
                KEY, DataFiles.read(key).orElseThrow(),
                PASSWORD, DataFiles.read(passwordFile(key)).orElseThrow(),
                RECORD, record);
        return MemberKey.wrap(MemberKey.publicKey(target.certificate()), info(member), NodeFilesCodec.encode(files));
    }

    private Map<String, byte[]> decrypt(byte[] ciphertext) throws IOException {
        Map<String, byte[]> files =
                NodeFilesCodec.decode(slot.id(), keys.memberKey(slot.id()).unwrap(ciphertext, info(slot.id())));
        if (!files.keySet().containsAll(List.of(KEY, PASSWORD, RECORD))) {
            throw new IOException("no key was sent");
        }
        return files;
    }

    private static byte[] info(String member) {
        return ("chancery log key v1 " + member).getBytes(StandardCharsets.UTF_8);
    }

    /** @param request the requesting node and the algorithm */
    private byte[] handleKeyRequest(byte[] request) {
        String[] fields = new String(request, StandardCharsets.UTF_8).split("\n");
        if (keys.logKey().isEmpty()) {
            throw new LedgerException.Unavailable(slot.id() + " has no log signing key either");
        }
        LogKeyFiles keySlot =
                new LogKeyFiles(data, SignatureAlgorithm.of(fields[1]).orElseThrow());
        return encryptFor(fields[0], keySlot.current(), EMPTY);
    }

    /** Fetches missing signing keys from peers. Called on the thread that needs to sign. */
    private LogSigningKeys fetchMissingKeys() {
        List<KeyEvent> events = entries.authorizedEvents();
        for (SignatureAlgorithm algorithm : SignatureAlgorithm.values()) {
            LogKeyFiles keySlot = new LogKeyFiles(data, algorithm);
            if (keySlot.findCurrentKey().isPresent() && !keySlot.isInToken()) {
                expectedKey(keySlot, events)
                        .filter(expected ->
                                keySlot.findFile(expected, slot.directory()).isEmpty())
                        .ifPresent(
                                expected -> peerIds().stream().anyMatch(other -> tryFetch(keySlot, expected, other)));
            }
        }
        reconcile(List.of());
        return keys.logKey()
                .orElseThrow(() -> new LedgerException.Unavailable(
                        "This node has no log signing key, and no peer has provided one yet. It signs"
                                + " nothing until then; the ledger keeps running"));
    }

    private boolean tryFetch(LogKeyFiles keySlot, VerifierKey expected, String other) {
        try {
            byte[] request = (slot.id() + "\n" + keySlot.algorithm().label()).getBytes(StandardCharsets.UTF_8);
            install(keySlot, decrypt(messaging.request(other, CURRENT_KEY_TOPIC, request, REQUEST_TIMEOUT)), expected);
            LOG.info(
                    "{} gave this node the log's key ({})",
                    other,
                    keySlot.algorithm().label());
            return true;
        } catch (IOException | LedgerException failure) {
            LOG.debug("{} provided no key", other, failure);
            return false;
        }
    }
}
