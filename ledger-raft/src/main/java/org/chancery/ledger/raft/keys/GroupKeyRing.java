package org.chancery.ledger.raft.keys;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.raft.membership.MemberKey;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.raft.storage.VoterDirectory;

/**
 * All generations of the group's data key, each wrapped for every member.
 *
 * <p>The file {@code keys/group.keys} is the same for all members. Each line has a key id (a generation's random name,
 * 16 hex digits), a member and the wrapped key (base64, see {@link MemberKey}). The last generation encrypts; all
 * decrypt. Data is never re-encrypted: a new generation or member only adds wrapped keys.
 */
public final class GroupKeyRing {

    private static final String HEADER_PREFIX = "chancery-group-keys-v";
    private static final String HEADER = HEADER_PREFIX + "1";
    private static final int KEY_BYTES = 32;
    /** The encapsulated P-256 point, the key, and the tag of AES-GCM. */
    private static final int WRAPPED_BYTES = 65 + KEY_BYTES + 16;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final Map<Long, byte[]> generations;

    private GroupKeyRing(Map<Long, byte[]> generations) {
        this.generations = generations;
    }

    /** A member's name, directory and key. */
    public record Member(String id, VoterDirectory directory, MemberKey key) {}

    /** One generation's id and secret. */
    record DataKey(long id, byte[] secret) {}

    /**
     * Gives every member all generations that any member can read, creating the first if none exists.
     *
     * @param hasEntries whether encrypted data exists, so that a key must too
     * @throws LedgerException.Unavailable if it does not
     */
    public static GroupKeyRing distribute(List<Member> members, boolean hasEntries) {
        List<Map<Long, byte[]>> readable =
                members.stream().map(GroupKeyRing::read).toList();
        Map<Long, byte[]> all = new LinkedHashMap<>();
        // The member with the most generations defines their order.
        readable.stream()
                .sorted(Comparator.comparingInt((Map<Long, byte[]> one) -> one.size())
                        .reversed())
                .forEach(generations -> generations.forEach(all::putIfAbsent));
        if (all.isEmpty() && hasEntries) {
            throw new LedgerException.Unavailable(
                    "The log has entries, but no voter can unwrap the key that encrypts them: keys/group.keys and"
                            + " keys/member.p12 match in none of "
                            + members.stream().map(Member::id).toList()
                            + ". Nothing was changed: restore the keys directory of any voter from a backup, then start"
                            + " again.");
        }
        if (all.isEmpty()) {
            addGeneration(all);
        }
        if (readable.stream().anyMatch(generations -> !generations.keySet().equals(all.keySet()))) {
            write(all, members);
        }
        return new GroupKeyRing(all);
    }

    /** Like {@link #distribute}, but adds a new active generation, wrapped only for these members' current keys. */
    public static GroupKeyRing rotate(List<Member> members) {
        Map<Long, byte[]> all = new LinkedHashMap<>(distribute(members, true).generations);
        addGeneration(all);
        write(all, members);
        return new GroupKeyRing(all);
    }

    /**
     * Creates a generation for a cluster, wrapped for each member. It is unused until they {@link #install} it.
     *
     * @param members certificates by name
     */
    public static WrappedGeneration newGeneration(Map<String, X509Certificate> members) {
        Map<Long, byte[]> fresh = new LinkedHashMap<>();
        addGeneration(fresh);
        String name = HexFormat.of().toHexDigits(fresh.keySet().iterator().next());
        return wrapForAll(name, fresh.values().iterator().next(), members);
    }

    static WrappedGeneration wrapForAll(String name, byte[] secret, Map<String, X509Certificate> members) {
        Map<String, String> wrapped = new TreeMap<>();
        members.forEach((id, certificate) -> wrapped.put(
                id,
                Base64.getEncoder()
                        .encodeToString(
                                MemberKey.wrapRepeatably(MemberKey.publicKey(certificate), info(name, id), secret))));
        return new WrappedGeneration(name, wrapped);
    }

    /** @param wrapped wrapped keys by member */
    public record WrappedGeneration(String generation, Map<String, String> wrapped) {

        /** Checks the format of each wrapped key. Only its recipient can check that it unwraps. */
        public boolean isWellFormed() {
            try {
                return wrapped.values().stream()
                        .allMatch(key -> Base64.getDecoder().decode(key).length == WRAPPED_BYTES);
            } catch (IllegalArgumentException noBase64) {
                return false;
            }
        }
    }

    /**
     * Persists and returns a key ring with the given generation as the active one.
     *
     * @param recipients the members that must have received the same key, so that either all of them install it or none
     *     does; empty for a generation from release 1.0.0
     * @throws LedgerException.Unreadable if it is not wrapped for this member and for those
     */
    GroupKeyRing install(Member member, WrappedGeneration generation, Map<String, X509Certificate> recipients) {
        long id = HexFormat.fromHexDigitsToLong(generation.generation());
        if (generations.containsKey(id)) {
            return this;
        }
        String own = Optional.ofNullable(generation.wrapped().get(member.id()))
                .orElseThrow(() -> new LedgerException.Unreadable(
                        "The group's key " + generation.generation() + " is not wrapped for " + member.id(), null));
        byte[] secret =
                member.key().unwrap(Base64.getDecoder().decode(own), info(generation.generation(), member.id()));
        if (!recipients.isEmpty() && !generation.equals(wrapForAll(generation.generation(), secret, recipients))) {
            throw new LedgerException.Unreadable(
                    "The members have not all received the same key " + generation.generation(), null);
        }
        Map<Long, byte[]> all = new LinkedHashMap<>(generations);
        all.put(id, secret);
        write(all, List.of(member));
        return new GroupKeyRing(all);
    }

