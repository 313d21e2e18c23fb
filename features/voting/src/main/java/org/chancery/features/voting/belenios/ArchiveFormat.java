package org.chancery.features.voting.belenios;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.chancery.features.voting.belenios.ProtocolException.Reason;

/**
 * The structure of a {@code .bel} file (§4.4), which is an old-style tar archive. {@code belenios-tool} rebuilds an
 * archive and compares the bytes, so the headers must be exactly its own. A tar library writes others.
 */
final class ArchiveFormat {

    static final String HEADER = "BELENIOS";
    static final String DATA = ".data.json";
    static final String EVENT = ".event.json";

    private static final int BLOCK = 512;
    private static final int NAME_LENGTH = 100;
    private static final int SIZE_OFFSET = 124;
    private static final int SIZE_LENGTH = 11;
    private static final int CHECKSUM_OFFSET = 148;
    private static final int MAX_FILE_BYTES = 256 << 20;

    record File(String name, String content) {}

    record Header(int version, String timestamp) {}

    /** All hashes in the archive are SHA-256 in hex. */
    record Event(Optional<String> parent, int height, String type, Optional<String> payload) {}

    record SetupData(String election, String trustees, String credentials) {}

    record SizedTally(int numTallied, int totalWeight, String encryptedTally) {}

    record Owned(int owner, String payload) {}

    record Result(List<List<Integer>> result) {}

    private ArchiveFormat() {}

    static void write(OutputStream out, File file, long epochSecond) throws IOException {
        byte[] content = file.content().getBytes(UTF_8);
        byte[] header = Arrays.copyOf(file.name().getBytes(US_ASCII), BLOCK);
        put(
                header,
                NAME_LENGTH,
                "%07o\0%07o\0%07o\0%011o\0%011o\0        0".formatted(0644, 0, 0, content.length, epochSecond));
        int checksum = 0;
        for (byte octet : header) {
            checksum += octet;
        }
        put(header, CHECKSUM_OFFSET, "%06o\0".formatted(checksum));
        out.write(header);
        out.write(content);
        out.write(new byte[padding(content.length)]);
    }

    /** Returns empty at the end of the archive. */
    static Optional<File> read(InputStream in) throws IOException {
        byte[] header = in.readNBytes(BLOCK);
        if (header.length == 0) {
            return Optional.empty();
        }
        Reason.MALFORMED.unless(header.length == BLOCK);
        String octal = new String(header, SIZE_OFFSET, SIZE_LENGTH, US_ASCII);
        Reason.MALFORMED.unless(octal.matches("[0-7]+") && Long.parseLong(octal, 8) <= MAX_FILE_BYTES);
        int size = Integer.parseInt(octal, 8);
        byte[] content = in.readNBytes(size);
        Reason.MALFORMED.unless(content.length == size && in.readNBytes(padding(size)).length == padding(size));
        return Optional.of(new File(new String(header, 0, NAME_LENGTH, US_ASCII).trim(), new String(content, UTF_8)));
    }

    private static void put(byte[] header, int offset, String text) {
        System.arraycopy(text.getBytes(US_ASCII), 0, header, offset, text.length());
    }

    private static int padding(int size) {
        return Math.floorMod(-size, BLOCK);
    }
}
