package org.chancery.ledger.verify;

import java.nio.ByteBuffer;
import java.util.stream.Stream;

/** The SM3 digest, GB/T 32905-2016, which the JDK does not have. */
final class Sm3Digest {

    private static final int BLOCK = 64;
    private static final int ROUNDS = 64;
    /** The first round that uses the second constant and Boolean functions. */
    private static final int SECOND_PHASE = 16;

    private static final int[] IV = {
        0x7380166f, 0x4914b2b9, 0x172442d7, 0xda8a0600, 0xa96f30bc, 0x163138aa, 0xe38dee4d, 0xb0fb0e4e
    };

    private Sm3Digest() {}

    /** Hashes the concatenation of the parts. */
    static byte[] of(byte[]... parts) {
        long length = Stream.of(parts).mapToLong(part -> part.length).sum();
        // §5.2: a one bit, zeroes, and the number of bits in 64 bits
        int blocks = Math.toIntExact((length + 1 + Long.BYTES + BLOCK - 1) / BLOCK);
        ByteBuffer padded = ByteBuffer.allocate(blocks * BLOCK);
        Stream.of(parts).forEach(padded::put);
        padded.put((byte) 0x80);
        padded.putLong(padded.capacity() - Long.BYTES, length * Byte.SIZE);
        padded.rewind();
        int[] state = IV.clone();
        for (int i = 0; i < blocks; i++) {
            compress(state, expand(padded));
        }
        ByteBuffer digest = ByteBuffer.allocate(IV.length * Integer.BYTES);
        for (int word : state) {
            digest.putInt(word);
        }
        return digest.array();
    }

    /** Message expansion, §5.3.2. */
    private static int[] expand(ByteBuffer in) {
        int[] words = new int[ROUNDS + 4];
        for (int j = 0; j < SECOND_PHASE; j++) {
            words[j] = in.getInt();
        }
        for (int j = SECOND_PHASE; j < words.length; j++) {
            int mixed = words[j - 16] ^ words[j - 9] ^ Integer.rotateLeft(words[j - 3], 15);
            int permuted = mixed ^ Integer.rotateLeft(mixed, 15) ^ Integer.rotateLeft(mixed, 23);
            words[j] = permuted ^ Integer.rotateLeft(words[j - 13], 7) ^ words[j - 6];
        }
        return words;
    }

    /** §5.3.3. */
    private static void compress(int[] state, int[] words) {
        int[] v = state.clone();
        for (int j = 0; j < ROUNDS; j++) {
            boolean secondPhase = j >= SECOND_PHASE;
            int constant = secondPhase ? 0x7a879d8a : 0x79cc4519;
            int rotated = Integer.rotateLeft(v[0], 12);
            int first = Integer.rotateLeft(rotated + v[4] + Integer.rotateLeft(constant, j % Integer.SIZE), 7);
            int f = secondPhase ? v[0] & v[1] | v[0] & v[2] | v[1] & v[2] : v[0] ^ v[1] ^ v[2];
            int g = secondPhase ? v[4] & v[5] | ~v[4] & v[6] : v[4] ^ v[5] ^ v[6];
            int one = f + v[3] + (first ^ rotated) + (words[j] ^ words[j + 4]);
            int two = g + v[7] + first + words[j];
            v[3] = v[2];
            v[2] = Integer.rotateLeft(v[1], 9);
            v[1] = v[0];
            v[0] = one;
            v[7] = v[6];
            v[6] = Integer.rotateLeft(v[5], 19);
            v[5] = v[4];
            v[4] = two ^ Integer.rotateLeft(two, 9) ^ Integer.rotateLeft(two, 17);
        }
        for (int i = 0; i < state.length; i++) {
            state[i] ^= v[i];
        }
    }
}
