package org.chancery.rules;

import java.util.Optional;

/**
 * The unified social credit code of a legal person (统一社会信用代码, GB 32100): 18 characters from an alphabet without I, O,
 * S, V and Z. Positions 1–2 identify the registrar and entity type, 3–8 the administrative division, 9–17 are the
 * organisation code (GB 11714) and 18 is the check character.
 *
 * <p>Some citizen numbers also pass this checksum, so the organisation code's checksum is always validated too.
 *
 * @param value the 18 characters, upper case
 */
public record UnifiedSocialCreditCode(String value) {

    /** GB 32100 table 2: a character's value is its index. */
    static final String ALPHABET = "0123456789ABCDEFGHJKLMNPQRTUWXY";

    static final int LENGTH = 18;

    private static final int MODULUS = 31;
    private static final int SERIAL_CHARACTERS = 7;

    /** The reason a string is not a valid credit code. The first that applies is reported. */
    public enum ValidationError {
        /** Not 18 characters. */
        LENGTH,
        /** A character outside the alphabet, or a division that is not six digits. */
        CHARACTER,
        /** The check character does not match (GB 32100). */
        CHECK_CHARACTER,
        /** The embedded organisation code fails its checksum (GB 11714). */
        ORGANISATION_CODE
    }

    /** @throws IllegalArgumentException if the value is not a valid credit code */
    public UnifiedSocialCreditCode {
        validate(value).ifPresent(error -> {
            throw new IllegalArgumentException("not a unified social credit code: " + error);
        });
    }

    /** Returns the first validation error, or empty if the code is valid. Lower case is rejected. */
    public static Optional<ValidationError> validate(String text) {
        if (text.length() != LENGTH) {
            return Optional.of(ValidationError.LENGTH);
        }
        if (text.chars().anyMatch(c -> ALPHABET.indexOf(c) < 0)
                || text.substring(2, 8).chars().anyMatch(c -> c > '9')) {
            return Optional.of(ValidationError.CHARACTER);
        }
        if (!hasValidCheckCharacter(text)) {
            return Optional.of(ValidationError.CHECK_CHARACTER);
        }
        return OrganisationCode.isValid(text.substring(8, 17))
                ? Optional.empty()
                : Optional.of(ValidationError.ORGANISATION_CODE);
    }

    public static boolean isValid(String text) {
        return validate(text).isEmpty();
    }

    /** Returns whether the check character matches. This alone does not make the code valid. */
    static boolean hasValidCheckCharacter(String text) {
        return text.charAt(LENGTH - 1) == checkCharacter(text);
    }

    /** GB 32100 §5: C18 = (31 − Σ value·3^(i−1) mod 31) mod 31. */
    static char checkCharacter(String body) {
        int sum = 0;
        int weight = 1;
        for (int i = 0; i < LENGTH - 1; i++) {
            sum += ALPHABET.indexOf(body.charAt(i)) * weight;
            weight = weight * 3 % MODULUS;
        }
        return ALPHABET.charAt((MODULUS - sum % MODULUS) % MODULUS);
    }

    /**
     * Creates the code for a newly registered entity.
     *
     * @param registrar positions 1–2: registering department and entity type, e.g. {@code 91} for an enterprise
     *     registered by market regulation
     * @param division six digits from GB/T 2260
     * @param block first character of the organisation code, which identifies the registrar's number block, e.g.
     *     {@code M}
     * @param serial zero-based number within the block; must never be reused
     * @throws IllegalArgumentException if a part is malformed or the block is exhausted
     */
    public static UnifiedSocialCreditCode issue(String registrar, String division, char block, long serial) {
        String head = registrar + division + block + encodeSerial(serial);
        if (head.length() != LENGTH - 2) {
            throw new IllegalArgumentException(
                    "registrar must have 2 characters and division 6: " + registrar + division);
        }
        String body = head + OrganisationCode.checkCharacter(head.substring(8));
        return new UnifiedSocialCreditCode(body + checkCharacter(body));
    }

    private static String encodeSerial(long serial) {
        char[] text = new char[SERIAL_CHARACTERS];
        long rest = serial;
        for (int i = SERIAL_CHARACTERS - 1; i >= 0; i--) {
            text[i] = ALPHABET.charAt((int) Math.floorMod(rest, (long) MODULUS));
            rest = Math.floorDiv(rest, (long) MODULUS);
        }
        if (rest != 0) {
            throw new IllegalArgumentException("serial outside the block: " + serial);
        }
        return new String(text);
    }

    @Override
    public String toString() {
        return value;
    }
}
