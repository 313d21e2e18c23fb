package org.chancery.engine.documents;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.chancery.engine.api.document.DocumentService.Type;

/** Detects a file's type from its content, and sanitises its name. */
final class UploadTypeDetector {

    private static final int MAX_NAME_LENGTH = 120;

    // PKWARE's APPNOTE §4.3.12 and §4.3.16
    private static final int ENTRY = 0x02014b50;
    private static final int ENTRY_LENGTH = 46;
    private static final int END = 0x06054b50;
    private static final int END_LENGTH = 22;

    private UploadTypeDetector() {}

    /** Also recognises plain text: a file that is named so and has no control characters, as in UTF-8 or GB 18030. */
    static Optional<Type> detect(String name, byte[] content) {
        return detect(content)
                .or(() -> Optional.of(Type.TXT)
                        .filter(_ -> name.toLowerCase(Locale.ROOT).endsWith(".txt") && isText(content)));
    }

    private static boolean isText(byte[] content) {
        return content.length > 0
                && IntStream.range(0, content.length)
                        .map(index -> content[index] & 0xff)
                        .allMatch(code -> code >= ' ' || Character.isWhitespace(code));
    }

    static Optional<Type> detect(byte[] content) {
        if (startsWith(content, "%PDF-")) {
            return Optional.of(Type.PDF);
        }
        if (startsWith(content, "\u00ff\u00d8\u00ff")) {
            return Optional.of(Type.JPEG);
        }
        if (startsWith(content, "\u0089PNG\r\n\032\n")) {
            return Optional.of(Type.PNG);
        }
        return startsWith(content, "PK\3\4") ? detectArchiveType(zipEntryNames(content)) : Optional.empty();
    }

    private static Optional<Type> detectArchiveType(Set<String> entries) {
        if (entries.stream().anyMatch(name -> name.endsWith("vbaproject.bin"))) {
            return Optional.empty(); // macros
        }
        if (entries.contains("ofd.xml")) {
            return Optional.of(Type.OFD);
        }
        if (entries.contains("word/document.xml")) {
            return Optional.of(Type.DOCX);
        }
        return entries.contains("xl/workbook.xml") ? Optional.of(Type.XLSX) : Optional.empty();
    }

    /** Returns the lower-case names from the central directory; none if it is corrupt. Nothing is decompressed. */
    private static Set<String> zipEntryNames(byte[] content) {
        ByteBuffer zip = ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN);
        Set<String> names = new HashSet<>();
        try {
            int end = content.length - END_LENGTH;
            while (zip.getInt(end) != END) {
                end--;
            }
            for (int at = zip.getInt(end + 16); zip.getInt(at) == ENTRY; ) {
                int name = zip.getChar(at + 28);
                names.add(new String(content, at + ENTRY_LENGTH, name, StandardCharsets.ISO_8859_1)
                        .toLowerCase(Locale.ROOT));
                at += ENTRY_LENGTH + name + zip.getChar(at + 30) + zip.getChar(at + 32);
            }
            return names;
        } catch (IndexOutOfBoundsException corrupt) {
            return Set.of();
        }
    }

    private static boolean startsWith(byte[] content, String magic) {
        byte[] bytes = magic.getBytes(StandardCharsets.ISO_8859_1);
        return content.length >= bytes.length && Arrays.equals(content, 0, bytes.length, bytes, 0, bytes.length);
    }

    /**
     * Removes paths and invisible or bidirectional characters, and enforces the type's extension so the file is not
     * saved as an executable.
     */
    static String sanitizeName(String given, Type type) {
        String plain = given.replaceAll("(?s).*[/\\\\]", "")
                .replaceAll("[\\p{C}\"<>:|?*]", "")
                .strip()
                .replaceFirst("(?i)\\.(" + (type == Type.JPEG ? "jpe?g" : type.extension()) + ")$", "");
        int length = Math.min(MAX_NAME_LENGTH, plain.codePointCount(0, plain.length()));
        String stem = plain.substring(0, plain.offsetByCodePoints(0, length));
        return (stem.isEmpty() ? "_" : stem) + "." + type.extension();
    }
}
