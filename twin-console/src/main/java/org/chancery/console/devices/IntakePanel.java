package org.chancery.console.devices;

import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.Notice;
import org.chancery.twin.Intake.Standing;

/** Shows whether this node accepts device messages, and its backlog. */
class IntakePanel extends Section {

    private static final long serialVersionUID = 1;

    private final transient Depot depot;
    private final Div trouble = new Div();
    private final Span state = new Span();
    private final Span waiting = new Span();
    private final Element fill = new Element("progress");
    private final Span readings = new Span();
    private final Span faults = new Span();
    private String shown = "";

    IntakePanel(Depot depot) {
        this.depot = depot;
        setId("intake");
        Span queue = new Span(waiting);
        queue.getElement().appendChild(fill.setAttribute("aria-hidden", "true"));
        Facts facts = new Facts()
                .fact(depot.t("devices.intake.state"), state)
                .fact(depot.t("devices.intake.waiting"), queue)
                .fact(depot.t("devices.intake.readings"), readings)
                .fact(depot.t("devices.intake.faults"), faults)
                .fact(
                        depot.t("devices.intake.broker"),
                        new Code(depot.twin().intake(depot.actor()).broker().toString()));
        facts.addClassName("across");
        add(new H2(depot.t("devices.intake")), trouble, facts);
        refresh();
    }

    final void refresh() {
        Standing now = depot.twin().intake(depot.actor());
        waiting.setText(depot.t("devices.intake.of", now.waiting(), now.room()));
        fill.setAttribute("max", "" + now.room()).setAttribute("value", "" + now.waiting());
        readings.setText(depot.t("devices.number", now.readings()));
        faults.setText(depot.t("devices.number", now.faults()));
        String key = "devices.intake." + (!now.taking() ? "shut" : now.holdsBack() ? "full" : "open");
        if (!key.equals(shown)) { // screen readers announce a banner each time it appears
            shown = key;
            boolean well = now.taking() && !now.holdsBack();
            state.setText(depot.t(key));
            state.setClassName(well ? "tag tag-granted" : "tag tag-supplement-asked");
            trouble.removeAll();
            if (!well) {
                trouble.add(new Notice(Notice.Kind.NOTE, depot.t(key), depot.t(key + ".text")));
            }
        }
    }
}
