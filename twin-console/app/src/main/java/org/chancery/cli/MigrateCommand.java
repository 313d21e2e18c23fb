package org.chancery.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.camunda7.ConversionReportLine;
import org.chancery.camunda7.ProjectConverter;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.workbench.OfflineWorkbench;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.ExitCodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code chancery migrate camunda7}: writes a converted copy of a project, and a report. */
@Command(
        name = "camunda7",
        description = "Write a converted copy of a Camunda 7 or Operaton project, and a report.",
        exitCodeList = {
            "0:The converted files pass the model check.",
            "1:The files were written, but have errors to fix by hand.",
            "2:The project could not be converted."
        })
final class MigrateCommand implements Callable<Integer> {

    /** The parent of the commands for each source engine. */
    @Command(name = "migrate", description = "Convert a project from another engine.")
    static final class Parent {}

    @Parameters(paramLabel = "DIR", description = "The project. It is not changed.")
    private Path directory;

    @Option(names = "--out", paramLabel = "DIR", description = "A new directory for the copy. Default: DIR-chancery.")
    private Path out;

    @Option(
            names = "--organisation",
            paramLabel = "CODE",
            description = "The organisation whose clerks and workers do the tasks. Default: office.")
    private String organisation = "office";

    @Option(
            names = "--public",
            paramLabel = "FIELD",
            split = ",",
            description = "Form fields without personal data. They are stored in clear, and workers may read them.")
    private Set<String> publicFields = new HashSet<>();

    private final CliTerminal terminal;

    MigrateCommand(CliTerminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        Path target = out == null ? Path.of(directory.toAbsolutePath().normalize() + "-chancery") : out;
        if (Files.exists(target)) {
            throw terminal.failure("migrate.exists", target);
        }
        if (!organisation.matches("[a-z][a-z0-9-]{0,39}")) {
            throw terminal.failure("migrate.organisation", organisation);
        }
        ProjectConverter converter = new ProjectConverter(directory, publicFields);
        if (!converter.hasModels()) {
            throw terminal.failure("migrate.no-models", directory);
        }
        try (OfflineWorkbench checker = new OfflineWorkbench(Clock.systemUTC())) {
            ProjectConverter.Conversion conversion = converter.convert(organisation, checker::check);
            Files.createDirectories(target);
            for (Map.Entry<String, String> file : conversion.files().texts().entrySet()) {
                Files.writeString(target.resolve(file.getKey()), file.getValue());
            }
            Path report = Files.writeString(target.resolve("REPORT.md"), report(conversion));
            terminal.print(
                    "migrate.done",
                    conversion.files().texts().size(),
                    conversion.check().errors().size(),
                    report);
            return conversion.check().errors().isEmpty() ? ExitCodes.OK : ExitCodes.NEGATIVE;
        }
    }

    private String report(ProjectConverter.Conversion conversion) {
        StringBuilder report = new StringBuilder("# " + terminal.message("migrate.title") + "\n");
        report.append(section("errors", conversion.check().errors().stream().map(this::describe)));
        for (String name : List.of("manual", "dropped", "changed")) {
            report.append(section(
                    name,
                    conversion.notes().stream()
                            .filter(note -> note.code().startsWith(name))
                            .map(this::describe)));
        }
        return report
                + section("warnings", conversion.check().warnings().stream().map(this::describe));
    }

    private String section(String name, Stream<String> lines) {
        String body = lines.collect(Collectors.joining());
        return body.isEmpty() ? "" : "\n## " + terminal.message("migrate." + name) + "\n\n" + body;
    }

    private String describe(ConversionReportLine note) {
        Object[] arguments = note.arguments().stream().map(String::strip).toArray();
        return line(note.file(), note.element(), terminal.message("migrate." + note.code(), arguments));
    }

    private String describe(Finding finding) {
        return line(finding.resource(), finding.element(), terminal.engineMessage(finding.code(), finding.details()));
    }

    private static String line(String file, String element, String text) {
        return "- `" + (file + " " + element).strip() + "`: " + text.replaceAll("\\s+", " ") + "\n";
    }
}
