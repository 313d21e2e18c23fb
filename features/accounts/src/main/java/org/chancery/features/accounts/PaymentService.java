package org.chancery.features.accounts;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.AllowsAgents;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.features.accounts.bank.Bank;
import org.chancery.features.accounts.bank.BankParty;

/** Exchanges payment orders and statements with the bank, and reconciles them. See {@code docs/reference/payments.md}. */
public interface PaymentService {

    /**
     * Returns a case's payment requests and orders, oldest first, for any user who may see the case. A party does not get
     * the open requests that another party has to pay.
     */
    @Permission(Permission.Check.OBJECT)
    @AllowsAgents
    List<Payment> list(Actor actor, String caseNumber);

    /** Returns the receipts for those of a case's paid requests that the user owed. */
    @Permission(Permission.Check.OBJECT)
    @AllowsAgents
    List<PaymentReceipt> listReceipts(Actor actor, String caseNumber);

    /** Returns up to 250 of a book's orders that no statement has confirmed, oldest first, for staff who may read it. */
    @Permission(Permission.Check.OBJECT)
    List<Payment> unconfirmed(Actor actor, String book);

    /** Returns up to 250 of a book's mismatches, oldest first, for staff who may read it. */
    @Permission(Permission.Check.OBJECT)
    List<Mismatch> mismatches(Actor actor, String book);

    /**
     * Proposes to settle requests with credits, or orders with debits. That joins several entries, or splits one. For
     * the custodian's clerks; a second one {@linkplain BookApprovalService#approve approves} it.
     *
     * @return the proposal's id
     */
    @Permission(Permission.Check.OBJECT)
    @Command("payments.propose-match")
    String proposeMatch(Actor actor, String book, Matching matching);

    /**
     * Proposes to take a mismatch off the list. Its money stays in suspense until it is returned at the bank. For the
     * custodian's clerks; a second one approves it.
     *
     * @param reason is public for ever, so it must not identify a person
     * @return the proposal's id
     */
    @Permission(Permission.Check.OBJECT)
    @Command("payments.propose-closure")
    String proposeClosure(Actor actor, String book, String mismatch, String reason);

    /** Returns what went wrong with the bank on this node recently, newest first, for staff who may read the book. */
    @Permission(Permission.Check.OBJECT)
    List<BankProblem> bankProblems(Actor actor, String book);

    /**
     * Sends the orders that are final, imports new statements and matches their entries. Does nothing unless this node
     * is the leader. Safe to repeat after any failure.
     */
    @Permission(Permission.Check.NODE)
    void exchange(Bank bank);

    /**
     * @param mismatches their ids; like {@code references}, 1 to {@link BookService#MAX_BATCH}
     * @param references the ids of the requests or orders
     * @param payer needed for a refund if the credits quote no request; its number must be the one on the statement
     * @param acceptDifference whether a difference up to the book's {@code maxDifference} is written off; otherwise too
     *     little is refused, and the rest of too much stays a mismatch
     */
    record Matching(
            List<String> mismatches, List<String> references, Optional<BankParty> payer, boolean acceptDifference) {}

    enum Kind {
        /** Money that the office asks for. */
        REQUEST,
        ORDER,
        REFUND
    }

    enum State {
        /** A request that is not paid yet. */
        REQUESTED,
        /** A request whose step has ended without it, or a held order that two clerks have stopped. */
        CANCELLED,
        /** An order that waits for {@linkplain BookApprovalService approval}. */
        HELD,
        /** An order that waits for the witnesses or for the bank. */
        ORDERED,
        SENT,
        PAID
    }

    /**
     * @param id for a request, the ISO 11649 reference that the payer must quote; for an order, its end-to-end id
     * @param element the step that made it
     * @param office the office's bank account
     */
    record Payment(
            String id,
            String book,
            Kind kind,
            State state,
            String caseNumber,
            String element,
            BigDecimal amount,
            String currency,
            String purpose,
            BankParty office,
            Instant at) {}

    /**
     * @param payer the person id of the one who owed it
     * @param department the book's custodian
     */
    record PaymentReceipt(Payment payment, String payer, String department) {}

    enum Problem {
        /** A credit that quotes no reference of this book. */
        UNKNOWN_CREDIT,
        /** A debit that was not ordered. */
        UNKNOWN_DEBIT,
        WRONG_AMOUNT,
        /** The request or order was already paid. */
        DUPLICATE,
        /** The case no longer waits for it or is suspended, or the order was not approved. */
        NOT_EXPECTED,
        /** The bank has returned an order. */
        RETURNED,
        /** The payment is right, but the case's next step failed. */
        CASE_FAILED,
        /** A case has ended with money in its own account. */
        LEFT_IN_CASE
    }

    /**
     * Money in suspense that a clerk must explain.
     *
     * @param amount negative for a debit
     * @param bankReference the bank's id of the entry; may be empty
     * @param payment the id of the request or order that it quotes; may be empty
     */
    record Mismatch(
            String id,
            Problem problem,
            BigDecimal amount,
            String bankReference,
            String payment,
            Optional<String> caseNumber,
            Instant at) {}

    /**
     * @param subject a statement's file name or an order's id; empty for the connection
     * @param code the message key
     */
    record BankProblem(Instant at, String subject, String code, Map<String, Object> details) {}
}
