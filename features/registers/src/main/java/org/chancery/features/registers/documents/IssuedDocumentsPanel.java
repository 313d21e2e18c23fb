package org.chancery.features.registers.documents;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.server.streams.DownloadEvent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.PortalPaths;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.Actor;
import org.chancery.engine.CaseService;
import org.chancery.engine.EngineException;
import org.chancery.features.registers.IssuedDocumentService.IssuedDocument;

/** The section of a case page with the documents that the case has issued. */
class IssuedDocumentsPanel extends Section implements ConsoleModule.CasePanel {

    private final transient IssuedDocumentsConsoleModule module;
    private transient List<IssuedDocument> shown = List.of();

    IssuedDocumentsPanel(IssuedDocumentsConsoleModule module) {
        this.module = module;
        addClassName("issued-documents");
        setVisible(false);
    }

    @Override
    public void show(CaseService.Summary summary, boolean current) {
        Actor user = CurrentUser.actor();
        List<IssuedDocument> documents = current ? module.documents().list(user, summary.number()) : List.of();
        if (documents.equals(shown)) {
            return;
        }
        shown = documents;
        Locale locale = getLocale();
        KeyValueList list = new KeyValueList();
        for (IssuedDocument document : documents) {
            list.addItem(
                    module.word(document, locale).title(),
                    Widgets.box(
                            "links",
                            new Anchor(
                                    request -> download(request, user, document, locale),
                                    getTranslation("issued.download")),
                            PortalPaths.link(
                                    DocumentCheckController.PATH + "/" + document.code(),
                                    getTranslation("issued." + document.validity()))));
        }
        removeAll();
        add(new H2(getTranslation("issued.title")), list);
        setVisible(!documents.isEmpty());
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
