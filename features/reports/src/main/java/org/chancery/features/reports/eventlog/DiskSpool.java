package org.chancery.features.reports.eventlog;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import tools.jackson.databind.json.JsonMapper;

/** A list too large for memory, compressed in a temporary file. Add all items first, then read them once. */
final class DiskSpool<T> implements AutoCloseable {

    private static final JsonMapper JSON = JsonMapper.shared();

    private final Class<T> type;
    private final FileChannel file;
    private final GZIPOutputStream zipped;
    private final OutputStream out;

    DiskSpool(Class<T> type) {
        this.type = type;
        try {
            file = FileChannel.open(
                    Files.createTempFile("chancery-export", ".gz"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
            zipped = new GZIPOutputStream(Channels.newOutputStream(file), 1 << 16);
            out = new BufferedOutputStream(zipped);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void add(T item) {
        try {
            out.write(JSON.writeValueAsBytes(item));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void forEach(Consumer<T> reader) {
        try {
            out.flush();
            zipped.finish();
            try (InputStream in = new GZIPInputStream(Channels.newInputStream(file.position(0)), 1 << 16)) {
                JSON.readerFor(type).<T>readValues(in).forEachRemaining(reader);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
