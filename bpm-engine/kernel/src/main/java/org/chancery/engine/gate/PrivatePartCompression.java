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
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;

/**
 * Compresses private parts with Zstandard (RFC 8878). It uses a preset dictionary, because a record is too short for
 * the compressor to learn the structure of engine rows. Frames omit the magic number and dictionary id (§3.1.1), which
 * the format version implies. A released dictionary must never be removed, since old records need it; a new one
 * requires a new format version.
 */
final class PrivatePartCompression {

    /** The format version written by {@link #compress}: dictionary 3, with delta-encoded ids. */
    static final byte FORMAT = 4;

    /** Encrypted parts are limited to {@link Ledger#MAX_PRIVATE_BYTES}; one that expands beyond this is not ours. */
    private static final long MAX_UNCOMPRESSED_BYTES = 256L * 1024 * 1024;

    private static final int LEVEL = 9;
    private static final byte[] DICTIONARY = load("private-part-3.dict");
    private static final ZstdDictCompress COMPRESSION_DICTIONARY = new ZstdDictCompress(DICTIONARY, LEVEL);
    private static final ZstdDictDecompress DECOMPRESSION_DICTIONARY = new ZstdDictDecompress(DICTIONARY);

    /** A compressor allocates its tables on first use, which costs more than compressing a typical record. */
    private static final Queue<ZstdCompressCtx> IDLE_COMPRESSORS = new ArrayBlockingQueue<>(16);

    /** A compressor keeps the memory that its largest input has needed. */
    private static final int MAX_REUSED_BYTES = 64 * 1024;

    private PrivatePartCompression() {}

    /** @throws LedgerException.TooLarge if {@link #decompress} would reject the result */
    static byte[] compress(byte[] plain) {
        return compress(plain, MAX_UNCOMPRESSED_BYTES);
    }

    static byte[] compress(byte[] plain, long max) {
        if (plain.length > max) {
            throw new LedgerException.TooLarge("private", plain.length, max);
        }
        ZstdCompressCtx compressor = Objects.requireNonNullElseGet(
                IDLE_COMPRESSORS.poll(),
                () -> new ZstdCompressCtx().setMagicless(true).setDictID(false).loadDict(COMPRESSION_DICTIONARY));
        byte[] compressed = compressor.compress(plain);
        if (plain.length > MAX_REUSED_BYTES || !IDLE_COMPRESSORS.offer(compressor)) {
            compressor.close();
        }
        return compressed;
    }

    /** @throws IllegalArgumentException if the bytes are not of this format */
    static byte[] decompress(byte format, byte[] compressed) {
        return decompress(format, compressed, MAX_UNCOMPRESSED_BYTES);
    }

    static byte[] decompress(byte format, byte[] compressed, long maxBytes) {
        if (format != FORMAT) {
            throw new IllegalArgumentException("private parts of format " + format + " are not supported");
        }
        long size = Zstd.getFrameContentSize(compressed, 0, compressed.length, true);
        if (size < 0 || size > Math.min(maxBytes, MAX_UNCOMPRESSED_BYTES)) {
            throw new IllegalArgumentException("not a Zstandard frame of a private part");
        }
        try (ZstdDecompressCtx decompressor = new ZstdDecompressCtx()) {
            return decompressor
                    .setMagicless(true)
                    .loadDict(DECOMPRESSION_DICTIONARY)
                    .decompress(compressed, (int) size);
        } catch (ZstdException e) {
            throw new IllegalArgumentException("cannot decompress a private part", e);
        }
    }

    private static byte[] load(String name) {
        try (InputStream in = PrivatePartCompression.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the dictionary " + name + " is missing from the jar");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
