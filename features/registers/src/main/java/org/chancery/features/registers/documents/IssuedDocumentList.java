package org.chancery.features.registers.documents;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.UnorderedList;
import org.chancery.console.print.DocumentPrinter;
import org.chancery.console.print.FileFormat;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.PortalPaths;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.printing.PrintService;
import org.chancery.features.registers.IssuedDocumentService.IssuedDocument;

/** Lists issued documents, each with its download and whether it is valid today. */
class IssuedDocumentList extends UnorderedList {

    private final transient IssuedDocumentsConsoleModule module;

    IssuedDocumentList(IssuedDocumentsConsoleModule module) {
        this.module = module;
        addClassName("issued-list");
    }

    /** @param details shown below the title */
    void addDocument(String caseNumber, IssuedDocument document, Component... details) {
        String title = module.title(document, getLocale());
        Div about = new Div(Widgets.span("issued-title", title));
        about.add(details);
        about.add(PortalPaths.link(
                DocumentCheckController.PATH + "/" + document.code(),
                getTranslation("issued.check.link", getTranslation("issued." + document.validity()))));
        if (module.engine().service(PrintService.class).findWaiting(caseNumber).contains(document.code())) {
            about.add(MessageBanner.note(
                    getTranslation("notification.DOCUMENT_DELAYED"),
                    getTranslation("notification.DOCUMENT_DELAYED.next")));
            add(new ListItem(about));
            return;
        }
        Div downloads =
                Widgets.box("issued-downloads", Widgets.styled(link(document, title, FileFormat.PDF), "primary"));
        if (IssuedDocumentController.isSealable(document.validity())
                && module.printer().canSeal(document.issuer(), FileFormat.OFD)) {
            downloads.add(link(document, title, FileFormat.OFD));
        }
        add(new ListItem(about, downloads));
    }

    private Anchor link(IssuedDocument document, String title, FileFormat format) {
        Anchor link = DocumentPrinter.link(
                IssuedDocumentController.PATH + format.fileName(document.code()),
                getTranslation("issued.download", format));
        link.setAriaLabel(getTranslation("list.member", link.getText(), title));
        return Widgets.styled(link, "action");
    }
}
