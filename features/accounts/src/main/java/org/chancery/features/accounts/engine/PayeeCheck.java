package org.chancery.features.accounts.engine;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.conformance.RecordedStep;
import org.chancery.features.accounts.PaymentService;
import org.chancery.features.accounts.bank.BankCharacterSet;
import org.chancery.features.accounts.bank.BankParty;
import org.chancery.features.registers.engine.RegisterReader;

/**
 * Compares the payee to which an order commits with the register that its task names. Both are personal data, which the
 * ledger's checker cannot read.
 */
final class PayeeCheck {

    /** A witness reads old records again after an upgrade, when their payees may have been erased. */
    private static final Duration ERASURE_ACCEPTED_AFTER = Duration.ofDays(30);

    private PayeeCheck() {}

    static Optional<String> findDeviation(RecordedStep step) {
        MoneyTask task = (MoneyTask) step.task();
        boolean refund = task.operation() == MoneyOperation.REFUND;
        if (refund && step.event().text("payee").isEmpty()) {
            return Optional.empty(); // no bank pays it
        }
        if (!refund && task.find(MoneyTask.PAYEE_REGISTER).isEmpty()) {
            return Optional.of("a typed payee must be held for the custodian")
                    .filter(_ -> !step.event().members().has("held"));
        }
        String stored = step.rows().apply("CH_PAYMENT").stream()
                .filter(row -> row.text("ID_").equals(step.event().text("payment"))
                        && row.text("KIND_").equals(PaymentService.Kind.REFUND.name()) == refund)
                .findFirst()
                .orElseThrow()
                .text("PARTY_");
        boolean isRight = StoredParty.decrypt(step.keys(), stored)
                .map(payee -> payee.commitment().equals(step.event().text("payee"))
                        && (refund || isRegistered(step, task, payee.party())))
                .orElseGet(() -> step.event().at().plus(ERASURE_ACCEPTED_AFTER).isBefore(EngineTransaction.now())
                        && StoredParty.subjectsOf(stored).stream().anyMatch(step.keys()::isErased));
        return isRight ? Optional.empty() : Optional.of("the order's payee is not the one in the register");
    }

    /** The book's character set may have changed since the order. */
    private static boolean isRegistered(RecordedStep step, MoneyTask task, BankParty payee) {
        RegisterReader registers = new RegisterReader(step.connection());
        return step.values().apply(task.find(MoneyTask.PAYEE_KEY).orElseThrow()).stream()
                .flatMap(key -> registers
                        .findPayeesAround(
                                task.find(MoneyTask.PAYEE_REGISTER).orElseThrow(),
                                CaseValues.toText(key).strip(),
                                step.event().at(),
                                step.maxSkew())
                        .stream())
                .map(found -> BankParty.parse(found.name(), found.account(), found.bank()))
                .flatMap(party -> Stream.of(BankCharacterSet.values()).flatMap(set -> set.convert(party).stream()))
                .anyMatch(payee::equals);
    }
}
