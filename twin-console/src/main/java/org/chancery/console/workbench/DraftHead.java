package org.chancery.console.workbench;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import org.chancery.engine.Drafts;
import org.chancery.engine.Drafts.Draft;

/** Shows a draft's title, its editor and the tabs for its views. */
class DraftHead extends Div {

    private static final long serialVersionUID = 1;

    DraftHead(Bench bench, OpenDraft open, Tab shown, Runnable takeOver) {
        addClassName("draft-head");
        Draft draft = open.draft();
        Anchor back = new Anchor("workbench", getTranslation("workbench.title"));
        back.addClassName("back");
        Span state = new Span(bench.state(draft, open.actor(), getLocale()));
        state.addClassName("draft-state");
        Paragraph facts = new Paragraph(
                new Span(bench.service(draft.service(), getLocale())),
                new Span(draft.base()
                        .map(base -> getTranslation("workbench.base", base.version()))
                        .orElseGet(() -> getTranslation("workbench.base.none"))),
                new Span(getTranslation(
                        "workbench.revision", draft.revision(), bench.time().minute(draft.changedAt(), getLocale()))),
                state);
        facts.addClassName("draft-facts");
        if (Bench.writes(open.actor()) && draft.state() == Drafts.State.OPEN && !open.mayEdit()) {
            NativeButton button = new NativeButton(getTranslation("workbench.take-over"), click -> takeOver.run());
            button.addClassName("link");
            facts.add(button);
        }
        Div name = new Div(back, new H1(draft.title()), facts);
        name.addClassName("draft-name");
        add(name, tabs(draft, shown));
    }

    private Nav tabs(Draft draft, Tab shown) {
        Nav tabs = new Nav();
        tabs.addClassName("draft-tabs");
        tabs.setAriaLabel(getTranslation("workbench.tabs"));
        for (Tab tab : Tab.values()) {
            Anchor link = new Anchor(tab.address(draft.id()), getTranslation("workbench.tab." + tab.code()));
            link.getElement().setAttribute("data-tab", tab.code());
            if (tab == shown) {
                link.getElement().setAttribute("aria-current", "page");
            }
            tabs.add(link);
        }
        return tabs;
    }
}
