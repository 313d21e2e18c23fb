package org.chancery.features.city.importer;

import crosby.binary.Fileformat;
import crosby.binary.file.BlockInputStream;
import crosby.binary.osmosis.OsmosisBinaryParser;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.function.Consumer;
import org.openstreetmap.osmosis.core.container.v0_6.EntityContainer;
import org.openstreetmap.osmosis.core.domain.v0_6.Entity;
import org.openstreetmap.osmosis.core.task.v0_6.Sink;
import org.openstreetmap.osmosis.xml.v0_6.impl.OsmHandler;
import org.xml.sax.Attributes;
import org.xml.sax.helpers.AttributesImpl;

/** Streams the elements of an OpenStreetMap file in XML or PBF, through Osmosis. */
record OsmElementSource(CityFile file) {

    /** The format's limits (wiki.openstreetmap.org/wiki/PBF_Format). */
    private static final int MAX_HEADER_BYTES = 64 << 10;

    private static final int MAX_BLOCK_BYTES = 32 << 20;

    /** A block is parsed as a whole, so it may use only a fraction of the limit for the file. */
    private static final int BLOCK_EXPANSION = 16;

    /** Reads the whole file, and passes on the elements of one kind. */
    <T extends Entity> void forEach(Class<T> kind, Consumer<T> consumer) throws IOException {
        Sink sink = new FilteringSink<>(kind, consumer);
        if (file.hasExtension("pbf")) {
            checkBlocks();
            try (InputStream in = file.open()) {
                OsmosisBinaryParser parser = new OsmosisBinaryParser();
                parser.setSink(sink);
                new BlockInputStream(in, parser).process();
            }
        } else {
            file.parseXml(new OsmHandler(sink, false) {
                /** Osmosis requires a version on each element, which Overpass omits by default. */
                @Override
                public void startElement(String uri, String localName, String name, Attributes attributes) {
                    AttributesImpl complete = new AttributesImpl(attributes);
                    if (attributes.getIndex("version") < 0) {
                        complete.addAttribute("", "", "version", "CDATA", name.equals("osm") ? "0.6" : "1");
                    }
                    super.startElement(uri, localName, name, complete);
                }
            });
        }
    }

    /** The PBF reader would take a truncated block for the end of the file, and allocate any size that a block claims. */
    private void checkBlocks() throws IOException {
        try (DataInputStream in = new DataInputStream(file.open())) {
            long total = 0;
            for (in.mark(1); in.read() >= 0; in.mark(1)) {
                in.reset();
                var header = Fileformat.BlobHeader.parseFrom(readBlock(in, in.readInt(), MAX_HEADER_BYTES));
                int size = Fileformat.Blob.parseFrom(readBlock(in, header.getDatasize(), MAX_BLOCK_BYTES))
                        .getRawSize();
                total += checkSize(size, MAX_BLOCK_BYTES);
                file.limits().checkBytes(total);
                file.limits().checkBytes((long) size * BLOCK_EXPANSION);
            }
        } catch (EOFException truncated) {
            throw new IOException("it ends inside a PBF block", truncated);
        }
    }

    private static byte[] readBlock(DataInputStream in, int size, int limit) throws IOException {
        byte[] block = new byte[checkSize(size, limit)];
        in.readFully(block);
        return block;
    }

    private static int checkSize(int size, int limit) throws IOException {
        if (size < 0 || size > limit) {
            throw new IOException("a PBF block has an invalid size");
        }
        return size;
    }

    private record FilteringSink<T>(Class<T> kind, Consumer<T> consumer) implements Sink {

        @Override
        public void process(EntityContainer container) {
            if (kind.isInstance(container.getEntity())) {
                consumer.accept(kind.cast(container.getEntity()));
            }
        }

        @Override
        public void initialize(Map<String, Object> metadata) {}

        @Override
        public void complete() {}

        @Override
        public void close() {}
    }
}
