package org.chancery.console.organisation;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.OrganisationService.Substitution;
import org.chancery.engine.api.account.OrganisationService.SubstitutionTerms;
import org.chancery.engine.api.node.Engine;

/** Lists the substitutions that the user takes part in or manages, and lets the user add them or end them early. */
@Route("substitutions")
@RolesAllowed({"CLERK", "SUPERVISOR", "ADMINISTRATOR"})
public class SubstitutionsView extends AbstractConsoleView {

    private final transient OrganisationViewContext context;
    private final transient DateTimeFormats time;
    private final transient Clock clock;
    private final LinkedHashMap<String, String> services = new LinkedHashMap<>();
    private final Div feedback = new Div();
    private final Div body = new Div();

    public SubstitutionsView(OrganisationViewContext context, Engine engine, DateTimeFormats time, Clock clock) {
        super("duties.substitutions");
        this.context = context;
        this.time = time;
        this.clock = clock;
        addClassNames("wide", "duties");
        engine.models()
                .services()
                .forEach(one -> services.put(one.key(), ModelTextCache.localize(one.titles(), getLocale())));
        add(new H1(t("duties.substitutions")), Widgets.lead(t("duties.substitutions.lead")), feedback, body);
        refresh();
    }

    private void refresh() {
        body.removeAll();
        context.errors()
                .reportIn(
                        feedback,
                        () -> body.add(
                                table(context.organisationService().substitutions(CurrentUser.actor())),
                                new H2(t("duties.cover")),
                                form()));
    }

    private Component form() {
        List<String> absentCandidates = context.organisationService().substitutableUsers(CurrentUser.actor());
        if (absentCandidates.isEmpty()) {
            return new Paragraph(t("duties.cover.unavailable"));
        }
        return new SubstitutionForm(
                context,
                absentCandidates,
                services,
                time.zone(),
                time.toLocalDate(clock.instant()),
                terms -> onSaved(t("duties.cover.done", name(terms.deputy()), name(terms.absent()))));
    }

    private Component table(List<Substitution> substitutions) {
        if (substitutions.isEmpty()) {
            return Widgets.muted(t("duties.substitutions.none"));
        }
        DataTable rows = new DataTable(
                t("duties.substitutions"),
                Stream.of("absent", "deputy", "period", "services", "state", "act")
                        .map(field -> t("duties.field." + field))
                        .toList());
        substitutions.forEach(one -> addRow(rows, one));
        return rows;
    }

    private void addRow(DataTable rows, Substitution substitution) {
        SubstitutionTerms terms = substitution.terms();
        Instant now = clock.instant();
        boolean ended = !terms.until().isAfter(now);
        String state = ended ? "over" : terms.from().isAfter(now) ? "planned" : "in-force";
        Span tag = text(t("duties.cover." + state));
        tag.addClassName(ended ? "muted" : "tag");
        rows.addRow(
                text(name(terms.absent())),
                text(name(terms.deputy())),
                text(period(terms)),
                text(scope(terms)),
                tag,
                ended ? text("–") : endButton(substitution));
    }

    /** A substitution that was ended before it started has an empty period. */
    private String period(SubstitutionTerms terms) {
        return terms.from().equals(terms.until())
                ? "–"
                : t(
                        "duties.period",
                        time.dateTime(terms.from(), getLocale()),
                        time.dateTime(terms.until().minusMillis(1), getLocale()));
    }

    private String scope(SubstitutionTerms terms) {
        return terms.services().isEmpty()
                ? t("duties.all-services")
                : terms.services().stream()
                        .sorted()
                        .map(key -> services.getOrDefault(key, key))
                        .collect(Collectors.joining(t("list.and")));
    }

    private NativeButton endButton(Substitution substitution) {
        SubstitutionTerms terms = substitution.terms();
        NativeButton end = new NativeButton(t("duties.cover.end"), click -> {
            try {
                context.organisationService().endSubstitution(CurrentUser.actor(), substitution.id());
                onSaved(t("duties.cover.ended", name(terms.deputy()), name(terms.absent())));
            } catch (EngineException error) {
                refresh();
                feedback.add(OrganisationEditForm.withFocus(context.errors().banner(error, getLocale())));
            }
        });
        end.addClassName("link");
        end.setAriaLabel(t("duties.cover.end.of", name(terms.deputy()), name(terms.absent())));
        return end;
    }

    private void onSaved(String message) {
        refresh();
        feedback.add(OrganisationEditForm.withFocus(MessageBanner.done(message, t("duties.recorded"))));
    }

    private String name(String personId) {
        return context.personName(personId, getLocale());
    }
}
