package org.chancery.features.city.console.devices;

import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.MessageBanner;
import org.chancery.features.city.twin.IngestService.Status;

/** Shows whether this node accepts device messages, and its backlog. */
class IngestStatusPanel extends Section {

    private final transient DeviceViewContext context;
    private final Div warningArea = new Div();
    private final Span state = new Span();
    private final Span waiting = new Span();
    private final Element fill = new Element("progress");
    private final Span readings = new Span();
    private final Span faults = new Span();
    private String shown = "";

    IngestStatusPanel(DeviceViewContext context) {
        this.context = context;
        setId("intake");
        Span queue = new Span(waiting);
        queue.getElement().appendChild(fill.setAttribute("aria-hidden", "true"));
        KeyValueList details = new KeyValueList()
                .addItem(context.t("devices.intake.state"), state)
                .addItem(context.t("devices.intake.waiting"), queue)
                .addItem(context.t("devices.intake.readings"), readings)
                .addItem(context.t("devices.intake.faults"), faults)
                .addItem(
                        context.t("devices.intake.broker"),
                        new Code(context.twin()
                                .ingestStatus(context.actor())
                                .broker()
                                .toString()));
        details.addClassName("across");
        add(new H2(context.t("devices.intake")), warningArea, details);
        refresh();
    }

    final void refresh() {
        Status status = context.twin().ingestStatus(context.actor());
        waiting.setText(context.t("devices.intake.of", status.pending(), status.capacity()));
        fill.setAttribute("max", "" + status.capacity()).setAttribute("value", "" + status.pending());
        readings.setText(context.t("devices.number", status.readings()));
        faults.setText(context.t("devices.number", status.faults()));
        String key = "devices.intake." + (!status.accepting() ? "shut" : status.isThrottling() ? "full" : "open");
        if (!key.equals(shown)) { // screen readers announce a banner each time it appears
            shown = key;
            boolean healthy = status.accepting() && !status.isThrottling();
            state.setText(context.t(key));
            state.setClassName(healthy ? "tag tag-granted" : "tag tag-supplement-asked");
            warningArea.removeAll();
            if (!healthy) {
                warningArea.add(MessageBanner.note(context.t(key), context.t(key + ".text")));
            }
        }
    }
}
