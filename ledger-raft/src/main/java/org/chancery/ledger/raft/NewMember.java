package org.chancery.ledger.raft;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.raft.ClusterFile.Place;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins a node to a cluster, or rejoins it with a new key; see {@link org.chancery.ledger.Cluster#join}. The new key is
 * stored next to the old one and replaces it once the members accept it. Until then, every step can be repeated.
 */
public final class NewMember {

    private static final Logger LOG = LoggerFactory.getLogger(NewMember.class);
    private static final String NEW_KEY = "next.p12";
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    /** Consecutive polls, one second apart: longer than an erasure needs to reach the accounts on all nodes. */
    private static final int DISAGREEMENTS = 120;

    private static final long AGAIN_NANOS = Duration.ofSeconds(1).toNanos();

    private final Path data;
    private final ClusterFile list;
    private final Place place;
    private final VoterFolder folder;
    private final MemberKey key;
    /**
     * Whether this is an existing node. It keeps its accounts, policies and log keys; other keys and the list are
     * replaced.
     */
    private final boolean renewal;

    private NewMember(Path data, ClusterFile list, String id, String host, int port, boolean renewal) {
        this.data = data;
        this.list = list;
        this.renewal = renewal;
        this.folder = new VoterFolder(data.resolve(id));
        folder.create();
        this.key = key(list, id, folder.keys().resolve(NEW_KEY), renewal);
        this.place = new Place(id, host, port, key.certificate());
    }

    /** Reuses the key of an interrupted attempt. A key already in the node's list is a leftover and is replaced. */
    private static MemberKey key(ClusterFile list, String id, Path file, boolean renewal) {
        MemberKey key = MemberKey.in(file, id);
        boolean done = renewal
                && list.place(id)
                        .filter(place -> place.certificate().equals(key.certificate()))
                        .isPresent();
        return done ? MemberKey.replace(file, id) : key;
    }

    /** Prepares a new node under the next unused name. */
    public static NewMember newcomer(Path data, Path clusterFile, String host, int port) {
        String text = VoterFolder.read(clusterFile)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .orElseThrow(() -> new LedgerException.Unavailable(
                        "There is no file " + clusterFile + ". Copy 'cluster' from the data directory of any node", null));
        ClusterFile list = ClusterFile.parse(clusterFile, text);
        int last = Stream.concat(
                        list.places().stream().map(Place::id),
                        list.gone().stream().map(ClusterFile.Gone::id))
                .mapToInt(id -> Integer.parseInt(id.substring("voter-".length())))
                .max()
                .orElse(0);
        return new NewMember(data, list, begun(data).orElse("voter-" + (last + 1)), host, port, false);
    }

    /** Returns the node name of an interrupted join, so that it can resume. */
    private static Optional<String> begun(Path data) {
        if (!Files.isDirectory(data)) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.list(data)) {
            Optional<String> id = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("voter-"))
                    .findFirst();
            if (id.filter(name -> new VoterFolder(data.resolve(name)).hasStore())
                    .isPresent()) {
                throw new LedgerException.Unavailable(
                        data + " already holds a voter. Nothing was changed; choose a new directory", null);
            }
            return id;
        } catch (IOException e) {
            throw new LedgerException.Unavailable(data + " cannot be used: " + e, e);
        }
    }

    /** Prepares a new key for a stopped cluster node. */
    public static NewMember again(Path data) {
        ClusterFile list = ClusterFile.read(data)
                .orElseThrow(() -> new LedgerException.Unavailable(
                        data + " does not belong to a cluster node. Nothing was changed", null));
        Place old = list.places().stream()
                .filter(one -> Files.isDirectory(data.resolve(one.id())))
                .findFirst()
                .orElseThrow(() -> new LedgerException.Unavailable(
                        "None of the cluster's voters has its directory in " + data + ". Nothing was changed", null));
        return new NewMember(data, list, old.id(), old.host(), old.port(), true);
    }

    /** Returns the membership change line to approve. */
    public String change() {
        return renewal ? NodeChanges.renewing(place) : NodeChanges.adding(place);
    }

    public String fingerprint() {
        return MemberRoster.fingerprint(place.certificate());
    }

    /**
     * Polls the members until they admit this node, then completes its directory.
     *
     * @return false on timeout
     * @throws LedgerException.Unavailable if, persistently, no two members agree on the critical files
     */
    public boolean await(Duration atMost) {
        long end = System.nanoTime() + atMost.toNanos();
        Membership membership = Membership.of(list);
        int others = membership.others(place.id()).size();
        try (MemberLines lines = new MemberLines(
                () -> membership, RaftSettings.ofClient(), MemberTls.parameters(key, list::certificates))) {
            int disagreed = 0;
            while (System.nanoTime() < end && !Thread.currentThread().isInterrupted()) {
                Admissions given = ask(lines, membership);
                Optional<Map<String, byte[]>> files = given.agreed(others);
                if (files.isPresent()) {
                    tellOdd(given);
                    complete(files.get(), given);
                    return true;
                }
                disagreed = given.differing().isEmpty() ? 0 : disagreed + 1;
                if (disagreed > DISAGREEMENTS) {
                    throw disagreement(given);
                }
                LockSupport.parkNanos(AGAIN_NANOS);
            }
            return false;
        } catch (IOException e) {
            throw new LedgerException.Unavailable("Cannot reach the cluster: " + e, e);
        }
    }

    private Admissions ask(MemberLines lines, Membership membership) throws IOException {
        ByteString question = Questions.question(Admission.TOPIC, place.id().getBytes(StandardCharsets.UTF_8));
        Map<String, Map<String, byte[]>> answers = new TreeMap<>();
        for (var peer : membership.others(place.id())) {
            try {
                byte[] sealed = lines.ask(membership.ledgerGroup(), peer.getId(), question, PATIENCE)
                        .toByteArray();
                answers.put(
                        peer.getId().toString(),
                        Admission.read(place.id(), key.unwrap(sealed, Admission.info(place.id()))));
            } catch (IOException | LedgerException.Unreadable notYet) {
                continue; // unreachable, has not applied the change yet, or sent an invalid response
            }
        }
        String listed = ClusterFile.in(data).getFileName().toString();
        answers.values().removeIf(files -> !files.containsKey(listed));
        AdmittedGroupKeys groupKeys =
                new AdmittedGroupKeys(new GroupKeys.Member(place.id(), folder, key), ClusterFile.in(data));
        groupKeys.makeAlike(answers);
        Predicate<String> decides = renewal ? listed::equals : Admission::decides;
        return new Admissions(answers, decides.or(groupKeys.path()::equals));
    }

    private static void tellOdd(Admissions given) {
        if (!given.differing().isEmpty()) {
            LOG.warn(
                    "Most nodes sent the same files, but not all: {}. Compare them: a node may be compromised",
                    given.differing());
        }
    }

    private LedgerException.Unavailable disagreement(Admissions given) {
        return new LedgerException.Unavailable(
                "No two nodes sent the same trust configuration: " + given.differing()
                        + ". One of them may be compromised, or these files were changed on some nodes only. "
                        + data
                        + " was not completed: compare the files, make them identical on all nodes, and repeat the command",
                null);
    }

    /** Writes the files, with the node list last as the commit point. The staged key is deleted only after that. */
    private void complete(Map<String, byte[]> files, Admissions given) throws IOException {
        String last = ClusterFile.in(data).getFileName().toString();
        requireAccounts(files);
        AdmittedKeys logKeys = new AdmittedKeys(data, place.id());
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            boolean ofNode = file.getKey().startsWith(place.id() + "/");
            boolean empty = file.getKey().equals(Admission.ACCOUNTS) && file.getValue().length == 0;
            if (!file.getKey().equals(last) && (ofNode || !renewal) && !empty && !logKeys.isAbout(file.getKey())) {
                Path own = data.resolve(file.getKey());
                Files.createDirectories(own.getParent());
                VoterFolder.writeDurably(own, file.getValue());
            }
        }
        if (!renewal) {
            logKeys.take(given.answers().values());
        }
        Path next = folder.keys().resolve(NEW_KEY);
        MemberKey.copy(next, folder.memberKey());
        VoterFolder.writePublic(data.resolve(last), files.get(last));
        MemberKey.delete(next);
    }

    private void requireAccounts(Map<String, byte[]> files) {
        byte[] accounts = files.get(Admission.ACCOUNTS);
        Path own = data.resolve(Admission.ACCOUNTS);
        if (accounts != null && accounts.length == 0 && !Files.exists(own)) {
            throw new LedgerException.Unavailable(
                    "The cluster's accounts.json is too long to be sent (over 2 MB). Nothing was lost: copy it from a"
                            + " node that you trust to " + own
                            + ", make it owner-only, and repeat the command",
                    null);
        }
    }
}
