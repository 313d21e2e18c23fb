package org.chancery.console.ratings;

import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import java.util.List;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.PublicLayout;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Rows;
import org.chancery.console.shell.Screen;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Models;
import org.chancery.engine.Ratings.Count;
import org.chancery.engine.Ratings.Exclusion;
import org.chancery.engine.Ratings.Grade;

/** Shows the public rating statistics. They are read once per page load, so that no rating is seen as it arrives. */
@Route(value = "ratings", layout = PublicLayout.class)
@AnonymousAllowed
public class RatingsView extends Screen {

    private static final long serialVersionUID = 1;

    public RatingsView(Engine engine, Refusals refusals) {
        super("ratings.title");
        addClassName("ratings");
        Paragraph lead = new Paragraph(t("ratings.lead"));
        lead.addClassName("lead");
        add(new H1(t("ratings.title")), lead);
        try {
            show(engine.workplace().ratings().counts(), engine.models().services());
        } catch (EngineException refusal) {
            add(refusals.notice(refusal, getLocale()));
        }
        Paragraph check = new Paragraph(t("ratings.check.text") + " ");
        check.add(new Code("rated"), text(t("list.and")), new Code("rating-settled"));
        add(new H2(t("ratings.check")), check);
    }

    private void show(List<Count> counts, List<Models.Service> services) {
        if (counts.isEmpty()) {
            Div empty = new Div(new Paragraph(t("ratings.none")));
            empty.addClassName("empty");
            add(empty);
        }
        for (Count count : counts) {
            String title = services.stream()
                    .filter(service -> service.key().equals(count.service()))
                    .map(service -> ModelTexts.choose(service.titles(), getLocale()))
                    .findFirst()
                    .orElse(count.service());
            add(new Section(new H2(title), grades(count), new H3(t("ratings.bad")), followUps(count)));
        }
    }

    private Rows grades(Count count) {
        Rows rows = new Rows(
                t("ratings.all", count.all()), List.of(t("ratings.grade"), t("ratings.count"), t("ratings.share")));
        for (Grade grade : Grade.values()) {
            long given = count.grades().getOrDefault(grade, 0L);
            Span share = new Span();
            share.addClassName("share");
            share.getElement()
                    .appendChild(new Element("progress")
                            .setAttribute("aria-hidden", "true")
                            .setAttribute("max", String.valueOf(count.all()))
                            .setAttribute("value", String.valueOf(given)));
            share.add(text(percent(given, count.all())));
            rows.row(text(t("grade." + grade)), text(String.valueOf(given)), share);
        }
        rows.row(text(t("ratings.sum")), text(String.valueOf(count.all())), text(percent(count.all(), count.all())));
        return rows;
    }

    private Facts followUps(Count count) {
        long closed = count.inTime() + count.late();
        Facts facts = new Facts()
                .fact(
                        t("ratings.in-time"),
                        closed == 0 ? "–" : t("ratings.of", percent(count.inTime(), closed), count.inTime(), closed))
                .fact(t("ratings.open"), String.valueOf(count.open()));
        for (Exclusion reason : Exclusion.values()) {
            facts.fact(
                    t("ratings.excluded", t("exclusion." + reason)),
                    String.valueOf(count.excluded().getOrDefault(reason, 0L)));
        }
        return facts;
    }

    /** Rounds down, so that 100 % means all. */
    private static String percent(long part, long whole) {
        return part * 100 / whole + "%";
    }
}
