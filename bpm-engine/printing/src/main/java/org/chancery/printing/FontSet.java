package org.chancery.printing;

import java.awt.Font;
import java.awt.FontFormatException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.fontbox.ttf.CmapLookup;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeCollection;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.apache.pdfbox.io.RandomAccessReadBufferedFile;

/**
 * The fonts of printed documents, in the order in which they are tried: Noto Serif SC, Liberation Sans, and then the office's
 * own. Thread-safe.
 *
 * @param fallbacks {@code .ttf} or {@code .ttc} files with TrueType outlines; of a collection, the first font counts
 */
public record FontSet(List<Path> fallbacks) {

    public static final FontSet BUNDLED = new FontSet(List.of());

    /** Class path resources. The second comes with PDFBox, and has the accented Latin letters that the first lacks. */
    private static final List<String> BUNDLED_FILES =
            List.of("NotoSerifSC-Regular.ttf", "/org/apache/pdfbox/resources/ttf/LiberationSans-Regular.ttf");

    private static final Map<FontSet, List<BitSet>> COVERAGE = new ConcurrentHashMap<>();

    public FontSet {
        fallbacks = List.copyOf(fallbacks);
    }

    /**
     * Returns the code points of the letters, marks and digits that cannot be printed. Symbols and emoji never count,
     * because {@link #replaceMissingSymbols} prints their number instead.
     *
     * @throws UncheckedIOException if a font cannot be used
     */
    public SortedSet<Integer> findMissing(String text) {
        SortedSet<Integer> missing = new TreeSet<>();
        text.codePoints()
                .filter(character -> isPartOfName(character) && findFont(Character.toString(character)) < 0)
                .forEach(missing::add);
        if (missing.isEmpty()) { // the letters of a shaped word must all come from one font
            ShapedWord.PATTERN
                    .matcher(text)
                    .results()
                    .filter(word -> findFont(word.group()) < 0)
                    .forEach(word -> word.group().codePoints().forEach(missing::add));
        }
        return missing;
    }

    /** Formats code points for a message, such as {@code 𠮷 (U+20BB7)}. */
    public static String describe(SortedSet<Integer> characters) {
        return characters.stream()
                .map(character -> "%s (U+%04X)".formatted(Character.toString(character), character))
                .collect(Collectors.joining(", "));
    }

    /** Drops invisible characters, which could reverse or hide text, and writes a symbol that no font has as its number. */
    String replaceMissingSymbols(String text) {
        return text.codePoints()
                .filter(character -> !isInvisible(character))
                .mapToObj(character -> Character.isWhitespace(character) || findFont(Character.toString(character)) >= 0
                        ? Character.toString(character)
                        : Character.isSpaceChar(character) ? " " : "[U+%04X]".formatted(character))
                .collect(Collectors.joining());
    }

    /** Returns the index of the first font that has all the characters, or -1. */
    int findFont(String text) {
        List<BitSet> coverage = COVERAGE.computeIfAbsent(this, FontSet::readCoverage);
        int[] visible =
                text.codePoints().filter(character -> !isInvisible(character)).toArray();
        return IntStream.range(0, coverage.size())
                .filter(font -> IntStream.of(visible).allMatch(coverage.get(font)::get))
                .findFirst()
                .orElse(-1);
    }

    /** Names in population registers also use private characters, and those that are newer than this JDK. */
    private static boolean isPartOfName(int character) {
        return Character.isLetterOrDigit(character)
                || Character.isIdeographic(character)
                || switch (Character.getType(character)) {
                    case Character.NON_SPACING_MARK,
                            Character.COMBINING_SPACING_MARK,
                            Character.PRIVATE_USE,
                            Character.SURROGATE -> true;
                    case Character.UNASSIGNED -> character >> 16 != 1; // new emoji are in plane 1
                    default -> false;
                };
    }

    /** Controls, format characters and variation selectors. */
    private static boolean isInvisible(int character) {
        int type = Character.getType(character);
        return type == Character.FORMAT
                || type == Character.CONTROL && character != '\n' && character != '\t'
                || character >= 0xFE00 && character <= 0xFE0F
                || character >= 0xE0100 && character <= 0xE01EF;
    }

    private List<BitSet> readCoverage() {
        try {
            List<BitSet> coverage = new ArrayList<>();
            for (TrueTypeFont font : open()) {
                try (font) {
                    CmapLookup glyphs = font.getUnicodeCmapLookup();
                    BitSet characters = new BitSet();
                    IntStream.rangeClosed(0, Character.MAX_CODE_POINT)
                            .filter(character -> glyphs.getGlyphId(character) > 0)
                            .forEach(characters::set);
                    coverage.add(characters);
                }
            }
            return coverage;
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Parses the fonts. They are not thread-safe, and the caller closes them. */
    public List<TrueTypeFont> open() throws IOException {
        List<TrueTypeFont> fonts = new ArrayList<>();
        for (String file : BUNDLED_FILES) {
            try (InputStream bundled = FontSet.class.getResourceAsStream(file)) {
                fonts.add(new TTFParser().parse(new RandomAccessReadBuffer(bundled)));
            }
        }
        for (Path file : fallbacks) {
            try {
                fonts.add(parse(file));
            } catch (IOException e) {
                throw new IOException(file + " is not a readable font with TrueType outlines: " + e.getMessage(), e);
            }
        }
        // ligatures would make the text unsearchable, and their tables are slow to apply
        fonts.forEach(font -> font.setEnableGsub(false));
        return fonts;
    }

    /** Loads one font for Java's own text layout, which on Linux needs the fontconfig library. */
    Font openForShaping(int index) throws IOException, FontFormatException {
        if (index >= BUNDLED_FILES.size()) {
            return Font.createFonts(fallbacks.get(index - BUNDLED_FILES.size()).toFile())[0];
        }
        try (InputStream bundled = FontSet.class.getResourceAsStream(BUNDLED_FILES.get(index))) {
            return Font.createFont(Font.TRUETYPE_FONT, bundled);
        }
    }

    private static TrueTypeFont parse(Path file) throws IOException {
        List<TrueTypeFont> found = new ArrayList<>();
        if (file.toString().toLowerCase(Locale.ROOT).endsWith(".ttc")) {
            new TrueTypeCollection(file.toFile()).processAllFonts(found::add); // closing a font closes the file
        } else {
            found.add(new TTFParser().parse(new RandomAccessReadBufferedFile(file)));
        }
        if (!found.getFirst().getTableMap().containsKey("glyf")) {
            found.getFirst().close();
            throw new IOException("it has PostScript outlines");
        }
        return found.getFirst();
    }
}
