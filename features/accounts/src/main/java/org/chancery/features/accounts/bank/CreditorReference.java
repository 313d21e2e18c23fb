package org.chancery.features.accounts.bank;

import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.chancery.engine.api.value.TypedText;

/** The references by which payers name a request (ISO 11649): {@code RF}, two check digits and twelve random digits. */
public final class CreditorReference {

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Pattern REFERENCE = Pattern.compile("RF\\d{14}");

    /** {@code RF00} as digits, which ISO 7064 MOD 97-10 appends. */
    private static final long SUFFIX = 271_500;

    private CreditorReference() {}

    public static String random() {
        long number = RANDOM.nextLong(1_000_000_000_000L);
        return String.format(Locale.ROOT, "RF%02d%012d", 98 - (number * 1_000_000 + SUFFIX) % 97, number);
    }

    /** Returns what looks like a reference in a payer's text, whatever its case, width and spacing. */
    public static List<String> findAll(String text) {
        return REFERENCE
                .matcher(TypedText.toCode(text))
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
