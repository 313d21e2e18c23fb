package org.chancery.ledger.witness;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.MerkleHasher;
import org.chancery.ledger.verify.SignedNote;

/**
 * Generates requests that a witness must reject after cosigning a given size: genuine requests altered by an attacker
 * without keys, and forks signed by a malicious log.
 */
final class ForgedRequestGenerator {

    private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");

    private final ForkableLogFixture log;
    private final int last;
    private final Random random;
    private final List<SignedNote.Signature> cosignature;
    private final LogSigningKeys attacker;
    private final LogSigningKeys otherLog;
    private final Map<String, byte[]> all = new LinkedHashMap<>();

    /**
     * @param last the size that the witness has cosigned; its proof to a larger size has several hashes
     * @param cosignature the witness's cosignature for that size
     */
    ForgedRequestGenerator(
            ForkableLogFixture log, int last, SignedNote.Signature cosignature, Path directory, long seed) {
        this.log = log;
        this.last = last;
        this.random = new Random(seed);
        this.cosignature = List.of(cosignature);
        this.attacker = LogSigningKeys.open(directory.resolve("thief.p12"), ForkableLogFixture.ORIGIN);
        this.otherLog = LogSigningKeys.open(directory.resolve("stranger.p12"), "stranger.example/log");
        for (int next : new int[] {last, last + 1, 2 * last, log.size()}) {
            addBitFlips(next);
            addLineChanges(next);
            addForgedProofs(next);
            addReplays(next);
            addForgedSignatures(next);
            addAlteredTexts(next);
            addForks(next);
        }
        addRequestsWithoutProof();
    }

    /** Returns the request bodies by description. */
    Map<String, byte[]> all() {
        return all;
    }

    private void add(int next, String name, byte[] request) {
        if (!Arrays.equals(request, log.request(last, next))) {
            all.put("to " + next + ": " + name, request);
        }
    }

    private void add(int next, String name, long from, List<Hash> proof, SignedNote note) {
        add(next, name, ForkableLogFixture.request(from, proof, note));
    }

    private void addBitFlips(int next) {
        for (int i = 0; i < 60; i++) {
            byte[] request = log.request(last, next);
            int at = random.nextInt(request.length);
            int bit = random.nextInt(8);
            request[at] ^= (byte) (1 << bit);
            add(next, "bit " + bit + " of byte " + at, request);
        }
    }

    private void addLineChanges(int next) {
        List<String> lines = List.of(utf8(log.request(last, next)).split("(?<=\n)"));
        for (int i = 0; i < lines.size(); i++) {
            List<String> changed = new ArrayList<>(lines);
            changed.remove(i);
            add(next, "no line " + i, bytes(String.join("", changed)));
            if (!lines.get(i).startsWith("\u2014")) { // a duplicated signature is still valid
                changed.add(i, lines.get(i));
                changed.add(i, lines.get(i));
                add(next, "line " + i + " twice", bytes(String.join("", changed)));
            }
            for (int j = i + 1; j < lines.size(); j++) {
                changed = new ArrayList<>(lines);
                changed.set(i, lines.get(j));
                changed.set(j, lines.get(i));
                add(next, "lines " + i + " and " + j + " swapped", bytes(String.join("", changed)));
            }
        }
    }

    private void addForgedProofs(int next) {
        SignedNote note = log.checkpoint(next);
        List<Hash> right = log.proof(last, next);
        for (int from = 1; from <= last + 3; from++) {
            int to = Math.max(from, next - 1);
            for (List<Hash> other : List.of(log.proof(from, to), log.proof(Math.min(from, next), next))) {
                if (!other.equals(right)) {
                    add(next, "proof from " + from + " of " + other.size(), last, other, note);
                }
            }
        }
        if (right.size() > 1) {
            add(next, "proof reversed", last, right.reversed(), note);
        }
        for (Hash hash : List.of(
                new Hash(MerkleHasher.empty()),
                log.head(last).root(),
                log.head(next).root())) {
            List<Hash> longer = new ArrayList<>(right);
            longer.add(random.nextInt(right.size() + 1), hash);
            add(next, "proof with " + hash.hex(), last, longer, note);
            add(next, "proof of " + hash.hex(), last, List.of(hash), note);
            for (int i = 0; i < right.size(); i++) {
                List<Hash> changed = new ArrayList<>(right);
                changed.set(i, hash);
                add(next, hash.hex() + " at " + i + " of the proof", last, changed, note);
            }
        }
    }

    /** Adds requests with a wrong old size, and replays of earlier checkpoints. */
    private void addReplays(int next) {
        for (int old = 0; old <= last + 2; old++) {
            if (old != last) {
                List<Hash> proof = log.proof(Math.min(old, next), next);
                add(next, "from " + old, old, old == 0 ? List.of() : proof, log.checkpoint(next));
            }
            if (old < last) {
                for (int from : new int[] {0, old, last}) {
                    add(next, "back to " + old + " from " + from, from, List.of(), log.checkpoint(old));
                    add(
                            next,
                            "back to " + old + " from " + from + ", proven",
                            from,
                            log.proof(old, last),
                            log.checkpoint(old));
                }
            }
        }
    }

