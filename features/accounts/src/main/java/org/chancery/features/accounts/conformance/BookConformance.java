package org.chancery.features.accounts.conformance;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.spi.conformance.ConformanceExtension;
import org.chancery.engine.spi.conformance.ModuleChecker;

/** Connects books to the conformance checker. */
public final class BookConformance implements ConformanceExtension {

    /** The event of each template that succeeds. */
    static final Map<String, String> EVENTS = Map.of(
            "transferMoney", "transfer-posted",
            "reserveMoney", "transfer-reserved",
            "settleReservation", "transfer-settled",
            "voidReservation", "transfer-voided",
            "reverseTransfer", "transfer-reversed",
            "freezeAccount", "account-frozen",
            "unfreezeAccount", "account-unfrozen",
            "collectPayment", "payment-requested",
            "sendPayment", "payment-ordered",
            "refundPayment", "payment-ordered");

    static final Set<String> CASE_EVENTS = Stream.concat(
                    EVENTS.values().stream(),
                    Stream.of("transfer-refused", "payment-received", "reservation-lapsed", "balance-swept"))
            .collect(Collectors.toUnmodifiableSet());

    @Override
    public Set<String> nonFlowTransitions() {
        return CASE_EVENTS;
    }

    @Override
    public Set<String> eventsWithoutCase() {
        return Set.of(
                "book-declared",
                "transfers-imported",
                "transfer-published",
                "statement-imported",
                "payment-confirmed",
                "mismatch-closed",
                "entries-regrouped",
                "payment-stopped",
                "period-closed",
                "book-change-proposed",
                "book-change-approved",
                "book-change-rejected");
    }

    @Override
    public Set<String> paymentTemplates() {
        return Set.of("collectPayment");
    }

    @Override
    public Set<String> lastingTemplates() {
        return EVENTS.keySet().stream()
                .filter(name -> !name.equals("reserveMoney") && !name.equals("voidReservation"))
                .collect(Collectors.toSet());
    }

    @Override
    public Set<String> irreversibleEvents() {
        return Set.of("payment-ordered");
    }

    @Override
    public Optional<ModuleChecker> newChecker(ModuleChecker.Store store) {
        return Optional.of(new BookChecker(store));
    }

    @Override
    public Set<String> publicEvents() {
        return Set.of("book-declared");
    }
}
