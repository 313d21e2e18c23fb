package org.chancery.features.registers.console;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import jakarta.annotation.security.RolesAllowed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.value.SpreadsheetText;
import org.chancery.features.registers.CsvLoader;
import org.chancery.features.registers.RegisterLoadService.Load;
import org.chancery.features.registers.RegisterLoadService.Report;
import org.chancery.features.registers.RegisterLoadService.StagedRow;
import org.chancery.features.registers.RegisterService.Register;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Loads CSV files into a register. The general limit for a signed-in user's request body applies. */
@RestController
@RolesAllowed({"CLERK", "SUPERVISOR"})
@RequestMapping("/api/registers/{register}/loads")
class RegisterLoadController {

    private final RegisterContext context;

    RegisterLoadController(RegisterContext context) {
        this.context = context;
    }

    @Operation(summary = "Lists a register's 50 latest loads, newest first")
    @GetMapping
    List<Load> listLoads(@PathVariable String register) {
        return context.loads().list(CurrentUser.actor(), register);
    }

    @Operation(
            summary = "Reports what a CSV file would do, and changes nothing",
            requestBody = @RequestBody(content = @Content(mediaType = "text/csv", schema = @Schema(type = "string"))))
    @PostMapping("/check")
    Outcome checkLoad(
            @PathVariable String register,
            @RequestParam(defaultValue = "false") boolean update,
            InputStream body,
            Locale locale)
            throws IOException {
        Register kept = requireCustodian(register);
        Report report = loader(register, update).check(read(body));
        return toOutcome(kept, new CsvLoader.Outcome(report, Optional.empty()), locale);
    }

    @Operation(
            summary = "Proposes a CSV file for a colleague's approval",
            description =
                    "If the file has problems, nothing is saved, and the same report has status 422. Send a large file in parts:"
                            + " all but the last with more=true, and all but the first with its load.",
            requestBody = @RequestBody(content = @Content(mediaType = "text/csv", schema = @Schema(type = "string"))))
    @PostMapping
    ResponseEntity<Outcome> proposeLoad(
            @PathVariable String register,
            @RequestParam(defaultValue = "") String fileName,
            @RequestParam(defaultValue = "false") boolean update,
            @RequestParam(defaultValue = "") String load,
            @RequestParam(defaultValue = "false") boolean more,
            InputStream body,
            Locale locale)
            throws IOException {
        Register kept = requireCustodian(register);
        CsvLoader.Outcome outcome = loader(register, update)
                .addPart(Optional.of(load).filter(id -> !id.isEmpty()), fileName, read(body), !more);
        return ResponseEntity.status(outcome.load().isPresent() ? HttpStatus.OK : HttpStatus.UNPROCESSABLE_CONTENT)
                .body(toOutcome(kept, outcome, locale));
    }

    @Operation(summary = "Returns a load with its progress")
    @GetMapping("/{load}")
    Load getLoad(@PathVariable String register, @PathVariable String load) {
        return Optional.of(context.loads().get(CurrentUser.actor(), load))
                .filter(found -> found.register().equals(register))
                .orElseThrow(() -> new EngineException.NotFound("load", load));
    }

    @Operation(summary = "Returns a batch of a load's rows for review; batches are counted from 0")
    @GetMapping("/{load}/rows")
    List<StagedRow> listRows(
            @PathVariable String register, @PathVariable String load, @RequestParam(defaultValue = "0") int batch) {
        return context.loads()
                .staged(CurrentUser.actor(), getLoad(register, load).id(), batch);
    }

    @Operation(summary = "Approves a colleague's load, which is then written in the background")
    @PostMapping("/{load}/approve")
    Load approveLoad(@PathVariable String register, @PathVariable String load) {
        context.loads().approve(CurrentUser.actor(), getLoad(register, load).id());
        return getLoad(register, load);
    }

    @Operation(summary = "Discards the rows of a load that are not written yet")
    @PostMapping("/{load}/cancel")
    Load cancelLoad(@PathVariable String register, @PathVariable String load) {
        context.loads().cancel(CurrentUser.actor(), getLoad(register, load).id());
        return getLoad(register, load);
    }

    /** Refuses other users before the file is parsed. */
    private Register requireCustodian(String register) {
        return Optional.of(context.registers().get(CurrentUser.actor(), register))
                .filter(Register::custodian)
                .orElseThrow(() -> new EngineException.NotFound("register", register));
    }

    private CsvLoader loader(String register, boolean update) {
        return new CsvLoader(context.engine(), CurrentUser.actor(), register, update, rows -> {});
    }

    private static SpreadsheetText.Source read(InputStream body) throws IOException {
        byte[] content = body.readAllBytes();
        return () -> new ByteArrayInputStream(content);
    }

    private Outcome toOutcome(Register register, CsvLoader.Outcome outcome, Locale locale) {
        RegisterFormatter formatter = context.formatter(register, locale);
        List<String> messages = outcome.report().problems().stream()
                .map(problem -> formatter.explain(problem, context.errors(), locale))
                .toList();
        return new Outcome(outcome.load(), outcome.report(), messages);
    }

    /** @param messages one for each of the report's problems, in the caller's language */
    record Outcome(Optional<String> load, Report report, List<String> messages) {}
}
