package org.chancery.printing;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes amounts and dates in Chinese characters. */
public final class ChineseNumerals {

    private static final String CAPITALS = "零壹贰叁肆伍陆柒捌玖";
    private static final String DIGITS = "〇一二三四五六七八九";
    private static final String[] UNITS = {"亿", "万", "仟", "佰", "拾"};
    private static final long[] UNIT_VALUES = {100_000_000, 10_000, 1000, 100, 10};
    private static final int MAX_WHOLE_DIGITS = 16;

    private ChineseNumerals() {}

    /**
     * Writes yuan as 《正确填写票据和结算凭证的基本规定》 requires: 1409.50 is 壹仟肆佰零玖元伍角.
     *
     * @return empty if the amount has a fraction of a fen, or more than 16 digits before the point
     */
    public static Optional<String> formatAmount(BigDecimal amount) {
        if (amount.stripTrailingZeros().scale() > 2 || amount.precision() - amount.scale() > MAX_WHOLE_DIGITS) {
            return Optional.empty();
        }
        long total = amount.abs().movePointRight(2).longValueExact();
        long yuan = total / 100;
        int jiao = (int) (total / 10 % 10);
        int fen = (int) (total % 10);
        return Optional.of((amount.signum() < 0 ? "负" : "")
                + (yuan > 0 || total == 0 ? formatWhole(yuan) + "元" : "")
                + (jiao > 0 ? CAPITALS.charAt(jiao) + "角" : fen > 0 && yuan > 0 ? "零" : "")
                + (fen > 0 ? CAPITALS.charAt(fen) + "分" : jiao == 0 ? "整" : ""));
    }

    private static String formatWhole(long number) {
        for (int i = 0; i < UNITS.length; i++) {
            if (number >= UNIT_VALUES[i]) {
                long rest = number % UNIT_VALUES[i];
                return formatWhole(number / UNIT_VALUES[i])
                        + UNITS[i]
                        + (rest == 0 ? "" : (rest < UNIT_VALUES[i] / 10 ? "零" : "") + formatWhole(rest));
            }
        }
        return String.valueOf(CAPITALS.charAt((int) number));
    }

    /** Writes a date as on a certificate: 二〇二六年十一月二十三日. */
    static String formatDate(LocalDate date) {
        String year = Integer.toString(Math.abs(date.getYear()))
                .chars()
                .mapToObj(digit -> String.valueOf(DIGITS.charAt(digit - '0')))
                .collect(Collectors.joining());
        return year + "年" + formatSmall(date.getMonthValue()) + "月" + formatSmall(date.getDayOfMonth()) + "日";
    }

    private static String formatSmall(int number) {
        return (number >= 20 ? String.valueOf(DIGITS.charAt(number / 10)) : "")
                + (number >= 10 ? "十" : "")
                + (number % 10 > 0 ? String.valueOf(DIGITS.charAt(number % 10)) : "");
    }
}
