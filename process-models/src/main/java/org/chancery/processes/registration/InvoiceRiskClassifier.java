package org.chancery.processes.registration;

import java.math.BigDecimal;

/**
 * Maps values to the classes used by the invoice risk decision. Records publish the classes, but not the exact values,
 * which also appear in a public register. The thresholds are specific to this system.
 */
final class InvoiceRiskClassifier {

    private static final BigDecimal LARGE = new BigDecimal(5_000_000);
    private static final int FEW = 3;
    private static final int CROWDED = 3;
    private static final int MASS = 10;

    private InvoiceRiskClassifier() {}

    /** @param expected the expected number of staff */
    static String staff(int expected) {
        return expected < 1 ? "none" : expected < FEW ? "few" : "several";
    }

    /** @param registered the registered capital in yuan */
    static String capital(BigDecimal registered) {
        return registered.compareTo(LARGE) > 0 ? "large" : "usual";
    }

    /** @param others the number of companies already registered at the address */
    static String address(long others) {
        return others < 1 ? "own" : others < CROWDED ? "shared" : others < MASS ? "crowded" : "mass";
    }
}
