package org.chancery.console.incidents;

import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Pre;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.console.access.SignedIn;
import org.chancery.console.batches.ActForm;
import org.chancery.console.batches.BatchOrder;
import org.chancery.console.batches.Workshop;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Rows;
import org.chancery.engine.EngineException;
import org.chancery.engine.Operations.Cause;
import org.chancery.engine.Operations.Incident;
import org.chancery.engine.Operations.Request;
import org.chancery.engine.Operations.Source;

/** Shows one incident cause: the failure, the operators' note and its incidents, to retry singly or all at once. */
class CausePanel extends Div {

    private static final long serialVersionUID = 1;
    private static final int LISTED = 50;

    private final transient Workshop workshop;
    private final String id;
    private final H1 title = new H1(getTranslation("incidents.title"));
    private final Div told = new Div();
    private final Div facts = new Div();
    private final Div buttons = Workshop.styled(new Div(), "links", "acts");
    private final Div acting = new Div();
    private final Div list = new Div();
    private final Div whileStuck = new Div();
    private final Notice gone =
            new Notice(Notice.Kind.DONE, getTranslation("incidents.gone"), getTranslation("incidents.gone.text"));
    private transient Optional<Cause> drawn = Optional.empty();

    CausePanel(Workshop workshop, String id) {
        this.workshop = workshop;
        this.id = id;
        whileStuck.add(facts, buttons, acting, list, noteForm());
        add(title, told, gone, whileStuck);
        refresh();
    }

    void refresh() {
        Optional<Cause> now = workshop.operations().causes(SignedIn.actor()).stream()
                .filter(cause -> cause.id().equals(id))
                .findFirst();
        gone.setVisible(now.isEmpty());
        whileStuck.setVisible(now.isPresent());
        if (!now.equals(drawn)) {
            drawn = now;
            now.ifPresent(this::show);
        }
    }

    private void show(Cause cause) {
        Locale locale = getLocale();
        List<Incident> incidents = workshop.operations().incidents(SignedIn.actor(), id, LISTED);
        title.setText(t("incidents.at", workshop.element(cause.definitionId(), cause.element(), locale)));
        facts.removeAll();
        facts.add(facts(cause, locale));
        incidents.stream()
                .findFirst()
                .flatMap(first -> workshop.operations().trace(SignedIn.actor(), first.id()))
                .ifPresent(trace -> {
                    Pre lines = Workshop.styled(new Pre(trace), "long-list");
                    lines.getElement().setAttribute("tabindex", "0");
                    facts.add(new NativeDetails(t("incidents.trace"), lines));
                });
        if (buttons.getComponentCount() == 0 && cause.source() != Source.MESSAGE) {
            buttons.add(Workshop.styled(
                    Workshop.action(
                            t("incidents.retry-all"),
                            () -> new BatchOrder(workshop, acting)
                                    .open(Request.retry(id), cause.service(), cause.definitionId())),
                    "primary"));
        }
        list(cause, incidents);
    }

    private Facts facts(Cause cause, Locale locale) {
        Facts all = new Facts()
                .fact(t("batch.service"), workshop.service(cause.service(), locale))
                .fact(t("incidents.count"), t("batch.number", cause.count()))
                .fact(t("incidents.source." + cause.source()), new Code(cause.failure()))
                .fact(t("incidents.first"), workshop.time().second(cause.first(), locale))
                .fact(t("incidents.last"), workshop.time().second(cause.last(), locale));
        cause.note().ifPresent(note -> {
            String by =
                    workshop.person(note.by(), this) + " · " + workshop.time().minute(note.at(), locale);
            all.fact(t("incidents.note"), new Div(new Div(note.text()), Workshop.styled(new Span(by), "muted")));
        });
        return all;
    }

    private void list(Cause cause, List<Incident> incidents) {
        Rows rows = new Rows(t("incidents.cases"), List.of(t("case.number"), t("incidents.since"), t("act.column")));
        for (Incident incident : incidents) {
            NativeButton retry = Workshop.styled(new NativeButton(t("act.retry"), click -> ask(incident)), "link");
            retry.setAriaLabel(t("act.retry.of", incident.caseNumber()));
            rows.row(
                    Workshop.link(incident.caseNumber()),
                    new Span(workshop.time().second(incident.at(), getLocale())),
                    incident.source() == Source.MESSAGE ? new Span(t("incidents.by-itself")) : retry);
        }
        list.removeAll();
        list.add(new H2(t("incidents.cases")), rows);
        if (cause.count() > incidents.size()) {
            list.add(new Paragraph(t("batch.more", cause.count() - incidents.size())));
        }
    }

    private void ask(Incident incident) {
        new ActForm(
                        workshop,
                        t("act.retry.of", incident.caseNumber()),
                        ground -> {
                            workshop.operations().retry(SignedIn.actor(), incident.id(), ground);
                            told.removeAll();
                            told.add(new Notice(Notice.Kind.DONE, t("act.done"), t("act.retry.done")));
                            refresh();
                        },
                        new Paragraph(t("batch.effect.RETRY")))
                .openIn(acting);
    }

    private Div noteForm() {
        Field text = Field.ground("cause-note", t("incidents.note.text"), t("incidents.note.hint"), "", typed -> {});
        Div result = new Div();
        NativeButton keep = Workshop.action(t("incidents.note.keep"), () -> {
            result.removeAll();
            try {
                workshop.operations().note(SignedIn.actor(), id, text.value());
                text.clear();
                result.add(new Notice(Notice.Kind.DONE, t("incidents.note.kept"), ""));
                refresh();
            } catch (EngineException.InvalidInput unfit) {
                String problems = String.join(" ", workshop.refusals().problems(unfit, getLocale()));
                result.add(new Notice(Notice.Kind.PROBLEM, t("act.not-done"), problems));
            } catch (EngineException refusal) {
                result.add(workshop.refusals().notice(refusal, getLocale()));
            }
        });
        return Workshop.styled(new Div(new H2(t("incidents.note")), result, text, keep), "cause-note");
    }

    private String t(String key, Object... parameters) {
        return getTranslation(key, parameters);
    }
}
