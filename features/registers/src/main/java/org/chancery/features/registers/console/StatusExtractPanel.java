package org.chancery.features.registers.console;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.cases.CaseService;

/** Offers the status extract of a case that is no longer open. */
class StatusExtractPanel extends Section implements ConsoleModule.CasePanel {

    private final Anchor download = Widgets.downloadLink("", getTranslation("registers.status.download"));

    StatusExtractPanel() {
        addClassName("status-extract");
        add(
                new H2(getTranslation("registers.status.title")),
                new Paragraph(getTranslation("registers.status.text")),
                new Paragraph(download));
        setVisible(false);
    }

    @Override
    public void show(CaseService.Summary summary, boolean current) {
        download.setHref("exports/registers/cases/" + summary.number() + "/extract");
        setVisible(current && summary.status() != CaseService.Status.OPEN);
    }

    @Override
    public ConsoleModule.Placement placement() {
        return ConsoleModule.Placement.PROOF;
    }
}
