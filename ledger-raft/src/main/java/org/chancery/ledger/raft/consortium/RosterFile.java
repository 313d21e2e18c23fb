package org.chancery.ledger.raft.consortium;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.raft.membership.ClusterFile;
import org.chancery.ledger.raft.membership.MemberKey;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.SignedRoster;

/** A roster file, which officers sign one after the other and operators then put into each node's data directory. */
public record RosterFile(Path file) {

    /** Returns the file that a node records once it is the leader. */
    public static RosterFile in(Path data) {
        return new RosterFile(data.resolve("members.txt"));
    }

    /** Returns the keys that a roster must list, by voter: those of all cluster nodes, or that of a single node. */
    public static SortedMap<String, String> nodeKeys(Path data) {
        SortedMap<String, String> keys = new TreeMap<>();
        ClusterFile.read(data)
                .ifPresent(cluster ->
                        cluster.nodes().forEach(node -> keys.put(node.id(), MemberKey.rosterKey(node.certificate()))));
        Path single = new VoterDirectory(data.resolve("voter-1")).memberKey();
        if (keys.isEmpty() && Files.exists(single)) {
            keys.put(
                    "voter-1",
                    MemberKey.rosterKey(
                            MemberKey.loadOrCreate(single, "voter-1").certificate()));
        }
        return keys;
    }

    /** @throws LedgerException.Unavailable if it is missing or malformed */
    public SignedRoster read() {
        String text = DataFiles.readText(file)
                .orElseThrow(
                        () -> new LedgerException.Unavailable("There is no file " + file + ". Nothing was changed"));
        try {
            return SignedRoster.parse(text);
        } catch (MalformedTextException e) {
            throw new LedgerException.Unavailable(
                    "Line " + e.line() + " of " + file
                            + " is malformed or out of order, or repeats a name or key. Nothing was changed; see docs/reference/consortium.md",
                    e);
        }
    }

    /**
     * Adds an officer's signature, in place of any earlier one of theirs.
     *
     * @param signer returns the officer's signature line for a text
     */
    public SignedRoster sign(UnaryOperator<String> signer) {
        SignedRoster before = read();
        String text = before.note().text();
        try {
            SignedNote.Signature added = SignedNote.parse(text + "\n" + signer.apply(text) + "\n")
                    .signatures()
                    .getFirst();
            List<SignedNote.Signature> signatures =
                    new ArrayList<>(before.note().signatures());
            signatures.removeIf(old -> old.name().equals(added.name()) && old.keyId() == added.keyId());
            signatures.add(added);
            DataFiles.writePublic(
                    file, new SignedNote(text, signatures).render().getBytes(StandardCharsets.UTF_8));
        } catch (MalformedTextException e) {
            throw new IllegalStateException("an officer's key has made a malformed signature", e);
        }
        return read();
    }

    /** Returns why a node would not record this roster although it is signed; empty if it fits the node. */
    public static Optional<String> findMismatch(MemberRoster roster, Path data) {
        Map<String, String> listed = new TreeMap<>();
        roster.members().forEach(member -> listed.putAll(member.nodeKeys()));
        if (!listed.equals(nodeKeys(data))) {
            return Optional.of("its 'node' lines must be those that './chancery members nodes' prints");
        }
        return ConsortiumFilter.isSupported(roster)
                ? Optional.empty()
                : Optional.of("this release does not have version " + roster.rules() + " of the rules");
    }
}
