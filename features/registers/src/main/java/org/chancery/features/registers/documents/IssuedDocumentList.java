package org.chancery.features.registers.documents;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.server.streams.DownloadEvent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.PortalPaths;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.features.registers.IssuedDocumentService.IssuedDocument;

/** Lists issued documents, each with its download and whether it is valid today. */
class IssuedDocumentList extends UnorderedList {

    private final transient IssuedDocumentsConsoleModule module;

    IssuedDocumentList(IssuedDocumentsConsoleModule module) {
        this.module = module;
        addClassName("issued-list");
    }

    /** @param details shown below the title */
    void addDocument(IssuedDocument document, Component... details) {
        Actor user = CurrentUser.actor();
        Locale locale = getLocale();
        String title = module.word(document, locale).title();
        Anchor download =
                new Anchor(request -> download(request, user, document, locale), getTranslation("issued.download"));
        download.setAriaLabel(getTranslation("list.member", download.getText(), title));
        Div about = new Div(Widgets.span("issued-title", title));
        about.add(details);
        about.add(PortalPaths.link(
                DocumentCheckController.PATH + "/" + document.code(),
                getTranslation("issued.check.link", getTranslation("issued." + document.validity()))));
        add(new ListItem(about, Widgets.styled(download, "action", "primary")));
    }

    /** If no PDF can be made, the user gets a text file that says why. */
    private void download(DownloadEvent request, Actor user, IssuedDocument document, Locale locale)
            throws IOException {
        byte[] content;
        try {
            content = module.toPdf(user, document.code(), request.getRequest());
            request.setFileName(document.type() + ".pdf");
            request.setContentType("application/pdf");
        } catch (EngineException error) {
            content = module.errors().text(error, locale).getBytes(StandardCharsets.UTF_8);
            request.setFileName("error.txt");
            request.setContentType("text/plain;charset=UTF-8");
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new IOException(stopping);
        }
        request.getOutputStream().write(content);
    }
}
