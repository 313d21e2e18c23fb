package org.chancery.features.city.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.chancery.console.shell.MessageBundles;
import org.chancery.features.city.console.importer.SkippedObjectsCsv;
import org.chancery.features.city.importer.CityFile;
import org.chancery.features.city.importer.CityImportException;
import org.chancery.features.city.importer.CityImporter;
import org.chancery.features.city.importer.ImportReport;
import org.chancery.features.city.twin.ImportBatchResult.Change;
import org.chancery.features.city.twin.NgsiService;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.CommandFailedException;
import org.chancery.terminal.ExitCodes;
import org.chancery.terminal.NodeApiClient;
import org.locationtech.jts.geom.Envelope;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code chancery city import}. Reads the file in this process, so its size does not burden the node. */
@Command(name = "import", description = "Import a map or a list of devices into a running node, as an administrator.")
final class CityImportCommand implements Callable<Integer> {

    private static final int MAX_LISTED_PER_KIND = 5;

    @Parameters(
            paramLabel = "FILE",
            description = "OpenStreetMap (.osm, .pbf), GeoJSON, a SUMO network (.net.xml) or CSV.")
    private Path path;

    @Option(
            names = "--crs",
            paramLabel = "NAME",
            description =
                    "`WGS84`, `CGCS2000`, `GCJ-02`, an EPSG code or PROJ parameters. Default: the file's own, or WGS 84.")
    private String crs = "";

    @Option(names = "--type", paramLabel = "TYPE", description = "The type of rows without one, such as `Building`.")
    private String type = "";

    @Option(names = "--preview", description = "Only show what would change.")
    private boolean preview;

    @Option(names = "--skip-invalid", description = "Import the valid rows even if others have errors.")
    private boolean skipInvalid;

    @Option(names = "--skipped", paramLabel = "CSV", description = "List every skipped object in this file.")
    private Optional<Path> skipped = Optional.empty();

    @Mixin
    private final NodeApiClient client;

    private final CliTerminal terminal;
    private final MessageBundles texts = new MessageBundles(List.of("org.chancery.features.city.messages"));

    CityImportCommand(CliTerminal terminal) {
        this.terminal = terminal;
        this.client = new NodeApiClient(terminal);
    }

    @Override
    public Integer call() throws IOException {
        CityFile file = CityFile.of(path.toRealPath(LinkOption.NOFOLLOW_LINKS), crs, type);
        if (skipped.filter(Files::exists).isPresent() && Files.isSameFile(skipped.get(), path)) {
            throw new CommandFailedException(text("city.import.cli.same-file"));
        }
        CityImporter importer = check(file);
        ImportReport report = importer.report();
        printSummary(report);
        printProblems(file, report.problems());
        writeSkipped(report);
        boolean acceptable = !report.counts().isEmpty() && (skipInvalid || !report.hasErrors());
        if (preview || !acceptable) {
            print(acceptable ? "city.import.previewed" : "city.import.cli.invalid");
            return acceptable ? ExitCodes.OK : ExitCodes.NEGATIVE;
        }
        ImportReport result;
        try {
            result = importer.apply(progress("city.import.writing"));
        } catch (CommandFailedException e) {
            throw new CommandFailedException(text("city.import.interrupted") + "\n  " + e.getMessage());
        }
        List<ImportReport.RowProblem> late = new ArrayList<>(result.problems()); // the city changed after the check
        late.removeAll(Set.copyOf(report.problems()));
        printProblems(file, late);
        writeSkipped(result);
        print("city.import.done", result.changes());
        return late.isEmpty() ? ExitCodes.OK : ExitCodes.NEGATIVE;
    }

    private CityImporter check(CityFile file) {
        try {
            return CityImporter.preview(file, this::post, progress("city.import.checking"));
        } catch (CityImportException e) {
            throw new CommandFailedException(text(e.messageKey(), e.detail()) + " " + text("city.import.unchanged"));
        }
    }

    private JsonNode post(String target, byte[] json) {
        try {
            return client.post(NgsiService.ROOT + target, json);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException(e.toString());
        }
    }

    /** Prints a line for each tenth of a large file. */
    private CityImporter.ProgressListener progress(String key) {
        AtomicInteger printed = new AtomicInteger();
        return (done, total) -> {
            int tenths = 10 * done / total;
            if (total > NgsiService.MAX_BATCH_SIZE && printed.getAndSet(tenths) != tenths) {
                terminal.err().println(text(key, done, total));
            }
        };
    }

    private void printSummary(ImportReport report) {
        for (String entityType : report.counts().keySet()) {
            print(
                    "city.import.cli.counts",
                    entityType,
                    report.count(entityType, Change.CREATED),
                    report.count(entityType, Change.UPDATED),
                    report.count(entityType, Change.UNCHANGED));
        }
        Envelope extent = report.extent();
        if (!extent.isNull()) {
            print("city.import.extent", extent.getMinX(), extent.getMaxX(), extent.getMinY(), extent.getMaxY());
        }
    }

    private void printProblems(CityFile file, List<ImportReport.RowProblem> problems) {
        Map<String, Integer> counts = new HashMap<>();
        for (ImportReport.RowProblem problem : problems) {
            if (counts.merge(problem.cause().messageKey(), 1, Integer::sum) <= MAX_LISTED_PER_KIND) {
                terminal.out().println(describe(file, problem));
            }
        }
        if (!problems.isEmpty()) {
            print("city.import.problems", problems.size());
        }
        if (counts.values().stream().anyMatch(count -> count > MAX_LISTED_PER_KIND)) {
            skipped.ifPresentOrElse(
                    list -> print("city.import.cli.more-in-file", MAX_LISTED_PER_KIND, list.toString()),
                    () -> print("city.import.cli.more", MAX_LISTED_PER_KIND));
        }
    }

    private String describe(CityFile file, ImportReport.RowProblem problem) {
        String place = file.isGeoJson()
                ? text("city.import.cli.feature", file.name(), problem.row())
                : file.name() + ":" + problem.row();
        String object = (problem.source().id() + " " + problem.source().name()).strip();
        return place + ": " + text(problem.cause().messageKey(), problem.cause().detail())
                + (object.isEmpty() ? "" : " [" + object + "]");
    }

    private void writeSkipped(ImportReport report) throws IOException {
        if (skipped.isPresent()) {
            Files.write(skipped.get(), SkippedObjectsCsv.toBytes(report.problems(), texts, terminal.locale()));
        }
    }

    private void print(String key, Object... values) {
        terminal.out().println(text(key, values));
    }

    private String text(String key, Object... values) {
        return texts.getTranslation(key, terminal.locale(), values);
    }
}
