package org.chancery.features.accounts.bank;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.Objects;
import org.chancery.engine.api.value.TypedText;
import org.chancery.ledger.Sha256;

/**
 * The holder of a bank account, within the limits of ISO 20022.
 *
 * @param name up to 140 characters; rare Chinese ones may be in the private use area
 * @param number an IBAN or a national account number of up to 34 letters, digits and hyphens
 * @param bank a BIC, or a clearing number that may follow its system's code, as in {@code CNAPS:102100099996}; empty if
 *     unknown
 */
public record BankParty(String name, String number, String bank) {

    static final String BIC = "[A-Z0-9]{4}[A-Z]{2}[A-Z0-9]{2}([A-Z0-9]{3})?";

    static final String BANK = BIC + "|[0-9]{3,35}|[A-Z]{5}:[A-Z0-9]{3,35}";

    public BankParty {
        bank = Objects.requireNonNullElse(bank, ""); // missing in what release 1.0.0 has stored
    }

    public BankParty(String name, String number) {
        this(name, number, "");
    }

    /** Converts what a person has typed to the electronic format. */
    public static BankParty parse(String name, String number, String bank) {
        String compact = TypedText.toCode(number);
        return new BankParty(
                name.strip(),
                Iban.isMeant(compact) ? compact : TypedText.fold(number).replace(" ", ""),
                TypedText.toCode(bank));
    }

    /** Returns whether the number is meant as an IBAN, but has the wrong length or check digits. */
    public boolean hasWrongIban() {
        return Iban.isMeant(number) && !Iban.isValid(number);
    }

    /** Returns whether the bank is named, or follows from an IBAN. */
    public boolean identifiesBank() {
        return !bank.isEmpty() || Iban.isValid(number);
    }

    @JsonIgnore
    public boolean isValid() {
        return !name.isBlank()
                && name.length() <= 140
                && name.matches("[\\P{C}\\p{Co}]+")
                && number.matches("[A-Za-z0-9-]{1,34}")
                && (bank.isEmpty() || bank.matches(BANK));
    }

    /**
     * Returns what a record says about the party: the base64url SHA-256 of salt, number, name and any bank, as lines.
     */
    public String commitment(String salt) {
        return Sha256.base64Url(salt + "\n" + number + "\n" + name + (bank.isEmpty() ? "" : "\n" + bank));
    }

    @Override
    public String toString() {
        return "(a bank customer)";
    }
}
