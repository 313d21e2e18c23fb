package org.chancery.features.city.console.importer;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Image;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.streams.DownloadHandler;
import com.vaadin.flow.server.streams.DownloadResponse;
import jakarta.annotation.security.RolesAllowed;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.BackgroundTask;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.FileUploadField;
import org.chancery.console.shell.FileUploadHandler;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.importer.CityFile;
import org.chancery.features.city.importer.CityImportException;
import org.chancery.features.city.importer.CityImporter;
import org.chancery.features.city.importer.ImportReport;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DigitalTwin;
import org.chancery.features.city.twin.ImportBatchResult.Change;
import org.locationtech.jts.geom.Envelope;
import org.springframework.beans.factory.ObjectProvider;

/** Uploads a file, shows what it would change, and imports it. Between the steps it keeps only the file and its problems. */
@Route(CityImportView.ROUTE)
@RolesAllowed("ADMINISTRATOR")
public class CityImportView extends AbstractConsoleView {

    public static final String ROUTE = "city-import";

    private static final int MAX_MEGABYTES = 8;
    private static final int MAX_BYTES = MAX_MEGABYTES * 1_000_000;
    private static final int MAX_LISTED_PROBLEMS = 100;

    /** These come from registers, or are defined on their own. */
    private static final Set<String> NOT_IMPORTED =
            Set.of(CityVocabulary.COMPANY, CityVocabulary.LICENCE, CityVocabulary.CORRIDOR, CityVocabulary.GATEWAY);

    /** A node reads one file at a time, which bounds the memory for imports. */
    private static final Semaphore READER = new Semaphore(1);

    private final transient ObjectProvider<DigitalTwin> twins;
    private final transient ErrorMessages errors;
    private final transient MessageBundles texts;
    private final transient Actor actor = CurrentUser.actor();
    private final UI ui = UI.getCurrent();
    private final Div form = new Div();
    private final Paragraph progress = new Paragraph();
    private final Div result = new Div();

    public CityImportView(ObjectProvider<DigitalTwin> twins, ErrorMessages errors, MessageBundles texts) {
        super("city.import.title");
        this.twins = twins;
        this.errors = errors;
        this.texts = texts;
        addClassName("devices");
        add(new H1(t("city.import.title")));
        if (twins.getIfAvailable() == null) {
            add(MessageBanner.note(t("devices.no-city"), t("devices.no-city.text")));
            return;
        }
        CityDomains domains = twins.getObject().domains();
        List<String> types = domains.all().types().keySet().stream()
                .filter(name -> !NOT_IMPORTED.contains(name) && !domains.isFrom(name, CityDomain.Source.REPORTS))
                .toList();
        LabelledField crs = LabelledField.textInput("import-crs", t("city.import.crs"), t("city.import.crs.hint"));
        LabelledField type = LabelledField.select(
                "import-type", t("city.import.type"), t("city.import.type.own"), types, this::typeName);
        FileUploadField upload = new FileUploadField();
        upload.addControls(
                "import-file",
                t("city.import.file"),
                t("city.import.file.hint", MAX_MEGABYTES),
                ".osm,.pbf,.xml,.geojson,.json,.csv,.gz",
                t("city.import.check"));
        // The file has a request of its own. A round trip ensures that the last input has arrived too.
        Consumer<FileUploadHandler.Upload> receiver = file -> BackgroundTask.access(
                ui, () -> getElement().executeJs("").then(synced -> check(file, crs.value(), type.value())));
        upload.setHandler(new FileUploadHandler(MAX_BYTES, receiver), t("city.import.file.failed"));
        form.add(crs, type, upload);
        progress.getElement().setAttribute("role", "status");
        result.setId("import-result");
        result.getElement().setAttribute("tabindex", "-1");
        add(Widgets.lead(t("city.import.lead")), form, progress, result);
    }

    private String typeName(String type) {
        return twins.getObject()
                .domains()
                .findText("city.type." + type, ui.getLocale())
                .orElse(type);
    }

    private void check(FileUploadHandler.Upload upload, String crs, String type) {
        CityFile file = new CityFile(
                upload.name(), () -> new ByteArrayInputStream(upload.content()), crs, type, CityFile.Limits.UPLOAD);
        runInBackground("city.import.unchanged", () -> {
            if (upload.content().length > MAX_BYTES) {
                throw new CityImportException("too-large", MAX_MEGABYTES);
            }
            CityImporter importer = preview(file);
            ImportReport report = importer.report();
            Optional<String> sketch = Optional.of(report.extent())
                    .filter(extent -> !extent.isNull())
                    .map(extent -> MapSketch.toDataUrl(importer.locations(), extent));
            return () -> showPreview(file, report, sketch);
        });
    }

