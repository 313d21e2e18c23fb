package org.chancery.engine.gate;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdDictCompress;
import com.github.luben.zstd.ZstdDictDecompress;
import com.github.luben.zstd.ZstdException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;

/**
 * Compresses private parts with Zstandard (RFC 8878). It uses a preset dictionary, because a record is too short for
 * the compressor to learn the structure of engine rows. Frames omit the magic number and dictionary id (§3.1.1), which
 * the format version implies. A released dictionary must never be removed, since old records need it; a new one
 * requires a new format version.
 */
final class Compression {

    /** The format version written by {@link #pack}: dictionary 2, with delta-encoded ids. */
    static final byte FORMAT = 3;

    /** Encrypted parts are limited to {@link Ledger#MAX_PRIVATE_BYTES}; one that expands beyond this is not ours. */
    private static final long MAX_PLAIN = 256L * 1024 * 1024;

    private static final int LEVEL = 9;
    private static final byte[] DICTIONARY = load("private-part-2.dict");
    private static final ZstdDictCompress PACKING = new ZstdDictCompress(DICTIONARY, LEVEL);
    private static final ZstdDictDecompress UNPACKING = new ZstdDictDecompress(DICTIONARY);

    private Compression() {}

    /** @throws LedgerException.TooLarge if {@link #unpack} would reject the result */
    static byte[] pack(byte[] plain) {
        return pack(plain, MAX_PLAIN);
    }

    static byte[] pack(byte[] plain, long max) {
        if (plain.length > max) {
            throw new LedgerException.TooLarge("private", plain.length, max);
        }
        try (ZstdCompressCtx packer = new ZstdCompressCtx()) {
            return packer.setMagicless(true).setDictID(false).loadDict(PACKING).compress(plain);
        }
    }

    /** @throws IllegalArgumentException if the bytes are not of this format */
    static byte[] unpack(byte format, byte[] packed) {
        if (format != FORMAT) {
            throw new IllegalArgumentException("private parts of format " + format + " are not supported");
        }
        long size = Zstd.getFrameContentSize(packed, 0, packed.length, true);
        if (size < 0 || size > MAX_PLAIN) {
            throw new IllegalArgumentException("not a Zstandard frame of a private part");
        }
        try (ZstdDecompressCtx unpacker = new ZstdDecompressCtx()) {
            return unpacker.setMagicless(true).loadDict(UNPACKING).decompress(packed, (int) size);
        } catch (ZstdException e) {
            throw new IllegalArgumentException("cannot decompress a private part", e);
        }
    }

    private static byte[] load(String name) {
        try (InputStream in = Compression.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the dictionary " + name + " is missing from the jar");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