    /** Returns a key file with all generations wrapped for another member. */
    public byte[] fileFor(String member, X509Certificate certificate) {
        byte[] publicKey = MemberKey.publicKey(certificate);
        StringBuilder file = new StringBuilder(HEADER).append('\n');
        generations.forEach(
                (id, secret) -> appendLine(file, HexFormat.of().toHexDigits(id), member, publicKey, secret));
        return file.toString().getBytes(StandardCharsets.US_ASCII);
    }

    DataKey latest() {
        return generations.entrySet().stream()
                .reduce((earlier, later) -> later)
                .map(entry -> new DataKey(entry.getKey(), entry.getValue()))
                .orElseThrow();
    }

    /** The generations' names, the oldest first. */
    List<String> names() {
        return generations.keySet().stream()
                .map(id -> HexFormat.of().toHexDigits(id))
                .toList();
    }

    Optional<byte[]> generation(long id) {
        return Optional.ofNullable(generations.get(id));
    }

    private static void addGeneration(Map<Long, byte[]> generations) {
        byte[] secret = new byte[KEY_BYTES];
        RANDOM.nextBytes(secret);
        generations.put(RANDOM.nextLong(), secret);
    }

    /** Returns a cipher with the generations that the member has now, for use outside its running node. */
    public static GroupCipher cipherOf(Member member) {
        return new AesGcmGroupCipher(new GroupKeyRing(read(member)));
    }

    /** Reads the generations this member can unwrap; none if its file is missing or corrupt, or its key was lost. */
    private static Map<Long, byte[]> read(Member member) {
        Path file = member.directory().groupKeys();
        List<String> lines =
                DataFiles.readText(file).map(text -> text.lines().toList()).orElse(List.of());
        return hasSupportedHeader(file, lines) ? unwrapAll(member, lines) : new LinkedHashMap<>();
    }

    /** Unwraps a file's keys in order, so that files with the same keys compare equal despite different wrapping. */
    public static List<Map.Entry<Long, ByteBuffer>> unwrapFile(Member member, byte[] file) {
        List<String> lines = new String(file, StandardCharsets.US_ASCII).lines().toList();
        return lines.indexOf(HEADER) != 0
                ? List.of()
                : unwrapAll(member, lines).entrySet().stream()
                        .map(one -> Map.entry(one.getKey(), ByteBuffer.wrap(one.getValue())))
                        .toList();
    }

    private static Map<Long, byte[]> unwrapAll(Member member, List<String> lines) {
        Map<Long, byte[]> generations = new LinkedHashMap<>();
        lines.stream()
                .skip(1)
                .map(line -> line.split(" "))
                .filter(parts -> parts.length == 3 && parts[0].matches("[0-9a-f]{16}") && parts[1].equals(member.id()))
                .forEach(parts -> unwrap(member, parts)
                        .ifPresent(secret -> generations.put(HexFormat.fromHexDigitsToLong(parts[0]), secret)));
        return generations;
    }

    /** @throws LedgerException.Unavailable if a later version wrote the file, which must not be overwritten */
    private static boolean hasSupportedHeader(Path file, List<String> lines) {
        String header = lines.isEmpty() ? "" : lines.getFirst();
        if (header.startsWith(HEADER_PREFIX) && !header.equals(HEADER)) {
            throw new LedgerException.Unavailable(
                    "The group's keys in " + file + " begin with " + header + ", this program supports " + HEADER
                            + ". Nothing was changed: use the version of the program that wrote them, or, if none did,"
                            + " move the file away and start again: it is rebuilt from the other voters' files.");
        }
        return header.equals(HEADER);
    }

    private static Optional<byte[]> unwrap(Member member, String[] parts) {
        try {
            return Optional.of(member.key().unwrap(Base64.getDecoder().decode(parts[2]), info(parts[0], member.id())));
        } catch (LedgerException.Unreadable | IllegalArgumentException wrongKeyOrCorrupt) {
            return Optional.empty();
        }
    }

    private static void write(Map<Long, byte[]> generations, List<Member> members) {
        StringBuilder file = new StringBuilder(HEADER).append('\n');
        generations.forEach((id, secret) -> members.forEach(member -> appendLine(
                file, HexFormat.of().toHexDigits(id), member.id(), member.key().publicKey(), secret)));
        byte[] bytes = file.toString().getBytes(StandardCharsets.US_ASCII);
        members.forEach(member -> DataFiles.writeDurably(member.directory().groupKeys(), bytes));
    }

    private static void appendLine(StringBuilder file, String name, String member, byte[] publicKey, byte[] secret) {
        file.append(name).append(' ').append(member).append(' ');
        file.append(wrap(publicKey, name, member, secret)).append('\n');
    }

    private static String wrap(byte[] publicKey, String name, String member, byte[] secret) {
        return Base64.getEncoder().encodeToString(MemberKey.wrap(publicKey, info(name, member), secret));
    }

    private static byte[] info(String key, String member) {
        return (HEADER + " " + key + " " + member).getBytes(StandardCharsets.UTF_8);
    }
}
