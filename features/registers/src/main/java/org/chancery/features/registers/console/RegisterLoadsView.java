package org.chancery.features.registers.console;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.VaadinRequest;
import com.vaadin.flow.server.streams.ElementRequestHandler;
import jakarta.annotation.security.RolesAllowed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.page.HtmlElements;
import org.chancery.console.page.HtmlTable;
import org.chancery.console.shell.BackgroundTask;
import org.chancery.console.shell.ConsoleNavigator;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.value.SpreadsheetText;
import org.chancery.features.registers.CsvLoader;
import org.chancery.features.registers.RegisterField;
import org.chancery.features.registers.RegisterLoadService.Load;
import org.springframework.http.HttpStatus;
import org.springframework.util.StringUtils;

/** Lets the custodian's clerks check and propose a CSV file, and lists the register's loads. */
@Route(AbstractRegisterView.ROUTE + "/loads")
@RolesAllowed({"CLERK", "SUPERVISOR"})
public class RegisterLoadsView extends AbstractRegisterView {

    private FeedbackArea feedback;
    private Div result;

    RegisterLoadsView(RegisterContext context) {
        super(context);
    }

    @Override
    void show(BeforeEnterEvent event) {
        List<Load> loads =
                context.loads().list(CurrentUser.actor(), register.declaration().name());
        feedback = new FeedbackArea();
        result = new Div();
        String columns = formatter.fields().stream().map(RegisterField::key).collect(Collectors.joining(","));
        addHeading(url(""), formatter.title(), t("registers.loads.title"));
        add(
                Widgets.lead(t("registers.loads.lead")),
                new Paragraph(
                        t("registers.loads.columns", register.declaration().key())),
                Widgets.styled(new Paragraph(new Code(columns)), "pager"),
                FileControls.csvUpload(this, uploadHandler(event.getUI(), result)),
                feedback,
                result,
                new H2(t("registers.loads.list")));
        if (loads.isEmpty()) {
            add(Widgets.emptyState(t("registers.loads.none")));
            return;
        }
        HtmlTable table = new HtmlTable(
                t("registers.loads.list"),
                List.of(
                        t("registers.load.file"),
                        t("registers.load.created"),
                        t("registers.load.rows"),
                        t("registers.load.state")));
        for (Load load : loads) {
            table.addRow(List.of(
                    HtmlElements.anchor(url("/loads/" + load.id()), RegisterLoadView.title(load)),
                    HtmlElements.text(context.time().dateTime(load.createdAt(), getLocale())),
                    HtmlElements.text(String.valueOf(load.expected().rows())),
                    HtmlElements.text(t("registers.state." + load.state()))));
        }
        add(table.toComponent());
    }

    /**
     * Handles the file on the upload's own thread, which does not lock the session. The file therefore counts towards
     * the limits for request bodies, and nothing remains of it afterwards.
     */
    private ElementRequestHandler uploadHandler(UI ui, Div area) {
        String name = register.declaration().name();
        Consumer<Runnable> update = change -> BackgroundTask.access(ui, () -> {
            if (area.isAttached()) {
                change.run();
            }
        });
        return (request, response, session, owner) -> {
            byte[] content = request.getInputStream().readNBytes(FileControls.MAX_UPLOAD_BYTES + 1);
            String fileName = Objects.requireNonNullElse(request.getHeader("X-Filename"), "");
            if (!request.getMethod().equals("POST")
                    || content.length > FileControls.MAX_UPLOAD_BYTES
                    || fileName.matches(".*%(?!\\p{XDigit}{2}).*")) {
                response.setStatus(HttpStatus.BAD_REQUEST.value());
                return;
            }
            update.accept(() -> showProgress(0));
            CsvLoader loader = new CsvLoader(
                    context.engine(),
                    CurrentUser.actor(),
                    name,
                    "true".equals(request.getHeader("X-Update")),
                    rows -> update.accept(() -> showProgress(rows)));
            update.accept(run(loader, request, StringUtils.uriDecode(fileName, StandardCharsets.UTF_8), content));
            response.setStatus(HttpStatus.NO_CONTENT.value());
        };
    }

    /** Returns the change to the page. */
    private Runnable run(CsvLoader loader, VaadinRequest request, String fileName, byte[] content) {
        SpreadsheetText.Source file = () -> new ByteArrayInputStream(content);
        try {
            CsvLoader.Outcome outcome = "propose".equals(request.getHeader("X-Action"))
                    ? loader.propose(fileName, file)
                    : new CsvLoader.Outcome(loader.check(file), Optional.empty());
            return () -> showOutcome(outcome);
        } catch (IOException | RuntimeException failure) {
            EngineException error = failure instanceof EngineException known
                    ? known
                    : new EngineException.Failed("load a file", failure);
            return () -> {
                result.removeAll();
                feedback.show(context.errors().banner(error, getLocale()));
            };
        }
    }

    private void showProgress(long rows) {
        feedback.removeAll();
        result.removeAll();
        result.add(Widgets.muted(t("registers.upload.progress", rows)));
    }

    private void showOutcome(CsvLoader.Outcome outcome) {
        if (outcome.load().isPresent()) {
            ConsoleNavigator.navigate(url("/loads/" + outcome.load().get()));
            return;
        }
        result.removeAll();
        result.add(new LoadReportPanel(outcome.report(), formatter, context.errors()));
        feedback.show(
                outcome.report().invalid() == 0
                        ? MessageBanner.done(t("registers.valid"), t("registers.valid.text"))
                        : MessageBanner.problem(t("registers.invalid"), t("registers.invalid.text")));
    }
}
