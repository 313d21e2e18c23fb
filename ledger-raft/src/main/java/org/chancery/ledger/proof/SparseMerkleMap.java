package org.chancery.ledger.proof;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Sha256;

/**
 * A map from 32-byte keys to short texts, whose root hash proves that a key has a value or has none. It is a binary trie
 * in which nodes with one child are collapsed, hashed as ICS-23's {@code TendermintSpec} requires. The root depends only
 * on the content.
 *
 * <p>The trie is stored in pages of four levels. Changes and the pages that were read stay in memory until
 * {@link #flush}, so discarding the instance undoes them. Not thread-safe.
 */
public final class SparseMerkleMap {

    /** Persists the pages. */
    public interface PageStore {

        Optional<byte[]> get(String name);

        void put(String name, byte[] page);
    }

    /** The root of a map without entries. */
    public static final Hash EMPTY_ROOT = new Hash(new byte[Hash.LENGTH]);

    private static final int BITS_PER_PAGE = 4;
    private static final int CHILDREN = 1 << BITS_PER_PAGE;
    private static final int MAX_PAGE_ENTRIES = 32;
    private static final byte LEAF_PREFIX = 0;
    private static final byte INNER_PREFIX = 1;

    /** A page stores a value in at most 65,535 bytes, and a character takes up to three. */
    private static final int MAX_VALUE_LENGTH = 65_535 / 3;

    private final PageStore store;
    private final MessageDigest sha256 = Sha256.newDigest();

    /** By name, which is the hexadecimal prefix of the page's keys. */
    private final Map<String, Page> pages = new HashMap<>();

    /** Holds entries until there are too many, and from then on the hashes of its children. */
    private static final class Page {
        final NavigableMap<byte[], String> entries = new TreeMap<>(Arrays::compareUnsigned);
        final NavigableMap<Integer, byte[]> children = new TreeMap<>();
        boolean changed;
    }

    /** A leaf or a subtree, with any key that shares its position. */
    private record Subtree(byte[] key, byte[] hash) {}

    /** The hash of a child that has changed since it was computed. */
    private static final byte[] STALE = new byte[0];

    public SparseMerkleMap(PageStore store) {
        this.store = store;
    }

    public Optional<String> get(Hash key) {
        byte[] bytes = key.bytes();
        return Optional.ofNullable(page(findPage(bytes, false)).entries.get(bytes));
    }

    /** @param value 1 to 21,845 characters; ICS-23 cannot prove an empty value */
    public void put(Hash key, String value) {
        if (value.isEmpty() || value.length() > MAX_VALUE_LENGTH) {
            throw new IllegalArgumentException("a map value cannot have " + value.length() + " characters");
        }
        put(key.bytes(), value);
    }

    private void put(byte[] key, String value) {
        String name = findPage(key, true);
        Page page = page(name);
        page.entries.put(key, value);
        page.changed = true;
        if (page.entries.size() > MAX_PAGE_ENTRIES) {
            Map<byte[], String> moved = new TreeMap<>(page.entries);
            page.entries.clear();
            page.children.put(digit(key, name.length()), STALE);
            moved.forEach(this::put);
        }
    }

    /** Returns the name of the page that holds the key, or would hold it. */
    private String findPage(byte[] key, boolean forChange) {
        String name = "";
        for (Page page = page(name); !page.children.isEmpty(); page = page(name)) {
            int child = digit(key, name.length());
            if (forChange) {
                page.children.put(child, STALE);
                page.changed = true;
            }
            name = childName(name, child);
        }
        return name;
    }

    public Hash root() {
        List<Subtree> top = subtrees("");
        return top.isEmpty() ? EMPTY_ROOT : new Hash(hash(top, 0));
    }

    /** Returns the number of pages in memory. One takes up to five kilobytes. */
    public int pagesInMemory() {
        return pages.size();
    }

    /** Stores the changed pages and releases all memory. If the store throws, nothing is lost. */
    public void flush() {
        root();
        pages.forEach((name, page) -> {
            if (page.changed) {
                store.put(name, encode(page));
                page.changed = false;
            }
        });
        pages.clear();
    }

    /**
     * Returns an ICS-23 {@code CommitmentProof} of the key's value or absence, in the JSON mapping of Protocol Buffers.
     *
     * @throws IllegalStateException if the map is empty, for which ICS-23 has no proof
     */
    public Map<String, Object> prove(Hash key) {
        byte[] bytes = key.bytes();
        if (get(key).isPresent()) {
            return Map.of("exist", proveExistence(bytes));
        }
        Map<String, Object> absence = new TreeMap<>();
        findNeighbour("", bytes, true, true).ifPresent(left -> absence.put("left", proveExistence(left)));
        findNeighbour("", bytes, false, true).ifPresent(right -> absence.put("right", proveExistence(right)));
        if (absence.isEmpty()) {
            throw new IllegalStateException("an empty map has no proofs");
        }
        absence.put("key", key.base64());
        return Map.of("nonexist", absence);
    }

