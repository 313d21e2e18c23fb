package org.chancery.ledger.raft.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.FileSystemDiskIo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs the Raft log segment that was being written when the voter stopped, so that Ratis can read it.
 *
 * <p>Ratis writes a batch of entries into zero-filled space and acknowledges none before the next fsync. A crash in
 * between can leave any sector of the batch unwritten, but Ratis 3.3.0 treats an entry as torn only if it extends past
 * the end of the file. This class also truncates the data after the last valid entry if no valid entry follows and a
 * whole sector of it is unwritten. Anything else may have been acknowledged, so it is left untouched and reported as
 * damage.
 *
 * <p>A segment is {@code RaftLog1}, then frames, then zeros. A frame is the entry length (protobuf varint), the entry
 * and the CRC-32C of both (4 bytes, big-endian).
 */
final class RaftSegmentRepair {

    private static final Logger LOG = LoggerFactory.getLogger(RaftSegmentRepair.class);
    private static final String OPEN_PREFIX = "log_inprogress_";
    private static final byte[] MAGIC = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
    /** The unit that a disk writes atomically. */
    private static final int SECTOR_BYTES = 512;

    private static final int CHECKSUM_BYTES = Integer.BYTES;
    /** Field 1 of an entry, its term, which is written first and is never 0. */
    private static final byte TERM_TAG = 0x08;

    private final byte[] bytes;
    /** Offset just past the last non-zero byte. */
    private final int written;

    /** A frame's extent according to its length prefix; the end may be past the end of the file. */
    private record Frame(int start, int body, long end) {}

    private RaftSegmentRepair(byte[] bytes) {
        this.bytes = bytes;
        int last = bytes.length;
        while (last > 0 && bytes[last - 1] == 0) {
            last--;
        }
        this.written = last;
    }

    /**
     * Truncates a torn tail. The log must not be open.
     *
     * @param current Raft's {@code <group>/current} directory, which need not exist
     * @throws LedgerException.DamagedStore if the data after the last valid entry may have been acknowledged; nothing
     *     was changed
     */
    static void truncateTornTail(Path current) {
        try {
            Optional<Path> found = findOpenSegment(current);
            if (found.isPresent()) {
                truncate(found.get());
            }
        } catch (IOException | UncheckedIOException e) {
            throw new LedgerException.Unavailable(
                    "The Raft log in " + current + " cannot be read: " + e + ". " + RaftLogFiles.remedy(current), e);
        }
    }

    private static Optional<Path> findOpenSegment(Path current) {
        return RaftLogFiles.listSegments(current).reversed().stream()
                .findFirst()
                .map(LogSegmentPath::getPath)
                .filter(newest -> newest.getFileName().toString().startsWith(OPEN_PREFIX));
    }

    private static void truncate(Path file) throws IOException {
        RaftSegmentRepair segment = new RaftSegmentRepair(Files.readAllBytes(file));
        if (segment.written < MAGIC.length || !Arrays.equals(segment.bytes, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
            return; // it holds no entry, or Ratis will reject it
        }
        int validEnd = segment.validEnd();
        if (validEnd >= segment.written) {
            return;
        }
        if (!segment.isTorn(validEnd)) {
            throw new LedgerException.DamagedStore(
                    file.toString(),
                    validEnd,
                    "the Raft log entry at this offset is damaged",
                    RaftLogFiles.remedy(file.getParent()));
        }
        new FileSystemDiskIo(file.getParent()).truncate(file, validEnd);
        LOG.warn(
                "The Raft log {} ended in entries that were being written when the voter stopped: {} bytes from byte {}"
                        + " on were truncated. This voter had acknowledged none of them; committed entries are"
                        + " fetched from the leader.",
                file,
                segment.written - validEnd,
                validEnd);
    }

    /** Returns the end of the initial run of valid frames. */
    private int validEnd() {
        int at = MAGIC.length;
        for (Optional<Frame> frame = frameAt(at); frame.filter(this::isValid).isPresent(); frame = frameAt(at)) {
            at = (int) frame.get().end();
        }
        return at;
    }

    private boolean isTorn(int from) {
        if (hasValidFrameAfter(from) || isOnlyLengthCorrupt(from)) {
            return false;
        }
        // If even the length is missing, check the sectors that would hold it.
        long end = frameAt(from).map(Frame::end).orElse((long) sectorEnd(from + Integer.BYTES));
        return end > bytes.length || hasUnwrittenSector(from, (int) end);
    }

    private boolean hasUnwrittenSector(int from, int to) {
        for (int at = from; at < to; at = sectorEnd(at)) {
            if (isZero(at, Math.min(sectorEnd(at), to))) {
                return true;
            }
        }
        return false;
    }

    private static int sectorEnd(int at) {
        return (at / SECTOR_BYTES + 1) * SECTOR_BYTES;
    }

    private boolean isZero(int from, int to) {
        for (int at = from; at < to; at++) {
            if (bytes[at] != 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a valid frame starts after this offset, in which case this is not the tail. */
    private boolean hasValidFrameAfter(int from) {
        for (int at = from + 1; at < written; at++) {
            if (frameAt(at)
                    .filter(frame -> bytes[frame.body()] == TERM_TAG && isValid(frame))
                    .isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the last frame is intact except for its length, which would make it look torn. */
    private boolean isOnlyLengthCorrupt(int from) {
        // The checksum may end in zeros.
        for (int end = written; end <= Math.min(written + CHECKSUM_BYTES - 1, bytes.length); end++) {
            for (int prefixBytes = 1; prefixBytes <= Integer.BYTES; prefixBytes++) {
                int length = end - CHECKSUM_BYTES - prefixBytes - from;
                if (length > 0
                        && CodedOutputStream.computeUInt32SizeNoTag(length) == prefixBytes
                        && checksum(length, prefixBytes, from + prefixBytes) == checksumAt(end)) {
                    return true;
                }
            }
        }
        return false;
    }

    private int checksum(int length, int prefixBytes, int body) {
        CRC32C checksum = new CRC32C();
        int rest = length;
        for (int i = 1; i < prefixBytes; i++) {
            checksum.update(rest & 0x7F | 0x80);
            rest >>>= 7;
        }
        checksum.update(rest);
        checksum.update(bytes, body, length);
        return (int) checksum.getValue();
    }

    /** Parses the length prefix at this offset; empty if it is not a plausible entry length. */
    private Optional<Frame> frameAt(int at) {
        long length = 0;
        for (int i = 0; i <= Integer.BYTES && at + i < bytes.length; i++) {
            length |= (bytes[at + i] & 0x7FL) << 7 * i;
            if (bytes[at + i] >= 0) {
                int body = at + i + 1;
                return length > 0 && length <= RaftLogFiles.MAX_ENTRY_BYTES && body < bytes.length
                        ? Optional.of(new Frame(at, body, body + length + CHECKSUM_BYTES))
                        : Optional.empty();
            }
        }
        return Optional.empty();
    }

    private boolean isValid(Frame frame) {
        if (frame.end() > bytes.length) {
            return false;
        }
        int end = (int) frame.end();
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, frame.start(), end - CHECKSUM_BYTES - frame.start());
        return (int) checksum.getValue() == checksumAt(end);
    }

    private int checksumAt(int end) {
        return ByteBuffer.wrap(bytes, end - CHECKSUM_BYTES, CHECKSUM_BYTES).getInt();
    }
}
