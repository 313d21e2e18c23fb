package org.chancery.console.duties;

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
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Rows;
import org.chancery.console.shell.Screen;
import org.chancery.engine.Duties.Cover;
import org.chancery.engine.Duties.Substitution;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;

/** Lists the substitutions that the user takes part in or manages, and lets the user add them or end them early. */
@Route("substitutions")
@RolesAllowed({"CLERK", "SUPERVISOR", "ADMINISTRATOR"})
public class SubstitutionsView extends Screen {

    private static final long serialVersionUID = 1;

    private final transient DutyScreens with;
    private final transient OfficeTime time;
    private final transient Clock clock;
    private final LinkedHashMap<String, String> services = new LinkedHashMap<>();
    private final Div above = new Div();
    private final Div body = new Div();

    public SubstitutionsView(DutyScreens with, Engine engine, OfficeTime time, Clock clock) {
        super("duties.substitutions");
        this.with = with;
        this.time = time;
        this.clock = clock;
        addClassNames("wide", "duties");
        engine.models()
                .services()
                .forEach(one -> services.put(one.key(), ModelTexts.choose(one.titles(), getLocale())));
        Paragraph lead = new Paragraph(t("duties.substitutions.lead"));
        lead.addClassName("lead");
        add(new H1(t("duties.substitutions")), lead, above, body);
        show();
    }

    private void show() {
        above.removeAll();
        body.removeAll();
        try {
            body.add(list(with.duties().substitutions(SignedIn.actor())), new H2(t("duties.cover")), form());
        } catch (EngineException refusal) {
            above.add(with.refusals().notice(refusal, getLocale()));
        }
    }

    private Component form() {
        List<String> coverable = with.duties().coverable(SignedIn.actor());
        if (coverable.isEmpty()) {
            return new Paragraph(t("duties.cover.unavailable"));
        }
        return new CoverForm(
                with,
                coverable,
                services,
                time.zone(),
                time.date(clock.instant()),
                cover -> done(t("duties.cover.done", name(cover.deputy()), name(cover.absent()))));
    }

    private Component list(List<Substitution> substitutions) {
        if (substitutions.isEmpty()) {
            Paragraph none = new Paragraph(t("duties.substitutions.none"));
            none.addClassName("muted");
            return none;
        }
        Rows rows = new Rows(
                t("duties.substitutions"),
                Stream.of("absent", "deputy", "period", "services", "state", "act")
                        .map(field -> t("duties.field." + field))
                        .toList());
        substitutions.forEach(one -> row(rows, one));
        return rows;
    }

    private void row(Rows rows, Substitution substitution) {
        Cover cover = substitution.cover();
        Instant now = clock.instant();
        boolean over = !cover.until().isAfter(now);
        String state = over ? "over" : cover.from().isAfter(now) ? "planned" : "in-force";
        Span tag = text(t("duties.cover." + state));
        tag.addClassName(over ? "muted" : "tag");
        rows.row(
                text(name(cover.absent())),
                text(name(cover.deputy())),
                text(period(cover)),
                text(scope(cover)),
                tag,
                over ? text("–") : end(substitution));
    }

    /** A substitution that was ended before it started has an empty period. */
    private String period(Cover cover) {
        return cover.from().equals(cover.until())
                ? "–"
                : t(
                        "duties.period",
                        time.minute(cover.from(), getLocale()),
                        time.minute(cover.until().minusMillis(1), getLocale()));
    }

    private String scope(Cover cover) {
        return cover.services().isEmpty()
                ? t("duties.all-services")
                : cover.services().stream()
                        .sorted()
                        .map(key -> services.getOrDefault(key, key))
                        .collect(Collectors.joining(t("list.and")));
    }

    private NativeButton end(Substitution substitution) {
        Cover cover = substitution.cover();
        NativeButton end = new NativeButton(t("duties.cover.end"), click -> {
            try {
                with.duties().endSubstitution(SignedIn.actor(), substitution.id());
                done(t("duties.cover.ended", name(cover.deputy()), name(cover.absent())));
            } catch (EngineException refusal) {
                show();
                above.add(EntryForm.focused(with.refusals().notice(refusal, getLocale())));
            }
        });
        end.addClassName("link");
        end.setAriaLabel(t("duties.cover.end.of", name(cover.deputy()), name(cover.absent())));
        return end;
    }

    private void done(String what) {
        show();
        above.add(EntryForm.focused(new Notice(Notice.Kind.DONE, what, t("duties.recorded"))));
    }

    private String name(String personId) {
        return with.name(personId, getLocale());
    }
}
