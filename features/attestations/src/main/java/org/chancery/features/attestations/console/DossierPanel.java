package org.chancery.features.attestations.console;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.cases.CaseService;

/** Offers a case's dossier. */
class DossierPanel extends Section implements ConsoleModule.CasePanel {

    private final Anchor download = Widgets.downloadLink("", getTranslation("dossier.download"));

    DossierPanel() {
        addClassName("dossier");
        Anchor check = new Anchor(DossierCheckController.PATH, getTranslation("dossier-check.title"));
        check.setRouterIgnore(true);
        add(
                new H2(getTranslation("dossier.title")),
                new Paragraph(getTranslation("dossier.text")),
                new Paragraph(download),
                new Paragraph(check));
    }

    @Override
    public void show(CaseService.Summary summary, boolean current) {
        download.setHref(HolderController.DOSSIERS + summary.number());
        setVisible(current);
    }

    @Override
    public ConsoleModule.Placement placement() {
        return ConsoleModule.Placement.PROOF;
    }
}
