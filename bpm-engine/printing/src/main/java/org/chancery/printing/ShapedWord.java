package org.chancery.printing;

import java.awt.Font;
import java.awt.Shape;
import java.awt.font.FontRenderContext;
import java.awt.font.GlyphVector;
import java.text.Bidi;
import java.util.regex.Pattern;

/**
 * A word of a script whose letters change with their neighbours, such as Uyghur, Tibetan or Mongolian. The PDF library
 * cannot shape these, so the JDK's HarfBuzz lays the word out.
 *
 * @param font its index in the {@link FontSet}
 * @param outline at the font size {@link #SIZE}, with the origin on the baseline and y pointing down
 * @param width in the same units
 */
record ShapedWord(String text, int font, boolean rightToLeft, Shape outline, double width) {

    static final float SIZE = 1000;

    /** Letters of the scripts that need no shaping, and private and unknown ones. */
    private static final String SIMPLE =
            "\\p{IsHan}\\p{IsLatin}\\p{IsGreek}\\p{IsCyrillic}\\p{IsHiragana}\\p{IsKatakana}"
                    + "\\p{IsHangul}\\p{IsBopomofo}\\p{IsYi}\\p{IsCommon}\\p{IsInherited}\\p{IsUnknown}";

    /** A word may contain marks, joiners, a tatweel and Mongolian separators. Tibetan breaks after each tsheg. */
    static final Pattern PATTERN =
            Pattern.compile("[^" + SIMPLE + "](?:(?<!\u0F0B)[[^" + SIMPLE + "]\\p{M}\u200C\u200D\u0640\u202F]){0,60}");

    static ShapedWord of(String text, int index, Font font) {
        boolean rightToLeft = !new Bidi(text, Bidi.DIRECTION_DEFAULT_LEFT_TO_RIGHT).baseIsLeftToRight();
        GlyphVector glyphs = font.deriveFont(SIZE)
                .layoutGlyphVector(
                        new FontRenderContext(null, true, true),
                        text.toCharArray(),
                        0,
                        text.length(),
                        rightToLeft ? Font.LAYOUT_RIGHT_TO_LEFT : Font.LAYOUT_LEFT_TO_RIGHT);
        return new ShapedWord(
                text,
                index,
                rightToLeft,
                glyphs.getOutline(),
                Math.max(1, glyphs.getLogicalBounds().getWidth()));
    }

    /** Returns the characters from left to right, which is how PDF readers expect to find them. */
    String visualOrder() {
        return rightToLeft ? new StringBuilder(text).reverse().toString() : text;
    }
}
