package org.chancery.engine.spi.privacy;

import java.text.Normalizer;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.cases.CaseCertificationService;

/** The checks of a reason that need no case. A reason is stored permanently in the ledger as plaintext. */
public final class PublicReasonFormat {

    private static final Pattern ALLOWED_TEXT = Pattern.compile("(?U)[^\\p{Cntrl}{}\\u2028\\u2029]*");

    private static final Pattern LONG_NUMBER = Pattern.compile("\\p{Nd}([\\p{Z}\\p{P}\\p{S}]{0,2}\\p{Nd}){6,}");

    private static final Pattern CITATION =
            Pattern.compile("(?<!\\d)(19|20)\\d\\d(-\\d\\d-\\d\\d|[〕\\])/] ?\\d{1,4})(?![ -]?\\d)");

    private PublicReasonFormat() {}

    /** Rejects a reason that is too short or too long, or has a long number. Returns the text to record. */
    public static String validate(String entered) {
        return validate(entered, UnaryOperator.identity());
    }

    /** Validates a release reason, which may cite laws by year and number or by date. */
    public static String validateReleaseReason(String entered) {
        return validate(entered, reason -> CITATION.matcher(reason).replaceAll("law"));
    }

    /** @param removeAllowedNumbers removes the parts that may contain long numbers */
    private static String validate(String entered, UnaryOperator<String> removeAllowedNumbers) {
        String reason = entered.strip();
        int length = reason.codePointCount(0, reason.length());
        if (length < CaseCertificationService.MIN_REASON_LENGTH
                || length > CaseCertificationService.MAX_REASON_LENGTH
                || !ALLOWED_TEXT.matcher(reason).matches()) {
            throw invalidReason(
                    "deviation.reason-length",
                    Map.of(
                            "min",
                            CaseCertificationService.MIN_REASON_LENGTH,
                            "max",
                            CaseCertificationService.MAX_REASON_LENGTH));
        }
        if (LONG_NUMBER.matcher(removeAllowedNumbers.apply(toNfkc(reason))).find()) {
            throw invalidReason("deviation.reason-number", Map.of());
        }
        return reason;
    }

    /** Converts full-width digits and letters, as produced by input methods, to their plain forms. */
    public static String toNfkc(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC);
    }

    /** Returns the error for a reason that cannot be recorded. */
    public static InvalidInput invalidReason(String code, Map<String, Object> details) {
        return new InvalidInput("ground", code, details);
    }
}