    private void addForgedSignatures(int next) {
        SignedNote note = log.checkpoint(next);
        SignedNote.Signature genuine = note.signatures().getFirst();
        SignedNote.Signature attackerSignature =
                sign(attacker, log.head(next)).signatures().getFirst();
        SignedNote.Signature older = log.checkpoint(last - 1).signatures().getFirst();
        Map<String, List<SignedNote.Signature>> forged = new LinkedHashMap<>();
        forged.put("of a thief", List.of(attackerSignature));
        forged.put("of a thief under the log's key id", List.of(withBytes(genuine, attackerSignature.bytes())));
        forged.put("of a stranger", sign(otherLog, log.head(next)).signatures());
        forged.put("of another checkpoint", List.of(older));
        forged.put("of another checkpoint beside the right one", List.of(genuine, older));
        forged.put("of the witness instead of the log", cosignature);
        forged.put(
                "of the witness under the log's key id",
                List.of(withBytes(genuine, cosignature.getFirst().bytes())));
        forged.put("of zeroes", List.of(withBytes(genuine, new byte[genuine.bytes().length])));
        forged.put("of nothing", List.of(withBytes(genuine, new byte[] {0})));
        forged.put(
                "under another name",
                List.of(new SignedNote.Signature("stranger.example/log", genuine.keyId(), genuine.bytes())));
        forged.forEach((name, lines) ->
                add(next, "signature " + name, last, log.proof(last, next), new SignedNote(note.text(), lines)));
    }

    private static SignedNote.Signature withBytes(SignedNote.Signature line, byte[] bytes) {
        return new SignedNote.Signature(line.name(), line.keyId(), bytes);
    }

    /** Adds altered checkpoint texts under the log's original signature. */
    private void addAlteredTexts(int next) {
        SignedNote note = log.checkpoint(next);
        String root = log.head(next).root().base64();
        Map<String, String> forged = new LinkedHashMap<>();
        for (String other : List.of(
                new Hash(MerkleHasher.empty()).base64(),
                Base64.getEncoder().encodeToString(new byte[32]),
                log.head(last - 1).root().base64(),
                log.fork().head(next).root().base64())) {
            forged.put("root " + other, note.text().replace(root, other));
        }
        for (long size : new long[] {last, next - 1L, next + 1L, 2L * next, Long.MAX_VALUE}) {
            forged.put("size " + size, note.text().replace("\n" + next + "\n", "\n" + size + "\n"));
        }
        forged.put("another origin", note.text().replace(ForkableLogFixture.ORIGIN, "stranger.example/log"));
        forged.put("an extension more", note.text() + "time 2027-01-01T00:00:00Z\n");
        forged.put("another time", note.text().replace("2026-11-24", "2027-11-24"));
        forged.values().removeIf(note.text()::equals);
        forged.forEach((name, text) ->
                add(next, name, bytes(utf8(log.request(last, next)).replace(note.text(), text))));
    }

    /** Adds checkpoints that the log signed but that do not extend the cosigned one. */
    private void addForks(int next) {
        for (int commonPrefix = 0; commonPrefix < last; commonPrefix++) {
            ForkableLogFixture fork = log.forkAt(commonPrefix);
            add(next, "a lie after " + commonPrefix, fork.request(last, next));
            add(next, "a lie after " + commonPrefix + ", no proof", last, List.of(), fork.checkpoint(next));
            List<Hash> proof = log.proof(last, next);
            add(next, "a lie after " + commonPrefix + ", the true proof", last, proof, fork.checkpoint(next));
        }
        // The size must be much larger, because a proof binds a size only by its shape: the proof from 7 to 14 also
        // fits 15 (RFC 9162, 2.1.4.2). A log that signs such a size will have signed two roots for it on reaching it.
        TreeHead larger = new TreeHead(1_000, log.head(next).root());
        add(next, "its root for far more", last, log.proof(last, next), log.checkpoint(larger));
    }

    private void addRequestsWithoutProof() {
        Hash empty = new Hash(MerkleHasher.empty());
        for (Hash root : List.of(empty, log.head(1).root(), new Hash(new byte[32]))) {
            for (long size : new long[] {0, last, last + 1L}) {
                TreeHead head = new TreeHead(size, root);
                add(last + 1, "size " + size + " with root " + root.hex(), last, List.of(), log.checkpoint(head));
                add(
                        last + 1,
                        "size " + size + " with root " + root.hex() + ", from 0",
                        0,
                        List.of(),
                        log.checkpoint(head));
            }
        }
    }

    private static SignedNote sign(LogSigningKeys key, TreeHead head) {
        try {
            return SignedNote.parse(key.sign(head, NOON).note());
        } catch (MalformedTextException e) {
            throw new AssertionError(e);
        }
    }

    private static String utf8(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