    private void apply(CityFile file) {
        runInBackground("city.import.interrupted", () -> {
            ImportReport report = preview(file).apply(progressOf("city.import.writing"));
            return () -> {
                result.add(MessageBanner.done(
                        t("city.import.done", report.changes()), "", new Anchor("city", t("city.import.map"))));
                showProblems(report.problems());
            };
        });
    }

    private CityImporter preview(CityFile file) {
        return CityImporter.preview(
                file, CityImporter.Endpoint.of(twins.getObject().ngsi(), actor), progressOf("city.import.checking"));
    }

    private CityImporter.ProgressListener progressOf(String key) {
        return (done, total) -> BackgroundTask.access(ui, () -> progress.setText(t(key, done, total)));
    }

    /**
     * @param failureKey the message that says what was saved if the work fails
     * @param work returns the action that shows its result
     */
    private void runInBackground(String failureKey, Supplier<Runnable> work) {
        form.setEnabled(false);
        result.removeAll();
        progress.setText(t("city.import.reading"));
        new BackgroundTask<>(
                        "city import",
                        () -> runExclusively(failureKey, work),
                        Runnable::run,
                        error -> result.add(errors.banner(error, getLocale())))
                .start(ui, show -> {
                    form.setEnabled(true);
                    progress.setText("");
                    show.run();
                    result.getElement().callJsFunction("focus");
                });
    }

    private Runnable runExclusively(String failureKey, Supplier<Runnable> work) {
        if (!READER.tryAcquire()) {
            return () -> result.add(MessageBanner.problem(t("city.import.problem.busy"), t("city.import.unchanged")));
        }
        try {
            return work.get();
        } catch (CityImportException e) {
            return () -> result.add(MessageBanner.problem(t(failureKey), t(e.messageKey(), e.detail())));
        } finally {
            READER.release();
        }
    }

    private void showPreview(CityFile file, ImportReport report, Optional<String> sketch) {
        result.add(new H2(t("city.import.preview")), new Paragraph(new Code(file.name())));
        Envelope extent = report.extent();
        sketch.ifPresent(url -> result.add(
                Widgets.styled(new Image(url, t("city.import.sketch")), "import-sketch"),
                Widgets.hint(t(
                        "city.import.extent",
                        extent.getMinX(),
                        extent.getMaxX(),
                        extent.getMinY(),
                        extent.getMaxY()))));
        DataTable counts = DataTable.translated(
                "city.import.counts",
                "city.import.column.type",
                "city.import.column.created",
                "city.import.column.updated",
                "city.import.column.unchanged");
        for (String type : report.counts().keySet()) {
            Function<Change, Span> count = change -> new Span(t("devices.number", report.count(type, change)));
            counts.addRow(
                    new Span(typeName(type)),
                    count.apply(Change.CREATED),
                    count.apply(Change.UPDATED),
                    count.apply(Change.UNCHANGED));
        }
        counts.setVisible(!report.counts().isEmpty());
        result.add(counts);
        showProblems(report.problems());
        String action = t(report.hasErrors() ? "city.import.apply.valid" : "city.import.apply");
        result.add(
                report.changes() == 0
                        ? new Paragraph(t("city.import.nothing"))
                        : new Paragraph(new ActionButton("import-apply", action, () -> apply(file)).primary()));
    }

    private void showProblems(List<ImportReport.RowProblem> problems) {
        if (problems.isEmpty()) {
            return;
        }
        DataTable table =
                DataTable.translated("city.import.problems.list", SkippedObjectsCsv.COLUMNS.toArray(String[]::new));
        problems.stream()
                .limit(MAX_LISTED_PROBLEMS)
                .forEach(problem -> table.addRow(
                        new Code(problem.row()),
                        new Span(problem.source().id()),
                        new Span(problem.source().name()),
                        new Span(t(problem.cause().messageKey(), problem.cause().detail()))));
        result.add(new H2(t("city.import.problems", problems.size())), new Paragraph(downloadLink(problems)), table);
        if (problems.size() > MAX_LISTED_PROBLEMS) {
            result.add(Widgets.hint(t("city.import.problems.first", MAX_LISTED_PROBLEMS)));
        }
    }

    private Anchor downloadLink(List<ImportReport.RowProblem> problems) {
        Locale locale = getLocale();
        DownloadHandler file = DownloadHandler.fromInputStream(_ -> {
            byte[] csv = SkippedObjectsCsv.toBytes(problems, texts, locale);
            return new DownloadResponse(new ByteArrayInputStream(csv), "skipped.csv", "text/csv", csv.length);
        });
        Anchor link = new Anchor(file, t("city.import.problems.download"));
        link.setId("import-skipped");
        return link;
    }
}
