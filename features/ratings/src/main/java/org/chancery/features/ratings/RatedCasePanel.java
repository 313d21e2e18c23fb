package org.chancery.features.ratings;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.form.CaseFieldsPanel;
import org.chancery.console.shell.CaseWording;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.Engine;

/** Shows the rated case next to the follow-up of a poor rating. Hidden if the engine withholds it from the user. */
class RatedCasePanel extends Section implements ConsoleModule.CasePanel {

    private final transient RatingService ratings;
    private final transient ModelTextCache texts;
    private final transient DateTimeFormats time;
    private final transient Function<String, Component> heading;
    private transient Optional<RatingService.RatedCase> shown = Optional.empty();

    /** @param heading creates a heading of the appropriate level */
    RatedCasePanel(Engine engine, ModelTextCache texts, DateTimeFormats time, Function<String, Component> heading) {
        this.heading = heading;
        this.ratings = engine.service(RatingService.class);
        this.texts = texts;
        this.time = time;
        addClassName("rated-case");
        setVisible(false);
    }

    @Override
    public void show(CaseService.Summary summary, boolean current) {
        show(summary.number());
    }

    /** @param number the number of any case, not only a follow-up */
    void show(String number) {
        Optional<RatingService.RatedCase> now = ratings.findRatedCase(CurrentUser.actor(), number);
        if (!now.equals(shown)) {
            shown = now;
            removeAll();
            setVisible(now.isPresent());
            now.ifPresent(this::show);
        }
    }

    private void show(RatingService.RatedCase subject) {
        CaseService.Summary rated = subject.summary();
        KeyValueList list = new KeyValueList();
        CaseWording wording = CaseWording.current();
        list.addItem(getTranslation("case.number"), new Span(rated.number() + " " + wording.title(rated, getLocale())));
        list.addItem(getTranslation("rated.outcome"), new Span(wording.status(rated, getLocale())));
        addDate(list, "case.started", Optional.of(rated.started()));
        addDate(list, "case.promised", rated.promised());
        addDate(list, "case.ended", rated.ended());
        Element more = new Element("details");
        more.appendChild(new Element("summary").setText(getTranslation("case.facts")));
        more.appendChild(new CaseFieldsPanel(texts)
                .fieldList(subject.definitionId(), subject.fields())
                .getElement());
        Paragraph hint = Widgets.muted(getTranslation("rated.hint"));
        add(heading.apply(getTranslation("rated.title")), hint, list);
        getElement().appendChild(more);
    }

    private void addDate(KeyValueList list, String label, Optional<Instant> date) {
        date.ifPresent(at -> list.addItem(getTranslation(label), new Span(time.dateTime(at, getLocale()))));
    }
}
