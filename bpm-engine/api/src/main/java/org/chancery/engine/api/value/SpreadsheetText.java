package org.chancery.engine.api.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads text as Excel and WPS save it. Thread-safe. */
public final class SpreadsheetText {

    /** Opens the same content each time. */
    @FunctionalInterface
    public interface Source {
        InputStream open() throws IOException;
    }

    private static final Charset GB18030 = Charset.forName("GB18030");
    private static final Charset GB2312 = Charset.forName("GB2312");
    private static final char BYTE_ORDER_MARK = '\uFEFF';
    private static final int BUFFER_CHARS = 8192;

    /** Chinese text has more. Big5, Shift JIS and Windows-1252 have less when they are read as GB18030. */
    private static final double MIN_SHARE_OF_GB2312 = 0.75;

    /** A long number that was rounded, a column that was too narrow, or a formula's error. */
    private static final Pattern DAMAGED =
            Pattern.compile("-?\\d([.,]\\d+)?[Ee]\\+\\d\\d|#{5,}|#(N/A|REF!|VALUE!|NAME\\?|DIV/0!|NUM!|NULL!)");

    private static final Pattern YEAR_MONTH_DAY = Pattern.compile("(\\d{4})[-/.年](\\d\\d?)[-/.月](\\d\\d?)日?");

    private SpreadsheetText() {}

    /**
     * Opens a file in UTF-8 or GB18030, which includes GBK, after any byte order mark. Reads it up to twice beforehand.
     * The reader throws {@link CharacterCodingException} if the file is in neither encoding.
     */
    public static BufferedReader open(Source file) throws IOException {
        BufferedReader text = decode(file, mayBeGb18030(file) && isMostlyGb2312(file) ? GB18030 : UTF_8);
        try {
            text.mark(1);
            if (text.read() != BYTE_ORDER_MARK) {
                text.reset();
            }
            return text;
        } catch (IOException unreadable) {
            text.close();
            throw unreadable;
        }
    }

    /** Returns whether a spreadsheet has replaced the cell's value, as in {@code 1.10101E+17} or {@code #REF!}. */
    public static boolean isDamaged(String cell) {
        return DAMAGED.matcher(cell).matches();
    }

    /** Converts a date that starts with its year, such as {@code 2027/3/1}, to ISO 8601. Leaves any other text. */
    public static String toIsoDate(String cell) {
        Matcher date = YEAR_MONTH_DAY.matcher(cell);
        return date.matches()
                ? String.format(
                        Locale.ROOT,
                        "%s-%02d-%02d",
                        date.group(1),
                        Integer.parseInt(date.group(2)),
                        Integer.parseInt(date.group(3)))
                : cell;
    }

    private static BufferedReader decode(Source file, Charset charset) throws IOException {
        return new BufferedReader(new InputStreamReader(file.open(), charset.newDecoder()));
    }

    /**
     * A few names in GBK can also be valid UTF-8, which statistical detectors then choose: 谢英 reads as лӢ. Such a file
     * has only characters whose two bytes are in GB2312, and one of them belongs to no common alphabet.
     */
    private static boolean mayBeGb18030(Source file) throws IOException {
        boolean onlyGb2312Bytes = true;
        boolean hasRareCharacter = false;
        char previous = '\n';
        char[] buffer = new char[BUFFER_CHARS];
        try (BufferedReader text = decode(file, UTF_8)) {
            for (int count = text.read(buffer); count >= 0; count = text.read(buffer)) {
                for (int i = 0; i < count; previous = buffer[i++]) {
                    char next = buffer[i];
                    if (next >= 0x80) {
                        onlyGb2312Bytes &= next < 0x800 && (next & 0x3F) > 0x20;
                        hasRareCharacter |= !isInCommonAlphabet(next) && !isAsciiLetter(previous);
                    }
                }
            }
        } catch (CharacterCodingException notUtf8) {
            return true;
        }
        return onlyGb2312Bytes && hasRareCharacter;
    }

    /** Latin up to Extended-A, and the basic Greek, Cyrillic, Hebrew and Arabic letters. */
    private static boolean isInCommonAlphabet(char character) {
        return character <= 0x17F
                || character >= 0x386 && character <= 0x3CE
                || character >= 0x400 && character <= 0x45F
                || character >= 0x5D0 && character <= 0x6D5;
    }

    private static boolean isAsciiLetter(char character) {
        return character < 0x80 && Character.isLetter(character);
    }

    /** Almost any bytes are valid GB18030, so being valid is not enough. */
    private static boolean isMostlyGb2312(Source file) throws IOException {
        CharsetEncoder common = GB2312.newEncoder();
        long all = 0;
        long inGb2312 = 0;
        char previous = '\n';
        char[] buffer = new char[BUFFER_CHARS];
        try (BufferedReader text = decode(file, GB18030)) {
            for (int count = text.read(buffer); count >= 0; count = text.read(buffer)) {
                for (int i = 0; i < count; previous = buffer[i++]) {
                    char next = buffer[i];
                    if (next >= 0x80 && next != BYTE_ORDER_MARK && !Character.isLowSurrogate(next)) {
                        boolean insideLatinWord = previous >= 'a' && previous <= 'z'; // as öß in Größe
                        all++;
                        inGb2312 += common.canEncode(next) && !insideLatinWord ? 1 : 0;
                    }
                }
            }
        } catch (CharacterCodingException notGb18030) {
            return false;
        }
        return inGb2312 >= all * MIN_SHARE_OF_GB2312;
    }
}
