package org.chancery.console.cases;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.print.DocumentPrinter;
import org.chancery.console.print.FileFormat;
import org.chancery.console.print.PrintoutFactory;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.printing.PrintService;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Serves the letters of a case to its applicant. */
@RestController
@PermitAll
record LetterController(Engine engine, PrintoutFactory printouts, DocumentPrinter printer) {

    static final String PATH = "exports/letters/";

    @Operation(summary = "Lists the letters of the caller's case")
    @GetMapping("/api/letters/{number}")
    List<PrintService.Letter> listLetters(@PathVariable String number) {
        return engine.service(PrintService.class).listLetters(CurrentUser.actor(), number);
    }

    @Operation(summary = "Returns a letter of the caller's case as a sealed PDF")
    @GetMapping({"/api/letters/{number}/{letter}", "/" + PATH + "{number}/{letter}"})
    ResponseEntity<?> downloadLetter(
            HttpServletRequest request, @PathVariable String number, @PathVariable int letter) {
        Actor user = CurrentUser.actor();
        return printer.respond(
                request,
                user,
                FileFormat.PDF,
                () -> printouts.create(engine.service(PrintService.class).readLetter(user, number, letter)));
    }
}
