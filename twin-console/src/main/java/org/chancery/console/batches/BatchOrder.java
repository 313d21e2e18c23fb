package org.chancery.console.batches;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Pre;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.QueryParameters;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.Notice;
import org.chancery.engine.EngineException;
import org.chancery.engine.Operations.Act;
import org.chancery.engine.Operations.DryRun;
import org.chancery.engine.Operations.Ground;
import org.chancery.engine.Operations.Request;

/** Shows the dry run of a batch request, with a form that starts a batch for exactly those items. */
public record BatchOrder(Workshop workshop, Div place) {

    /** @param definitionId the definition used to resolve element names in errors */
    public void open(Request request, String service, String definitionId) {
        open(request, service, definitionId, Optional.empty());
    }

    /** @param ground a fixed reason, or empty to let the user choose */
    void open(Request request, String service, String definitionId, Optional<Ground> ground) {
        Locale locale = UI.getCurrent().getLocale();
        place.removeAll();
        try {
            DryRun shown = workshop.operations().dryRun(SignedIn.actor(), request);
            if (shown.items().isEmpty()) {
                place.add(new Notice(Notice.Kind.NOTE, t("dry-run.nothing"), t("dry-run.nothing.text")));
            } else {
                ActForm form = form(shown, service, locale).about(definitionId);
                ground.ifPresent(form::on);
                form.openIn(place);
            }
        } catch (EngineException refusal) {
            place.add(
                    refusal.details().get("element") instanceof String element
                            ? new Notice(
                                    Notice.Kind.PROBLEM,
                                    t("act.not-done"),
                                    workshop.refusal(refusal.code(), definitionId, element, locale))
                            : workshop.refusals().notice(refusal, locale));
        }
    }

    private ActForm form(DryRun shown, String service, Locale locale) {
        Act act = shown.request().act();
        Facts facts = new RequestFacts(workshop, shown.request(), service, locale)
                .fact(
                        t("dry-run.count"),
                        Workshop.styled(new Span(t("batch.number", shown.items().size())), "dry-count"));
        if (shown.left() > 0) {
            facts.fact(t("dry-run.left"), t("batch.number", shown.left()));
        }
        String numbers = shown.items().stream()
                .map(item -> item.caseNumber().isEmpty() ? item.id() : item.caseNumber())
                .collect(Collectors.joining("\n"));
        Pre list = Workshop.styled(new Pre(numbers), "long-list");
        list.getElement().setAttribute("tabindex", "0");
        // one id per form, so that submitting twice creates one batch
        String id = UUID.randomUUID().toString();
        ActForm form = new ActForm(
                workshop,
                t("batch.order." + act, shown.items().size()),
                ground -> {
                    workshop.operations().order(SignedIn.actor(), id, shown, ground);
                    UI.getCurrent().navigate(BatchesView.class, QueryParameters.of("id", id));
                },
                new Paragraph(t("dry-run.lead") + " " + t("batch.effect." + act)),
                facts,
                new NativeDetails(t("dry-run.which"), list));
        return act == Act.MIGRATE ? form.confirmedBy(t("migration.word")) : form;
    }

    private String t(String key, Object... parameters) {
        return place.getTranslation(key, parameters);
    }
}
