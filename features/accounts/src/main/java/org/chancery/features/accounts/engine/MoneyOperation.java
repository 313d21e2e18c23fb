package org.chancery.features.accounts.engine;

import java.util.Set;

/** The task templates of books. */
enum MoneyOperation {
    TRANSFER("transferMoney"),
    RESERVE("reserveMoney"),
    SETTLE("settleReservation"),
    VOID("voidReservation"),
    REVERSE("reverseTransfer"),
    FREEZE("freezeAccount"),
    UNFREEZE("unfreezeAccount"),
    BALANCE("readBalance"),
    COLLECT("collectPayment"),
    PAYER("readPayer"),
    PAY("sendPayment"),
    REFUND("refundPayment");

    private final String template;

    MoneyOperation(String template) {
        this.template = template;
    }

    String template() {
        return template;
    }

    /** Returns the operations of the earlier steps that this one may name. */
    Set<MoneyOperation> follows() {
        return switch (this) {
            case SETTLE, VOID -> Set.of(RESERVE);
            case REVERSE -> Set.of(TRANSFER, RESERVE);
            case PAYER, REFUND -> Set.of(COLLECT);
            default -> Set.of();
        };
    }
}