    /** @param onPath whether the page's name is a prefix of the key; otherwise all its keys are on the wanted side */
    private Optional<byte[]> findNeighbour(String name, byte[] key, boolean lower, boolean onPath) {
        Page page = page(name);
        if (page.children.isEmpty()) {
            return Optional.ofNullable(lower ? page.entries.lowerKey(key) : page.entries.higherKey(key));
        }
        int first = onPath ? digit(key, name.length()) : lower ? CHILDREN - 1 : 0;
        NavigableMap<Integer, byte[]> candidates =
                lower ? page.children.headMap(first, true).descendingMap() : page.children.tailMap(first, true);
        for (int child : candidates.keySet()) {
            Optional<byte[]> found = findNeighbour(childName(name, child), key, lower, onPath && child == first);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Map<String, Object> proveExistence(byte[] key) {
        String name = findPage(key, false);
        List<Map<String, String>> path = new ArrayList<>();
        for (int depth = 0; depth <= name.length(); depth++) {
            List<Subtree> level = subtrees(name.substring(0, depth));
            for (int bit = depth * BITS_PER_PAGE; level.size() > 1; bit++) {
                int split = split(level, bit);
                List<Subtree> left = level.subList(0, split);
                List<Subtree> right = level.subList(split, level.size());
                if (!left.isEmpty() && !right.isEmpty()) {
                    path.add(
                            isSet(key, bit)
                                    ? innerOperation(hash(left, bit + 1), new byte[0])
                                    : innerOperation(new byte[0], hash(right, bit + 1)));
                }
                level = isSet(key, bit) ? right : left;
            }
        }
        Map<String, String> leaf = Map.of(
                "hash", "SHA256",
                "prehashKey", "NO_HASH",
                "prehashValue", "SHA256",
                "length", "VAR_PROTO",
                "prefix", base64(new byte[] {LEAF_PREFIX}));
        byte[] value = Objects.requireNonNull(page(name).entries.get(key)).getBytes(StandardCharsets.UTF_8);
        return Map.of("key", base64(key), "value", base64(value), "leaf", leaf, "path", List.copyOf(path.reversed()));
    }

    private static Map<String, String> innerOperation(byte[] left, byte[] right) {
        byte[] prefix = new byte[1 + left.length];
        prefix[0] = INNER_PREFIX;
        System.arraycopy(left, 0, prefix, 1, left.length);
        return Map.of("hash", "SHA256", "prefix", base64(prefix), "suffix", base64(right));
    }

    /** Returns a page's entries or children in key order, and updates stale hashes. */
    private List<Subtree> subtrees(String name) {
        Page page = page(name);
        List<Subtree> subtrees = new ArrayList<>();
        page.entries.forEach((key, value) -> subtrees.add(new Subtree(key, leafHash(key, value))));
        for (Map.Entry<Integer, byte[]> child : page.children.entrySet()) {
            int depth = name.length();
            if (child.getValue() == STALE) {
                child.setValue(hash(subtrees(childName(name, child.getKey())), (depth + 1) * BITS_PER_PAGE));
            }
            byte[] position = new byte[Hash.LENGTH];
            position[depth / 2] = (byte) (depth % 2 == 0 ? child.getKey() << BITS_PER_PAGE : child.getKey());
            subtrees.add(new Subtree(position, child.getValue()));
        }
        return subtrees;
    }

    /** Hashes subtrees whose keys are equal before this bit. */
    private byte[] hash(List<Subtree> subtrees, int bit) {
        if (subtrees.size() == 1) {
            return subtrees.getFirst().hash();
        }
        int split = split(subtrees, bit);
        if (split == 0 || split == subtrees.size()) {
            return hash(subtrees, bit + 1);
        }
        byte[] left = hash(subtrees.subList(0, split), bit + 1);
        byte[] right = hash(subtrees.subList(split, subtrees.size()), bit + 1);
        sha256.update(INNER_PREFIX);
        sha256.update(left);
        return sha256.digest(right);
    }

    private byte[] leafHash(byte[] key, String value) {
        byte[] valueHash = sha256.digest(value.getBytes(StandardCharsets.UTF_8));
        sha256.update(LEAF_PREFIX);
        sha256.update((byte) key.length);
        sha256.update(key);
        sha256.update((byte) valueHash.length);
        return sha256.digest(valueHash);
    }

    /** Returns the number of subtrees whose key has a 0 at this bit. */
    private static int split(List<Subtree> subtrees, int bit) {
        int split = 0;
        while (split < subtrees.size() && !isSet(subtrees.get(split).key(), bit)) {
            split++;
        }
        return split;
    }

    private static boolean isSet(byte[] key, int bit) {
        return (key[bit / Byte.SIZE] & 0x80 >> bit % Byte.SIZE) != 0;
    }

    private static int digit(byte[] key, int depth) {
        return key[depth / 2] >> (depth % 2 == 0 ? BITS_PER_PAGE : 0) & CHILDREN - 1;
    }

    private static String childName(String name, int child) {
        return name + Character.forDigit(child, CHILDREN);
    }

    private Page page(String name) {
        return pages.computeIfAbsent(
                name, absent -> store.get(name).map(SparseMerkleMap::decode).orElseGet(Page::new));
    }

    private static byte[] encode(Page page) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(page.entries.size());
            for (Map.Entry<byte[], String> entry : page.entries.entrySet()) {
                out.write(entry.getKey());
                out.writeUTF(entry.getValue());
            }
            out.writeByte(page.children.size());
            for (Map.Entry<Integer, byte[]> child : page.children.entrySet()) {
                out.writeByte(child.getKey());
                out.write(child.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static Page decode(byte[] bytes) {
        Page page = new Page();
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            for (int left = in.readByte(); left > 0; left--) {
                page.entries.put(in.readNBytes(Hash.LENGTH), in.readUTF());
            }
            for (int left = in.readByte(); left > 0; left--) {
                page.children.put((int) in.readByte(), in.readNBytes(Hash.LENGTH));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a page of the map is damaged", e);
        }
        return page;
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
