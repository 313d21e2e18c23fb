package org.chancery.ledger.log;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.chancery.ledger.Ledger;

/**
 * The append-only file of frames not yet in a finalised tile, starting with one {@link JournalFrame.Header}. Writes
 * are buffered, so appended frames are readable only after {@link #flush}.
 */
final class LeafJournal implements Closeable {

    private static final int MAX_BODY = 32 * 1024 * 1024;

    private final DiskIo.OutputFile out;
    private final RandomAccessFile reader;
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private long length;

    private LeafJournal(DiskIo.OutputFile out, RandomAccessFile reader, long length) {
        this.out = out;
        this.reader = reader;
        this.length = length;
    }

    /** Atomically and durably replaces the journal with a new one. */
    static void replace(DiskIo disk, Path file, JournalFrame.Header header) throws IOException {
        disk.writeAtomically(file, List.of(header.encode()));
    }

    /** Atomically and durably replaces the journal with a copy of its first {@code length} bytes. */
    static void rewrite(DiskIo disk, Path file, long length) throws IOException {
        try (FileInputStream in = new FileInputStream(file.toFile())) {
            Stream<byte[]> chunks = LongStream.iterate(length, left -> left > 0, left -> left - DiskIo.BUFFER_BYTES)
                    .mapToObj(left -> read(in, (int) Math.min(DiskIo.BUFFER_BYTES, left)));
            disk.writeAtomically(file, chunks::iterator);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static byte[] read(InputStream in, int bytes) {
        try {
            byte[] read = in.readNBytes(bytes);
            if (read.length < bytes) {
                throw new EOFException("the journal was truncated");
            }
            return read;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Opens an existing journal with this many valid bytes for appending. */
    static LeafJournal open(DiskIo disk, Path file, long length) throws IOException {
        RandomAccessFile reader = new RandomAccessFile(file.toFile(), "r");
        return new LeafJournal(disk.openForAppend(file), reader, length);
    }

    /**
     * Reads frames until one is torn, altered or missing, and returns the length of the valid prefix.
     *
     * @throws JournalFrame.MalformedFrameException if a frame has a valid checksum but cannot be parsed
     */
    static long scan(Path file, FrameVisitor visitor) throws IOException {
        long position = 0;
        try (DataInputStream in =
                new DataInputStream(new BufferedInputStream(new FileInputStream(file.toFile()), 1 << 16))) {
            while (true) {
                Optional<JournalFrame> frame = next(in);
                if (frame.isEmpty()) {
                    return position;
                }
                visitor.visit(position, frame.get());
                position += JournalFrame.PREFIX + frame.get().body().length;
            }
        }
    }

    private static Optional<JournalFrame> next(DataInput in) throws IOException {
        try {
            byte[] prefix = new byte[JournalFrame.PREFIX];
            in.readFully(prefix); // a single read: each one on the unbuffered reader is a system call
            int length = ByteBuffer.wrap(prefix).getInt();
            int checksum = ByteBuffer.wrap(prefix).getInt(4);
            if (length < 1 || length > MAX_BODY) {
                return Optional.empty();
            }
            byte[] body = new byte[length];
            in.readFully(body);
            return JournalFrame.decode(length, checksum, body);
        } catch (EOFException e) {
            return Optional.empty();
        }
    }

    /** Appends without fsync and returns the frame's position. */
    long append(JournalFrame frame) throws IOException {
        long position = length;
        byte[] bytes = frame.encode();
        if (buffer.size() + bytes.length > DiskIo.BUFFER_BYTES) {
            flush();
        }
        if (bytes.length > DiskIo.BUFFER_BYTES) {
            out.write(bytes);
        } else {
            buffer.writeBytes(bytes);
        }
        length += bytes.length;
        return position;
    }

    /** Writes buffered frames to the operating system. */
    void flush() throws IOException {
        if (buffer.size() > 0) {
            out.write(buffer.toByteArray());
            buffer.reset();
        }
    }

    /** Reads one frame; empty if it is corrupt. */
    Optional<JournalFrame> read(long position) throws IOException {
        synchronized (reader) {
            reader.seek(position);
            return readIfValid(reader);
        }
    }

    /** Reads a range of already flushed bytes. */
    byte[] read(long from, long to) throws IOException {
        synchronized (reader) {
            reader.seek(from);
            byte[] bytes = new byte[Math.toIntExact(to - from)];
            reader.readFully(bytes);
            return bytes;
        }
    }

    /** Decodes the frame at this offset; empty if it is corrupt. */
    static Optional<JournalFrame> decodeFrame(byte[] bytes, int offset) throws IOException {
        return readIfValid(new DataInputStream(new ByteArrayInputStream(bytes, offset, bytes.length - offset)));
    }

    private static Optional<JournalFrame> readIfValid(DataInput in) throws IOException {
        try {
            return next(in);
        } catch (JournalFrame.MalformedFrameException e) {
            return Optional.empty();
        }
    }

    /** Reads a leaf frame's public part without verifying it; empty if this is not a leaf frame. */
    Optional<byte[]> readPublicPart(long position) throws IOException {
        synchronized (reader) {
            try {
                reader.seek(position + JournalFrame.PREFIX);
                byte[] fixed = new byte[1 + JournalFrame.LeafAdded.FIXED_BYTES + 4];
                reader.readFully(fixed);
                if (fixed[0] != JournalFrame.LeafAdded.KIND) {
                    return Optional.empty();
                }
                int length = ByteBuffer.wrap(fixed).getInt(fixed.length - 4);
                if (length < 0 || length > Ledger.MAX_PUBLIC_BYTES) {
                    return Optional.empty();
                }
                byte[] part = new byte[length];
                reader.readFully(part);
                return Optional.of(part);
            } catch (EOFException e) {
                return Optional.empty();
            }
        }
    }

    void sync() throws IOException {
        flush();
        out.sync();
    }

    /** Bytes appended so far. */
    long length() {
        return length;
    }

    @Override
    public void close() throws IOException {
        try (reader) {
            out.close();
        }
    }

    /** Receives each valid frame in order. */
    @FunctionalInterface
    interface FrameVisitor {
        void visit(long position, JournalFrame frame) throws IOException;
    }
}
