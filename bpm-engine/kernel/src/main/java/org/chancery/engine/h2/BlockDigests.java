package org.chancery.engine.h2;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.chancery.engine.api.crypto.AesGcm;

/**
 * Detects whether another program has changed an open file. It keeps the GMAC (NIST SP 800-38D) of each block as it was
 * last written or first read, and checks every read. The key and the digests never leave memory. Thread-safe.
 */
final class BlockDigests {

    private static final int BLOCK = 4_096;
    private static final int VERIFY_BYTES = 64 * BLOCK;
    private static final long UNKNOWN = 0;

    /** Writes to the file. */
    @FunctionalInterface
    interface Write {

        /** @return the number of bytes written */
        int run() throws IOException;
    }

    private final SecretKeySpec key = new SecretKeySpec(AesGcm.randomBytes(16), "AES");
    private final Object writeLock = new Object();
    private long[] digests = {};
    private volatile boolean altered;

    /** Performs a write of these bytes. H2 writes only whole blocks; any other write counts as a change. */
    int write(ByteBuffer bytes, long position, Write write) throws IOException {
        ByteBuffer content = bytes.slice();
        synchronized (writeLock) {
            int count = write.run();
            altered |= position % BLOCK != 0 || count % BLOCK != 0;
            record(position, digest(content.limit(count), position), true);
            return count;
        }
    }

    /** Forgets the blocks beyond a new end of the file, where a later write may leave a gap of zeros. */
    synchronized void truncate(long size) {
        Arrays.fill(digests, (int) Math.min(size / BLOCK, digests.length), digests.length, UNKNOWN);
    }

    /** Reads like {@link FileChannel#read(ByteBuffer, long)}, and checks the blocks that hold the bytes. */
    int read(FileChannel file, ByteBuffer target, long position) throws IOException {
        int offset = (int) (position % BLOCK);
        ByteBuffer blocks = ByteBuffer.allocate(Math.ceilDiv(offset + target.remaining(), BLOCK) * BLOCK);
        int count = Math.min(target.remaining(), readBlocks(file, blocks, position - offset) - offset);
        if (count <= 0) {
            return target.hasRemaining() ? -1 : 0;
        }
        target.put(blocks.slice(offset, count));
        return count;
    }

    /** Reads the whole file, and returns whether no change by another program was ever found. */
    boolean verify(FileChannel file) throws IOException {
        ByteBuffer blocks = ByteBuffer.allocate(VERIFY_BYTES);
        for (long position = 0; position < file.size() && !altered; position += VERIFY_BYTES) {
            synchronized (writeLock) {
                readBlocks(file, blocks.clear(), position);
            }
        }
        return !altered;
    }

    private int readBlocks(FileChannel file, ByteBuffer blocks, long position) throws IOException {
        int count = 0;
        while (blocks.hasRemaining() && count >= 0) {
            count = file.read(blocks, position + blocks.position());
        }
        record(position, digest(blocks.flip(), position), false);
        return blocks.limit();
    }

    private synchronized void record(long position, long[] found, boolean written) {
        int first = Math.toIntExact(position / BLOCK);
        if (first + found.length > digests.length) {
            digests = Arrays.copyOf(digests, 2 * (first + found.length));
        }
        for (int i = 0; i < found.length; i++) {
            altered |= !written && digests[first + i] != UNKNOWN && digests[first + i] != found[i];
            digests[first + i] = found[i];
        }
    }

    private long[] digest(ByteBuffer blocks, long position) {
        long[] found = new long[blocks.limit() / BLOCK];
        try {
            Cipher gmac = Cipher.getInstance("AES/GCM/NoPadding");
            for (int i = 0; i < found.length; i++) {
                byte[] nonce =
                        ByteBuffer.allocate(12).putLong(position / BLOCK + i).array();
                gmac.init(Cipher.ENCRYPT_MODE, key, new GCMParameterSpec(128, nonce));
                gmac.updateAAD(blocks.slice(i * BLOCK, BLOCK));
                found[i] = ByteBuffer.wrap(gmac.doFinal()).getLong();
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
        return found;
    }
}
