package org.chancery.ledger.raft;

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
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
import org.chancery.ledger.log.LogKey;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.VerifierKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a cluster node's signing keys in line with its log, so that all nodes use the same ones. It
 * {@linkplain #settle reconciles} at startup and before each key entry is stored, so a retired key never signs a tree
 * containing its retirement. The node running {@link KeyChange} distributes the next key in advance, encrypted for each
 * node. A node without it stops signing and requests it from its peers.
 */
final class KeySuccession {

    private static final Logger LOG = LoggerFactory.getLogger(KeySuccession.class);

    private static final String NEXT = "log-key-next";
    private static final String PRESENT = "log-key-present";
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final String RECORD = "record";
    private static final String KEY = "key";
    private static final String PASSWORD = "password";
    private static final byte[] DONE = {};

    private final Path data;
    private final NodeList nodes;
    private final VoterSlot slot;
    private final SharedKeys keys;
    private final KeyEntries entries;
    private final Members members;
    /** False while this process rotates the keys, when {@link KeyChange} selects the active key. */
    private final boolean follows;

    private record Read(long index, byte[] publicPart) {}

    /** Key entries seen since startup, which may not be in the store yet. */
    private final List<Read> read = new ArrayList<>();

    private volatile Consumer<List<VerifierKey>> changed = signing -> {};

    KeySuccession(Path data, NodeList nodes, VoterSlot slot, SharedKeys keys, boolean follows) {
        this.data = data;
        this.nodes = nodes;
        this.slot = slot;
        this.keys = keys;
        this.entries = new KeyEntries(data, nodes.now().origin(), slot.folder());
        this.members = slot.questions();
        this.follows = follows;
        if (follows) {
            members.answer(NEXT, this::prepare);
            members.answer(PRESENT, this::present);
            keys.elsewhere(this::fetched);
        }
    }

    KeyEntries entries() {
        return entries;
    }

    /** @param told receives the log's Ed25519 keys: the current one, and the next as soon as it is known */
    void onChange(Consumer<List<VerifierKey>> told) {
        changed = told;
    }

    List<String> others() {
        return nodes.now().places().stream()
                .map(ClusterFile.Place::id)
                .filter(id -> !id.equals(slot.id()))
                .toList();
    }

    /** See {@link NodeWatch#begin}. */
    synchronized void begin(LogStore store) {
        entries.open(store);
        read.clear();
        settle(List.of());
    }

    /** See {@link NodeWatch#read}. */
    void read(long index, UUID id, byte[] publicPart) {
        if (entries.isOne(publicPart)) {
            entries.add(index, id, publicPart);
            settle(List.of(new Read(index, publicPart)));
        }
    }

    /** @param coming entries that the store is about to append */
    private synchronized void settle(List<Read> coming) {
        if (!follows) {
            return;
        }
        boolean whole = true;
        try {
            read.addAll(coming);
            List<KeyEvent> events = new ArrayList<>(entries.ordered());
            read.forEach(entry -> events.addAll(entries.ordered(entry.index(), entry.publicPart())));
            for (SignatureAlgorithm line : SignatureAlgorithm.values()) {
                KeyFiles files = new KeyFiles(data, line);
                whole &= files.known().isEmpty() || files.isInToken() || isSettled(files, events);
            }
            keys.maySign(whole);
        } catch (RuntimeException e) {
            whole = false;
            keys.withhold();
            LOG.error("Could not determine the log's signing key on this node", e);
        }
        if (whole) {
            changed.accept(List.of(keys.verifierKey()));
        }
    }

    /** Activates the expected key of one algorithm; returns false if this node lacks it. */
    private boolean isSettled(KeyFiles files, List<KeyEvent> events) {
        VerifierKey present = files.known().orElseThrow();
        Optional<VerifierKey> due = due(files, events);
        Optional<String> here = due.flatMap(key -> files.fileOf(key, slot.folder()));
        if (here.isEmpty()) {
            return false;
        }
        boolean inUse = due.get().equals(present) && files.current().equals(here.get());
        boolean overtaken = files.next()
                .filter(next -> next.file().equals(here.get()) || hasEnded(events, next.before()))
                .isPresent();
        if (!inUse || overtaken) {
            files.succeed(new KeyFiles.Next(here.get(), present), due.get(), slot.folder());
            LOG.info(
                    "The log signs with {} from now on ({})",
                    due.get().text(),
                    files.line().label());
        }
        return true;
    }

    /**
     * Returns the key that should be active: the last active one or its successor. A locally activated key counts only
     * once the log leads to it, since other nodes do not use it before then.
     */
    static Optional<VerifierKey> due(KeyFiles files, List<KeyEvent> events) {
        return files.next()
                .filter(files::isInUse)
                .map(KeyFiles.Next::before)
                .or(files::known)
                .flatMap(key -> heir(events, key));
    }

    /**
     * Returns the key itself unless retired, otherwise (recursively) its latest successor that was not abandoned; empty
     * if there is none yet.
     */
    static Optional<VerifierKey> heir(List<KeyEvent> events, VerifierKey key) {
        return heir(events, key, new HashSet<>());
    }

    private static Optional<VerifierKey> heir(List<KeyEvent> events, VerifierKey key, Set<VerifierKey> passed) {
        if (!hasEnded(events, key)) {
            return Optional.of(key);
        }
        if (!passed.add(key)) {
            return Optional.empty();
        }
        return namedAfter(events, key).reversed().stream()
                .flatMap(next -> heir(events, next, passed).stream())
                .findFirst();
    }

    /** Returns the announced successors of this key with the same algorithm, in log order. */
    static List<VerifierKey> namedAfter(List<KeyEvent> events, VerifierKey key) {
        return events.stream()
                .filter(event -> event instanceof KeyEvent.Added added
                        && added.after().equals(key)
                        && added.key().algorithm() == key.algorithm())
                .map(KeyEvent::key)
                .toList();
    }

    private static boolean hasEnded(List<KeyEvent> events, VerifierKey key) {
        return events.contains(new KeyEvent.Retired(key));
    }

    /**
     * Sends the next key to the other nodes, so that it survives the loss of this one.
     *
     * @param naming public part of the officer-signed entry that announces it
     * @throws LedgerException.Unavailable if no majority would hold the key
     */
    void handOut(KeyFiles.Next next, byte[] naming) {
        List<String> without = new ArrayList<>();
        List<String> others = others();
        for (String other : others) {
            try {
                byte[] refusal = members.ask(other, NEXT, sealed(other, next.file(), naming), PATIENCE);
                if (refusal.length > 0) {
                    without.add(other + " rejects it: " + new String(refusal, StandardCharsets.UTF_8));
                }
            } catch (LedgerException.Unavailable away) {
                without.add(other + " does not respond");
            }
        }
        int all = others.size() + 1;
        if (without.size() >= all - all / 2) {
            throw new LedgerException.Unavailable(
                    "The key was not changed: of " + all
                            + " nodes, a majority must have the next key before the old one is retired, but "
                            + String.join("; ", without) + ". Fix that, then repeat the command.",
                    null);
        }
        without.forEach(one -> LOG.warn("One node will get the log's next key later: {}", one));
    }

    private byte[] prepare(byte[] sealed) {
        try {
            Map<String, byte[]> files = opened(sealed);
            KeyEvent.Added added = entries.ordered(Long.MAX_VALUE - 1, files.get(RECORD)).stream()
                    .filter(KeyEvent.Added.class::isInstance)
                    .map(KeyEvent.Added.class::cast)
                    .findFirst()
                    .orElseThrow(() -> new IOException("no officer in its officers.vkey authorised the change"));
            KeyFiles line = new KeyFiles(data, added.key().algorithm());
            if (line.known().filter(added.key()::equals).isPresent()) {
                return DONE; // a retried command
            }
            if (line.known().filter(added.after()::equals).isEmpty()) {
                throw new IOException("its active key is not the one being retired");
            }
            line.begin(slot.folder(), install(line, files, added.key()), added.after());
            if (line.line() == SignatureAlgorithm.ED25519) {
                changed.accept(List.of(added.after(), added.key()));
            }
            return DONE;
        } catch (IOException | LedgerException e) {
            LOG.warn("Rejected the log's next key: {}", e.getMessage());
            return String.valueOf(e.getMessage()).getBytes(StandardCharsets.UTF_8);
        }
    }

    /** @return the key's file name; a lost key gets its old name back, since a new name would imply a rotation */
    private synchronized String install(KeyFiles line, Map<String, byte[]> files, VerifierKey expected)
            throws IOException {
        Optional<String> here = line.fileOf(expected, slot.folder());
        if (here.isPresent()) {
            return here.get();
        }
        String file = line.known().filter(expected::equals).isPresent() ? line.current() : line.fresh();
        Path place = slot.folder().logKey(file);
        VoterFolder.writeDurably(passwordOf(place), files.get(PASSWORD)); // first: without it the key would be lost
        VoterFolder.writeDurably(place, files.get(KEY));
        if (line.fileOf(expected, slot.folder()).isEmpty()) {
            Files.delete(place);
            Files.delete(passwordOf(place));
            throw new IOException("the received key is not the authorised one");
        }
        return file;
    }

    private static Path passwordOf(Path key) {
        return key.resolveSibling(key.getFileName() + ".password");
    }

    private byte[] sealed(String member, String file, byte[] record) {
        ClusterFile.Place place = nodes.now()
                .place(member)
                .orElseThrow(() -> new LedgerException.Unavailable("There is no node " + member, null));
        Path key = slot.folder().logKey(file);
        Map<String, byte[]> files = Map.of(
                KEY, VoterFolder.read(key).orElseThrow(),
                PASSWORD, VoterFolder.read(passwordOf(key)).orElseThrow(),
                RECORD, record);
        return MemberKey.wrap(MemberKey.publicKey(place.certificate()), info(member), Admission.write(files));
    }

    private Map<String, byte[]> opened(byte[] sealed) throws IOException {
        Map<String, byte[]> files =
                Admission.read(slot.id(), keys.memberKey(slot.id()).unwrap(sealed, info(slot.id())));
        if (!files.keySet().containsAll(List.of(KEY, PASSWORD, RECORD))) {
            throw new IOException("no key was sent");
        }
        return files;
    }

    private static byte[] info(String member) {
        return ("chancery log key v1 " + member).getBytes(StandardCharsets.UTF_8);
    }

    /** @param question the requesting node and the algorithm */
    private byte[] present(byte[] question) {
        String[] asked = new String(question, StandardCharsets.UTF_8).split("\n");
        if (keys.logKey().isEmpty()) {
            throw new LedgerException.Unavailable(slot.id() + " has no log signing key either", null);
        }
        KeyFiles line = new KeyFiles(data, SignatureAlgorithm.of(asked[1]).orElseThrow());
        return sealed(asked[0], line.current(), DONE);
    }

    /** Fetches missing signing keys from peers. Called on the thread that needs to sign. */
    private LogKey fetched() {
        List<KeyEvent> events = entries.ordered();
        for (SignatureAlgorithm algorithm : SignatureAlgorithm.values()) {
            KeyFiles line = new KeyFiles(data, algorithm);
            if (line.known().isPresent() && !line.isInToken()) {
                due(line, events)
                        .filter(due -> line.fileOf(due, slot.folder()).isEmpty())
                        .ifPresent(due -> others().stream().anyMatch(other -> isFetched(line, due, other)));
            }
        }
        settle(List.of());
        return keys.logKey()
                .orElseThrow(() -> new LedgerException.Unavailable(
                        "This node has no log signing key, and no peer has provided one yet. It signs"
                                + " nothing until then; the ledger keeps running",
                        null));
    }

    private boolean isFetched(KeyFiles line, VerifierKey due, String other) {
        try {
            byte[] question = (slot.id() + "\n" + line.line().label()).getBytes(StandardCharsets.UTF_8);
            install(line, opened(members.ask(other, PRESENT, question, PATIENCE)), due);
            LOG.info("{} gave this node the log's key ({})", other, line.line().label());
            return true;
        } catch (IOException | LedgerException notYet) {
            LOG.debug("{} provided no key", other, notYet);
            return false;
        }
    }
}
