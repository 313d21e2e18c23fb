package org.chancery.console.figures;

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
import org.chancery.console.shell.Refusals;
import org.chancery.engine.EngineException;

/**
 * Loads and shows statistics. A year of data takes seconds, so queries run in the background with a progress indicator,
 * and the user may leave. One query runs at a time; of those requested meanwhile, only the last is run.
 */
class Counting extends Div {

    private static final long serialVersionUID = 1;

    private static final long BETWEEN_REPORTS = Duration.ofMillis(500).toNanos();

    /** Receives a query's progress. */
    interface Progress {

        /** @return whether the result is still needed */
        boolean goesOn(long done, long all);
    }

    private final transient Refusals refusals;
    private final Paragraph status = new Paragraph();
    private final Div result = new Div();
    private transient Supplier<Runnable> wanted;
    private volatile long turns;
    private boolean busy;

    Counting(Refusals refusals) {
        this.refusals = refusals;
        status.addClassNames("hint", "counting");
        status.getElement().setAttribute("role", "status");
        addDetachListener(left -> turns++);
        add(status, result);
    }

    /**
     * @param count runs on a thread with no UI or security context
     * @param counted the status message to show when it finishes
     */
    <T> void show(Supplier<T> count, Function<T, Component> view, String counted) {
        follow(progress -> count.get(), view, counted);
    }

    /** Runs a query that reports its progress and stops when it is superseded. */
    <T> void follow(Function<Progress, T> count, Function<T, Component> view, String counted) {
        UI page = UI.getCurrent();
        HtmlComponent progress = new HtmlComponent("progress");
        progress.getElement().setAttribute("aria-hidden", "true");
        status.removeAll();
        status.add(progress, new Span(getTranslation("figures.counting")));
        result.removeAll();
        long turn = ++turns;
        wanted = () -> {
            try {
                T figures = count.apply(reporting(page, progress, turn));
                return () -> done(counted, view.apply(figures));
            } catch (RuntimeException e) {
                EngineException refusal =
                        e instanceof EngineException own ? own : new EngineException.Failed("figures", e);
                return () -> done("", refusals.notice(refusal, getLocale()));
            }
        };
        if (!busy) {
            begin(page);
        }
    }

    private Progress reporting(UI page, HtmlComponent bar, long turn) {
        AtomicLong reported = new AtomicLong(System.nanoTime());
        return (done, all) -> {
            if (System.nanoTime() - reported.get() > BETWEEN_REPORTS) {
                reported.set(System.nanoTime());
                try {
                    page.access(
                            () -> bar.getElement().setAttribute("max", "" + all).setAttribute("value", "" + done));
                } catch (UIDetachedException gone) {
                    return false;
                }
            }
            return turn == turns;
        };
    }

    private void begin(UI page) {
        Supplier<Runnable> counting = wanted;
        busy = true;
        Thread.ofVirtual().name("figures").start(() -> {
            Runnable showing = counting.get();
            try {
                page.access(() -> {
                    busy = false;
                    if (wanted == counting) {
                        showing.run();
                    } else if (isAttached()) {
                        begin(page);
                    }
                });
            } catch (UIDetachedException gone) {
                return; // the page was closed
            }
        });
    }

    private void done(String said, Component shown) {
        status.removeAll();
        status.add(new Span(said));
        result.add(shown);
    }
}
