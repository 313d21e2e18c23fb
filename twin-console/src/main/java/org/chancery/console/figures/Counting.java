package org.chancery.console.figures;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HtmlComponent;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.UIDetachedException;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.util.function.Function;
import java.util.function.Supplier;
import org.chancery.console.shell.Refusals;
import org.chancery.engine.EngineException;

/**
 * The part of a screen that shows figures. A year of them takes seconds to count, so that happens beside the page,
 * which says so meanwhile and can be left. One count at a time: of what is asked for meanwhile only the last is counted.
 */
class Counting extends Div {

    private static final long serialVersionUID = 1;

    private final transient Refusals refusals;
    private final Paragraph status = new Paragraph();
    private final Div result = new Div();
    private transient Supplier<Runnable> wanted;
    private boolean busy;

    Counting(Refusals refusals) {
        this.refusals = refusals;
        status.addClassNames("hint", "counting");
        status.getElement().setAttribute("role", "status");
        add(status, result);
    }

    /**
     * @param count runs on a thread that knows neither page nor person
     * @param counted what to say once it is done
     */
    <T> void show(Supplier<T> count, Function<T, Component> view, String counted) {
        HtmlComponent progress = new HtmlComponent("progress");
        progress.getElement().setAttribute("aria-hidden", "true");
        status.removeAll();
        status.add(progress, new Span(getTranslation("figures.counting")));
        result.removeAll();
        wanted = () -> {
            try {
                T figures = count.get();
                return () -> done(counted, view.apply(figures));
            } catch (RuntimeException e) {
                EngineException refusal =
                        e instanceof EngineException own ? own : new EngineException.Failed("figures", e);
                return () -> done("", refusals.notice(refusal, getLocale()));
            }
        };
        if (!busy) {
            begin(UI.getCurrent());
        }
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
                return; // nobody waits for it any more
            }
        });
    }

    private void done(String said, Component shown) {
        status.removeAll();
        status.add(new Span(said));
        result.add(shown);
    }
}
