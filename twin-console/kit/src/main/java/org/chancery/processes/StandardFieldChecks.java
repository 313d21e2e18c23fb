package org.chancery.processes;

import java.text.Normalizer;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.chancery.engine.api.bundle.FieldValidator;
import org.chancery.engine.api.value.TypedText;
import org.chancery.rules.IdentityDocumentNumber;
import org.chancery.rules.LegalClock;
import org.chancery.rules.UnifiedSocialCreditCode;

/** The checks that any form field may name. The engine's bundles explain their error codes. */
public final class StandardFieldChecks {

    private static final Pattern INVISIBLE = Pattern.compile("[\\p{C}\\p{Z}&&[^ ]]");

    private StandardFieldChecks() {}

    /**
     * @param now the engine's clock, used to reject future birth dates
     * @param clock provides the time zone for today's date
     */
    public static Map<String, FieldValidator> all(InstantSource now, LegalClock clock) {
        return Map.of(
                "citizen-id",
                new CitizenIdCheck(now, clock),
                "credit-code",
                new CreditCodeCheck(),
                "company-name",
                StandardFieldChecks::validateName);
    }

    /** Refuses characters by which a name would differ from another that looks the same, except for case and punctuation. */
    private static Optional<String> validateName(String name) {
        String plain = name.replaceAll("[（）]", "");
        if (!Normalizer.isNormalized(plain, Normalizer.Form.NFKC)
                || INVISIBLE.matcher(plain).find()) {
            return Optional.of("check.company-name.characters");
        }
        return plain.codePoints().anyMatch(Character::isLetterOrDigit)
                ? Optional.empty()
                : Optional.of("check.company-name.empty");
    }

    private record CreditCodeCheck() implements FieldValidator {

        @Override
        public String normalize(String entered) {
            return TypedText.toCode(entered);
        }

        @Override
        public Optional<String> validate(String value) {
            return code("credit-code", UnifiedSocialCreditCode.validate(value));
        }
    }

    /** Accepts the number of any identity document, and stores its canonical form. */
    private record CitizenIdCheck(InstantSource now, LegalClock clock) implements FieldValidator {

        @Override
        public String normalize(String entered) {
            return IdentityDocumentNumber.normalize(TypedText.fold(entered));
        }

        @Override
        public FieldValidator withClock(InstantSource other) {
            return new CitizenIdCheck(other, clock);
        }

        @Override
        public Optional<String> validate(String value) {
            return code("citizen-id", IdentityDocumentNumber.validate(value, clock.toLocalDate(now.instant())));
        }
    }

    private static Optional<String> code(String check, Optional<? extends Enum<?>> fault) {
        return fault.map(Enum::name)
                .map(name ->
                        "check." + check + "." + name.toLowerCase(Locale.ROOT).replace('_', '-'));
    }
}
