package org.chancery.processes.registration;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import org.chancery.engine.RegisterStore;

/** The register of company names. Names that look the same to a reader count as equal. */
final class CompanyNameRegister {

    private static final String REGISTER = "est-company-name";

    private CompanyNameRegister() {}

    static boolean isAvailable(RegisterStore registers, String name) {
        return registers.find(REGISTER, normalize(name)).isEmpty();
    }

    /** @return {@code false} if the name is already taken */
    static boolean register(RegisterStore registers, String name, String creditCode) {
        return registers.putIfAbsent(REGISTER, normalize(name), creditCode);
    }

    /**
     * Returns a message code if the name cannot be registered. Normalisation can expand one character to fifteen
     * (U+FDFA), so a name may fit the form but not the register. The applicant should see that error, not the
     * registrar.
     */
    static Optional<String> validate(String name) {
        int length = normalize(name).length();
        return length == 0
                ? Optional.of("check.company-name.empty")
                : length > RegisterStore.MAX_KEY_LENGTH ? Optional.of("check.company-name.too-long") : Optional.empty();
    }

    /** Full-width and half-width forms, letter case, spaces and brackets do not distinguish names. */
    static String normalize(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFKC)
                .toUpperCase(Locale.ROOT)
                .replaceAll("[\\s\\p{Cf}()\\[\\]《》〈〉·・]", "");
    }
}
