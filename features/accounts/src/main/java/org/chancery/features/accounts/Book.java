package org.chancery.features.accounts;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.features.accounts.bank.BankCharacterSet;
import org.chancery.features.accounts.bank.BankParty;

/**
 * The rules of a set of accounts whose balances add up to zero, as declared in {@code NAME.book}. An account is named
 * {@code TYPE} or {@code TYPE:KEY}, and exists from its first transfer. See {@code docs/reference/accounts.md}.
 *
 * @param currency an ISO 4217 code; {@code XXX} counts things
 * @param custodian the department that imports transfers and reconciles payments
 * @param published whether anyone may read its accounts and transfers
 * @param readers further groups whose clerks may read it
 * @param types the declared account types by name, in file order
 * @param imports the routes on which transfers may be imported, each as {@code FROM_TYPE > TO_TYPE}
 * @param writers the processes of other packs that may use it
 * @param overrideFreezes the processes that may debit a frozen account
 * @param bankAccount the office's account at the bank; a book without one has no payments
 * @param characterSet what its bank accepts in orders
 * @param maxDifference the largest difference, in minor units, that two clerks may accept when they match a payment
 */
public record Book(
        String name,
        String currency,
        String custodian,
        boolean published,
        Set<String> readers,
        Map<String, AccountType> types,
        Set<String> imports,
        Set<String> writers,
        Set<String> overrideFreezes,
        Optional<BankParty> bankAccount,
        BankCharacterSet characterSet,
        long maxDifference) {

    public static final String SUFFIX = ".book";

    /** The largest amount of one transfer, in minor units. */
    public static final long MAX_AMOUNT = 99_999_999_999_999L;

    /** The source of all money at the bank, so its balance is the negative of the latest statement's. */
    public static final String BANK = "bank";

    /** What the bank account held before the first statement. */
    public static final String OPENING = "opening";

    /** Money that is not reconciled yet. */
    public static final String SUSPENSE = "suspense";

    /** Payments that are ordered but not on a statement yet. */
    public static final String TRANSIT = "transit";

    /** Pays the bank's charges. The underscore keeps its name apart from all that a book can declare. */
    public static final String CHARGES = "bank_charges";

    /** Receives what was paid too much, and makes up what was paid too little, if two clerks accept that. */
    public static final String DIFFERENCES = "small_differences";

    /** The accounts that every book has, and that no model may name. */
    public static final Set<String> BUILT_IN = Set.of(BANK, OPENING, SUSPENSE, TRANSIT, CHARGES, DIFFERENCES);

    /** What happens to a debit that exceeds the available balance. */
    public enum Overdraft {
        REFUSE,
        FLAG,
        /** There is no limit, so the account needs no running balance and no lock, and cannot be frozen. */
        ALLOW
    }

    /**
     * @param perCase whether each case has its own account, whose key is the case number
     * @param maxDebit the largest single debit, in minor units
     * @param register the register whose entry with the account's key describes it on screens
     * @param holderAccess whether the holder of that entry sees the balance
     */
    public record AccountType(
            Overdraft overdraft, boolean perCase, long maxDebit, Optional<String> register, boolean holderAccess) {}

    public static String typeOf(String account) {
        return account.split(":", 2)[0];
    }

    /** Returns whether the account keeps a running balance. */
    public boolean hasLimit(String account) {
        AccountType type = types.get(typeOf(account));
        return type != null && type.overdraft() != Overdraft.ALLOW;
    }

    /** Returns whether a credit to the account raises what can be paid out of it at the bank. */
    public boolean isWithdrawable(String account) {
        return bankAccount.isPresent() && hasLimit(account);
    }

    public boolean isPerCase(String account) {
        AccountType type = types.get(typeOf(account));
        return type != null && type.perCase();
    }

    /** Returns the number of decimal places of an amount. */
    public int scale() {
        return Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits());
    }

    public BigDecimal toDecimal(long minorUnits) {
        return BigDecimal.valueOf(minorUnits, scale());
    }

    /** Returns empty if the amount has too many decimal places, or its magnitude exceeds {@link #MAX_AMOUNT}. */
    public Optional<Long> toMinorUnits(BigDecimal amount) {
        return amount.abs().compareTo(toDecimal(MAX_AMOUNT)) <= 0
                        && amount.stripTrailingZeros().scale() <= scale()
                ? Optional.of(amount.movePointRight(scale()).longValueExact())
                : Optional.empty();
    }
}
