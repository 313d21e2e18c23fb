package org.chancery.features.ratings;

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
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.PublicLayout;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.ModelService;
import org.chancery.features.ratings.RatingService.Exclusion;
import org.chancery.features.ratings.RatingService.Grade;
import org.chancery.features.ratings.RatingService.Totals;

/** Shows the public rating statistics. They are read once per page load, so that no rating is seen as it arrives. */
@Route(value = "ratings", layout = PublicLayout.class)
@AnonymousAllowed
public class RatingsView extends AbstractConsoleView {

    public RatingsView(Engine engine, ErrorMessages errors) {
        super("ratings.title");
        addClassName("ratings");
        Paragraph lead = Widgets.lead(t("ratings.lead"));
        add(new H1(t("ratings.title")), lead);
        try {
            show(engine.service(RatingService.class).totals(), engine.models().services());
        } catch (EngineException error) {
            add(errors.banner(error, getLocale()));
        }
        Paragraph check = new Paragraph(t("ratings.check.text") + " ");
        check.add(new Code("rated"), text(t("list.and")), new Code("rating-settled"));
        add(new H2(t("ratings.check")), check);
    }

    private void show(List<Totals> counts, List<ModelService.Service> services) {
        if (counts.isEmpty()) {
            Div empty = Widgets.emptyState(t("ratings.none"));
            add(empty);
        }
        for (Totals count : counts) {
            String title = services.stream()
                    .filter(service -> service.key().equals(count.service()))
                    .map(service -> ModelTextCache.localize(service.titles(), getLocale()))
                    .findFirst()
                    .orElse(count.service());
            add(new Section(new H2(title), gradeTable(count), new H3(t("ratings.bad")), followUps(count)));
        }
    }

    private DataTable gradeTable(Totals count) {
        DataTable rows = new DataTable(
                t("ratings.all", count.total()), List.of(t("ratings.grade"), t("ratings.count"), t("ratings.share")));
        for (Grade grade : Grade.values()) {
            long given = count.grades().getOrDefault(grade, 0L);
            Span share = Widgets.styled(new Span(), "share");
            share.getElement()
                    .appendChild(new Element("progress")
                            .setAttribute("aria-hidden", "true")
                            .setAttribute("max", String.valueOf(count.total()))
                            .setAttribute("value", String.valueOf(given)));
            share.add(text(percent(given, count.total())));
            rows.addRow(text(t("grade." + grade)), text(String.valueOf(given)), share);
        }
        rows.addRow(
                text(t("ratings.sum")),
                text(String.valueOf(count.total())),
                text(percent(count.total(), count.total())));
        return rows;
    }

    private KeyValueList followUps(Totals count) {
        long closed = count.inTime() + count.late();
        KeyValueList details = new KeyValueList()
                .addItem(
                        t("ratings.in-time"),
                        closed == 0 ? "–" : t("ratings.of", percent(count.inTime(), closed), count.inTime(), closed))
                .addItem(t("ratings.open"), String.valueOf(count.open()));
        for (Exclusion reason : Exclusion.values()) {
            details.addItem(
                    t("ratings.excluded", t("exclusion." + reason)),
                    String.valueOf(count.excluded().getOrDefault(reason, 0L)));
        }
        return details;
    }

    /** Rounds down, so that 100 % means all. */
    private static String percent(long part, long total) {
        return part * 100 / total + "%";
    }
}
