package org.chancery.console.documentation;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeCollection;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.apache.pdfbox.io.RandomAccessReadBufferedFile;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The fonts of one PDF: Liberation Sans, bundled with PDFBox, and a system font for Chinese. PDFBox embeds only
 * TrueType outlines, so Noto Sans CJK cannot be used.
 */
final class PdfFontSet implements Closeable {

    /** Common font locations on Debian, Red Hat, macOS and Windows. */
    static final List<Path> SYSTEM_FONTS = List.of(
                    "/usr/share/fonts/truetype/droid/DroidSansFallbackFull.ttf",
                    "/usr/share/fonts/truetype/wqy/wqy-microhei.ttc",
                    "/usr/share/fonts/truetype/wqy/wqy-zenhei.ttc",
                    "/usr/share/fonts/google-droid-sans-fonts/DroidSansFallbackFull.ttf",
                    "/usr/share/fonts/wqy-microhei/wqy-microhei.ttc",
                    "/System/Library/Fonts/Supplemental/Arial Unicode.ttf",
                    "/Windows/Fonts/msyh.ttc",
                    "/Windows/Fonts/simhei.ttf")
            .stream()
            .map(Path::of)
            .toList();

    private static final Logger LOG = LoggerFactory.getLogger(PdfFontSet.class);
    private static final String LATIN = "/org/apache/pdfbox/resources/ttf/LiberationSans-Regular.ttf";

    private final List<TrueTypeFont> fonts = new ArrayList<>();
    private final List<Closeable> files = new ArrayList<>();

    /** @param chinese candidate font files; the first usable one is chosen */
    PdfFontSet(List<Path> chinese) throws IOException {
        try (InputStream latin = PDDocument.class.getResourceAsStream(LATIN)) {
            fonts.add(new TTFParser().parse(new RandomAccessReadBuffer(latin)));
        }
        for (Path file : chinese) {
            if (!hasChinese() && Files.isReadable(file)) {
                open(file).ifPresent(fonts::add);
            }
        }
        // ligatures would make the text unsearchable, and their tables are slow to apply
        fonts.forEach(font -> font.setEnableGsub(false));
    }

    private Optional<TrueTypeFont> open(Path file) {
        List<TrueTypeFont> found = new ArrayList<>();
        try {
            if (file.toString().endsWith(".ttc")) {
                TrueTypeCollection collection = new TrueTypeCollection(file.toFile());
                files.add(collection);
                collection.processAllFonts(found::add);
            } else {
                RandomAccessReadBufferedFile one = new RandomAccessReadBufferedFile(file);
                files.add(one);
                found.add(new TTFParser().parse(one));
            }
            if (!found.isEmpty()
                    && found.getFirst().getTableMap().containsKey("glyf")
                    && hasGlyph(found.getFirst(), '办')) {
                return Optional.of(found.getFirst());
            }
            LOG.warn("{} has no Chinese characters with TrueType outlines", file);
        } catch (IOException e) {
            LOG.warn("{} is not a TrueType font: {}", file, e.getMessage());
        }
        return Optional.empty();
    }

    boolean hasChinese() {
        return fonts.size() > 1;
    }

    /** Embeds the fonts in a document and returns them in fallback order. */
    List<PDType0Font> embedIn(PDDocument document) throws IOException {
        List<PDType0Font> embedded = new ArrayList<>();
        for (TrueTypeFont font : fonts) {
            embedded.add(PDType0Font.load(document, font, true));
        }
        return embedded;
    }

    /** Returns the index of the first font that contains the character, or -1. */
    int indexOfFont(int character) throws IOException {
        for (int i = 0; i < fonts.size(); i++) {
            if (hasGlyph(fonts.get(i), character)) {
                return i;
            }
        }
        return -1;
    }

    private static boolean hasGlyph(TrueTypeFont font, int character) throws IOException {
        return font.getUnicodeCmapLookup().getGlyphId(character) > 0;
    }

    @Override
    public void close() throws IOException {
        for (Closeable file : files) {
            file.close();
        }
    }
}
