package org.chancery.console.documentation;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.chancery.printing.FontSet;

/** The open fonts of one manual, with Liberation Sans first. */
final class PdfFontSet implements Closeable {

    private final List<TrueTypeFont> fonts;

    PdfFontSet(FontSet configured) throws IOException {
        fonts = configured.open();
        Collections.swap(fonts, 0, 1);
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
        for (TrueTypeFont font : fonts) {
            font.close();
        }
    }
}
