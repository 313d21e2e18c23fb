package org.chancery.processes.est;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import org.chancery.engine.Registers;

/** The register of company names. Names that look the same to a reader count as equal. */
final class CompanyNames {

    private static final String REGISTER = "est-company-name";

    private CompanyNames() {}

    static boolean isFree(Registers registers, String name) {
        return registers.find(REGISTER, key(name)).isEmpty();
    }

    /** @return {@code false} if the name is already taken */
    static boolean take(Registers registers, String name, String creditCode) {
        return registers.enter(REGISTER, key(name), creditCode);
    }

    /**
     * Returns a message code if the name cannot be registered. Normalisation can expand one character to fifteen
     * (U+FDFA), so a name may fit the form but not the register. The applicant should see that error, not the
     * registrar.
     */
    static Optional<String> fault(String name) {
        int length = key(name).length();
        return length == 0
                ? Optional.of("check.company-name.empty")
                : length > Registers.MAX_KEY ? Optional.of("check.company-name.too-long") : Optional.empty();
    }

    /** Full-width and half-width forms, letter case, spaces and brackets do not distinguish names. */
    static String key(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFKC)
                .toUpperCase(Locale.ROOT)
                .replaceAll("[\\s\\p{Cf}()\\[\\]《》〈〉·・]", "");
    }
}
