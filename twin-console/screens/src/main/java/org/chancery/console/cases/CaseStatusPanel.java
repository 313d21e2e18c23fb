package org.chancery.console.cases;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.Locale;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.cases.CaseService;

/** Lists a case's current steps, as the text alternative to its diagram. */
class CaseStatusPanel extends Div {

    private final transient ModelTextCache texts;

    CaseStatusPanel(ModelTextCache texts) {
        this.texts = texts;
        addClassName("standing");
    }

    /** @param current whether the current state is shown, rather than a past one */
    void show(CaseService.View view, BpmnElementClassifier elements, boolean current) {
        removeAll();
        add(new H2(getTranslation(current ? "case.now" : "case.past.where")));
        Locale locale = getLocale();
        UnorderedList activeSteps = Widgets.styled(new UnorderedList(), "tokens");
        for (String token : view.tokens()) {
            if (!elements.isPassive(token)) {
                activeSteps.add(new ListItem(texts.elementName(view.definitionId(), token, "", locale)));
            }
        }
        if (view.tokens().stream().anyMatch(elements.passiveEvents()::contains)) {
            activeSteps.add(new ListItem(getTranslation("case.clock")));
        }
        add(view.tokens().isEmpty() ? new Paragraph(getTranslation("case.finished")) : activeSteps);
    }
}
