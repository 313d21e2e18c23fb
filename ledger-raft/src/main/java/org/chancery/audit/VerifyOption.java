package org.chancery.audit;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The options of {@code chancery verify} and the standalone verifier. Each takes one value. */
public enum VerifyOption {
    KEY("VKEY"),
    KEY_FILE("FILE"),
    POLICY("FILE"),
    KEYS("FILE"),
    OFFICERS("FILE"),
    MEMBERS("FILE"),
    REQUIRE("ALGORITHM"),
    ZONE("ZONE"),
    MODEL("FILE"),
    FINDINGS("FILE"),
    ENTRY("N");

    private final String label;

    VerifyOption(String label) {
        this.label = label;
    }

    static Optional<VerifyOption> find(String flag) {
        return Stream.of(values()).filter(option -> option.flag().equals(flag)).findFirst();
    }

    /** Returns the name on the command line, such as {@code --key-file}. */
    public String flag() {
        return "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the placeholder for the value in help texts. */
    public String label() {
        return label;
    }

    public boolean isRepeatable() {
        return this == REQUIRE;
    }

    public String describe(Locale locale) {
        return new VerifierMessages(locale).format("option." + name());
    }
}
