package org.chancery.console.cases;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.form.CaseFieldsPanel;
import org.chancery.console.shell.CaseWording;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.api.model.ServiceOutline;

/** Shows a decided case's outcome with its documents and results, or with its reasons and how to challenge it. */
class CaseOutcomePanel extends Section {

    private final transient ModelTextCache texts;
    private final Div headline = new Div();
    private final Div details = new Div();

    /** @param products what features show with the outcome, such as issued documents, which may precede it */
    CaseOutcomePanel(ModelTextCache texts, Component products) {
        this.texts = texts;
        addClassName("case-outcome");
        add(headline, products, details);
    }

    static boolean hasOutcome(CaseService.Summary summary) {
        return summary.status() != Status.OPEN && summary.status() != Status.SUPPLEMENT_ASKED;
    }

    void show(CaseService.View view) {
        headline.removeAll();
        details.removeAll();
        Status status = view.summary().status();
        getElement().setAttribute("data-status", status.name());
        setClassName("decided", hasOutcome(view.summary()));
        if (!hasOutcome(view.summary())) {
            return;
        }
        Map<String, String> pack = texts.get(view.definitionId(), getLocale());
        ServiceOutline outline = texts.outline(view.definitionId());
        headline.add(new H2(CaseWording.status(pack, status, this::getTranslation)));
        Optional.ofNullable(pack.get("status." + status)).ifPresent(text -> headline.add(new Paragraph(text)));
        List<CaseService.Field> fields = explanation(view, outline);
        if (!fields.isEmpty()) {
            details.add(new CaseFieldsPanel(texts).fieldList(view.definitionId(), fields));
        }
        if (!outline.hasApplicant()) {
            return;
        }
        boolean adverse = status == Status.REFUSED || status == Status.GRANTED_IN_PART;
        boolean automatic = outline.tasks().stream()
                .noneMatch(task -> !task.groups().isEmpty() && view.passed().contains(task.element()));
        if (adverse) {
            addAdvice("appeal", pack);
        }
        if (automatic && (adverse || status == Status.GRANTED)) {
            addAdvice("humanReview", pack);
        } else if (adverse) { // an automatic step can also refuse after a clerk has approved
            details.add(Widgets.styled(
                    new NativeDetails(getTranslation("case.humanReview.question"), adviceText("humanReview", pack)),
                    "advice-humanReview"));
        }
    }

    /** Returns the reasons for a refusal or for the decision on an appeal, or else the results that the case has computed. */
    private static List<CaseService.Field> explanation(CaseService.View view, ServiceOutline outline) {
        List<CaseService.Field> filled = view.fields().stream()
                .filter(field -> field.state() != CaseService.Field.State.HIDDEN)
                .filter(field -> !field.value().equals(Optional.of("")))
                .toList();
        Status status = view.summary().status();
        if (status == Status.REFUSED || status == Status.GRANTED && outline.reviewsAppeals()) {
            return outline.reasonFields().stream()
                    .flatMap(key -> filled.stream().filter(field -> field.name().equals(key)))
                    .toList();
        }
        return switch (status) {
            case GRANTED, GRANTED_IN_PART, COMPLETED, TERMINATED ->
                filled.stream()
                        .filter(field -> status != Status.TERMINATED
                                || outline.reasonFields().contains(field.name()))
                        .filter(field -> outline.fields().get(field.name()) instanceof ServiceOutline.Field declared
                                && declared.result()
                                && declared.source() == ServiceOutline.Source.COMPUTED)
                        .toList();
            default -> List.of();
        };
    }

    private void addAdvice(String key, Map<String, String> pack) {
        details.add(Widgets.box("advice-" + key, new H3(getTranslation("case." + key)), adviceText(key, pack)));
    }

    private Paragraph adviceText(String key, Map<String, String> pack) {
        return new Paragraph(pack.getOrDefault(key, getTranslation("case." + key + ".text")));
    }
}
