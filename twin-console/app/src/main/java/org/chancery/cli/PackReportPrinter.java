package org.chancery.cli;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.api.workbench.ScenarioService.Part;
import org.chancery.terminal.CliTerminal;

/** Prints findings and scenario results as {@code PATH:LINE: error: ELEMENT: TEXT}, which editors and pipelines parse. */
record PackReportPrinter(PackDirectory pack, CliTerminal terminal) {

    /** @return whether there are no errors */
    boolean printFindings(ModelCheckService.Result result) {
        result.errors().forEach(finding -> print("service.error", finding));
        result.warnings().forEach(finding -> print("service.warning", finding));
        terminal.print(
                "service.checked",
                pack.root(),
                result.errors().size(),
                result.warnings().size());
        return result.errors().isEmpty();
    }

    private void print(String severity, Finding finding) {
        int line = finding.details().get("line") instanceof Integer known && known > 0
                ? known
                : pack.findLine(finding.resource(), finding.element());
        terminal.print(
                severity,
                pack.locate(finding.resource(), line),
                describe(finding.element(), finding.code(), finding.details()));
    }

    void printScenario(ScenarioService.Result result) {
        if (result.passed()) {
            terminal.print("service.passed", pack.locate(result.file(), 0));
        }
        result.failure()
                .ifPresent(failure -> failure.reasons()
                        .forEach(reason -> terminal.print(
                                "service.error",
                                pack.locate(result.file(), failure.line()),
                                describe(
                                        reason.subject().isEmpty()
                                                ? failure.text().strip()
                                                : reason.subject(),
                                        reason.code(),
                                        reason.details()))));
    }

    /** @return whether there are scenarios and all passed */
    boolean printSummary(ScenarioService.Report report) {
        if (report.results().isEmpty()) {
            terminal.print("service.error", pack.root(), terminal.message("service.no-scenarios"));
            return false;
        }
        long failed =
                report.results().stream().filter(result -> !result.passed()).count();
        Set<Part> missed = new HashSet<>(report.reachable().parts());
        missed.removeAll(report.reached().parts());
        for (String file : pack.files().texts().keySet()) {
            List<String> ids =
                    new ScenarioService.Coverage(missed).forFile(file).ids();
            if (failed == 0 && !ids.isEmpty()) {
                terminal.print(
                        "service.warning",
                        pack.locate(file, 0),
                        terminal.message("service.not-reached", String.join(", ", ids)));
            }
        }
        terminal.print("service.tested", report.results().size() - failed, failed);
        return failed == 0;
    }

    private String describe(String subject, String code, Map<String, Object> details) {
        return ((subject.isEmpty() ? "" : subject + ": ") + terminal.engineMessage(code, details))
                .replaceAll("[\\s\\p{Cc}]+", " ");
    }
}
