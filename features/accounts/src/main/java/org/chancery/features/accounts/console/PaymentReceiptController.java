package org.chancery.features.accounts.console;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.print.DocumentPrinter;
import org.chancery.console.print.DocumentWording;
import org.chancery.console.print.FileFormat;
import org.chancery.console.print.Printout;
import org.chancery.console.print.PrintoutFactory;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.printing.DocumentContent;
import org.chancery.features.accounts.PaymentService;
import org.chancery.ledger.Sha256;
import org.chancery.printing.PageTemplate;
import org.chancery.printing.PrintValue;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Serves the receipt for a paid request to its payer. */
@RestController
@PermitAll
record PaymentReceiptController(BookContext context, PrintoutFactory printouts, DocumentPrinter printer) {

    static final String PATH = "exports/payment-receipts/";
    private static final String TYPE = "payment-receipt";

    @Operation(summary = "Returns the receipt for the caller's payment as a sealed PDF")
    @GetMapping({"/api/payment-receipts/{number}/{id}", "/" + PATH + "{number}/{id}"})
    ResponseEntity<?> downloadPaymentReceipt(
            HttpServletRequest request, @PathVariable String number, @PathVariable String id) {
        Actor user = CurrentUser.actor();
        return printer.respond(
                request,
                user,
                FileFormat.PDF,
                () -> context.payments().listReceipts(user, number).stream()
                        .filter(receipt -> receipt.payment().id().equals(id))
                        .findFirst()
                        .map(receipt -> toPrintout(user, receipt))
                        .orElseThrow(() -> new EngineException.NotFound("document", "")));
    }

    private Printout toPrintout(Actor user, PaymentService.PaymentReceipt receipt) {
        PaymentService.Payment payment = receipt.payment();
        CaseService cases = context.engine().cases();
        String definition = cases.view(user, payment.caseNumber()).definitionId();
        Instant paidAt = cases.auditTrail(user, payment.caseNumber()).stream()
                .filter(step -> step.transition().equals("payment-received")
                        && payment.id().equals(step.details().get("payment")))
                .map(CaseService.Step::at)
                .findFirst()
                .orElseThrow(() -> new EngineException.NotCurrent(null));
        DocumentContent content = new DocumentContent(
                payment.caseNumber(),
                TYPE + "-" + payment.id() + "-"
                        + Sha256.hex(receipt.payer().getBytes(StandardCharsets.UTF_8))
                                .substring(0, 16),
                TYPE,
                definition,
                receipt.department(),
                context.time().toLocalDate(paidAt),
                List.of(),
                Set.of(receipt.payer()),
                Optional.empty());
        DocumentWording words = printouts.wording(definition);
        PrintValue amount = PrintValue.of(payment.amount().toPlainString());
        return printouts
                .create(content, words, type -> Optional.of(readTemplate()), printouts::name)
                .with(Map.of(
                        "paymentReference", PrintValue.of(payment.id()),
                        "caseNumber", PrintValue.of(payment.caseNumber()),
                        "serviceName", words.text("title", PrintValue.of("")),
                        "purpose", words.text("element." + payment.element(), PrintValue.of(payment.purpose())),
                        "payerName", printouts.name(receipt.payer()),
                        "amount", amount,
                        "currency", PrintValue.of(payment.currency()),
                        "amountInCapitals", PrintValue.of(payment.currency().equals("CNY") ? amount.capitals() : "")));
    }

    private static String readTemplate() {
        try {
            return new ClassPathResource(TYPE + PageTemplate.SUFFIX, PaymentReceiptController.class)
                    .getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
