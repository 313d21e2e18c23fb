package org.chancery.printing;

import java.math.BigDecimal;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A value of a template. <code>{{name}}</code> prints it in Chinese, and <code>{{name.FORMAT}}</code> in one of the
 * {@link #FORMATS}. As a section, it repeats for each row, and is left out if the value is empty.
 *
 * @param capitals an amount or a date in Chinese capitals; for anything else, the Chinese text
 * @param amount a number with separators and two or more decimals; for anything else, the Chinese text
 */
public record PrintValue(
        String chinese,
        String english,
        String label,
        String labelEn,
        String amount,
        String capitals,
        List<Map<String, PrintValue>> rows) {

    /** {@code otherEn} is the English text, or nothing if it equals the Chinese one. */
    static final Set<String> FORMATS = Set.of("en", "otherEn", "label", "labelEn", "amount", "capitals");

    private static final DateTimeFormatter CHINESE_DATE = DateTimeFormatter.ofPattern("uuuu年M月d日", Locale.ROOT);
    private static final DateTimeFormatter ENGLISH_DATE = DateTimeFormatter.ofPattern("d MMMM uuuu", Locale.UK);

    /** Creates a text that is the same in both languages. If it is a decimal number, it has the formats of an amount. */
    public static PrintValue of(String text) {
        return of(text, text);
    }

    /** See {@link #of(String)}. */
    public static PrintValue of(String chinese, String english) {
        Optional<BigDecimal> number = Optional.of(chinese)
                .filter(text -> text.matches("-?(\\d{1,30}|\\d{1,3}(,\\d{3}){1,9})(\\.\\d{1,20})?"))
                .map(text -> new BigDecimal(text.replace(",", "")));
        String amount = number.map(PrintValue::formatAmount).orElse(chinese);
        return new PrintValue(
                chinese,
                english,
                "",
                "",
                amount,
                number.flatMap(ChineseNumerals::formatAmount).orElse(amount),
                List.of());
    }

    public static PrintValue of(LocalDate date) {
        String chinese = CHINESE_DATE.format(date);
        return new PrintValue(
                chinese, ENGLISH_DATE.format(date), "", "", chinese, ChineseNumerals.formatDate(date), List.of());
    }

    /** Creates a list that has no text of its own. */
    public static PrintValue ofRows(List<Map<String, PrintValue>> rows) {
        return of("").withRows(rows);
    }

    public PrintValue withLabel(String inChinese, String inEnglish) {
        return new PrintValue(chinese, english, inChinese, inEnglish, amount, capitals, rows);
    }

    public PrintValue withRows(List<Map<String, PrintValue>> changed) {
        return new PrintValue(chinese, english, label, labelEn, amount, capitals, List.copyOf(changed));
    }

    /** Never rounds. */
    private static String formatAmount(BigDecimal number) {
        return new DecimalFormat("#,##0.00" + "#".repeat(18), DecimalFormatSymbols.getInstance(Locale.ROOT))
                .format(number);
    }

    boolean isEmpty() {
        return chinese.isEmpty() && rows.isEmpty();
    }

    /** @param name one of {@link #FORMATS} */
    String format(String name) {
        return switch (name) {
            case "en" -> english;
            case "otherEn" -> english.equals(chinese) ? "" : english;
            case "label" -> label;
            case "labelEn" -> labelEn;
            case "amount" -> amount;
            case "capitals" -> capitals;
            default -> throw new IllegalArgumentException(name);
        };
    }

    /** Returns what <code>{{name}}</code> prints. */
    @Override
    public String toString() {
        return chinese;
    }
}
