package org.chancery.features.reports.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HtmlComponent;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.UIDetachedException;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.chancery.console.shell.BackgroundTask;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.Widgets;

/**
 * Loads and shows statistics. A year of data takes seconds, so queries run in the background with a progress indicator,
 * and the user may leave. One query runs at a time; of those requested meanwhile, only the last is run.
 */
class AsyncReportPanel extends Div {

    private static final long PROGRESS_INTERVAL_NANOS = Duration.ofMillis(500).toNanos();

    /** Receives a query's progress. */
    interface ProgressListener {

        /** @return whether the result is still needed */
        boolean onProgress(long done, long total);
    }

    private final transient ErrorMessages errors;
    private final Paragraph status = Widgets.styled(new Paragraph(), "hint", "counting");
    private final Div result = new Div();
    private transient BackgroundTask<?> pending;
    private volatile long latestRequest;
    private boolean busy;

    AsyncReportPanel(ErrorMessages errors) {
        this.errors = errors;
        status.getElement().setAttribute("role", "status");
        addDetachListener(detached -> latestRequest++);
        add(status, result);
    }

    /**
     * @param query runs on a thread with no UI or security context
     * @param doneMessage the status message to show when it finishes
     */
    <T> void load(Supplier<T> query, Function<T, Component> view, String doneMessage) {
        loadWithProgress(progress -> query.get(), view, doneMessage);
    }

    /** Runs a query that reports its progress and stops when it is superseded. */
    <T> void loadWithProgress(Function<ProgressListener, T> query, Function<T, Component> view, String doneMessage) {
        UI ui = UI.getCurrent();
        HtmlComponent progress = new HtmlComponent("progress");
        progress.getElement().setAttribute("aria-hidden", "true");
        status.removeAll();
        status.add(progress, new Span(getTranslation("figures.counting")));
        result.removeAll();
        long request = ++latestRequest;
        pending = new BackgroundTask<T>(
                "figures",
                () -> query.apply(progressListener(ui, progress, request)),
                data -> showResult(doneMessage, view.apply(data)),
                error -> showResult("", errors.banner(error, getLocale())));
        if (!busy) {
            start(ui);
        }
    }

    private ProgressListener progressListener(UI ui, HtmlComponent bar, long request) {
        AtomicLong reported = new AtomicLong(System.nanoTime());
        return (done, total) -> {
            if (System.nanoTime() - reported.get() > PROGRESS_INTERVAL_NANOS) {
                reported.set(System.nanoTime());
                try {
                    ui.access(() ->
                            bar.getElement().setAttribute("max", "" + total).setAttribute("value", "" + done));
                } catch (UIDetachedException closed) {
                    return false;
                }
            }
            return request == latestRequest;
        };
    }

    private void start(UI ui) {
        BackgroundTask<?> task = pending;
        busy = true;
        task.start(ui, render -> {
            busy = false;
            if (pending == task) {
                render.run();
            } else if (isAttached()) {
                start(ui);
            }
        });
    }

    private void showResult(String message, Component content) {
        status.removeAll();
        status.add(new Span(message));
        result.add(content);
    }
}
