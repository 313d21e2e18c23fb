package org.chancery.features.registers.documents;

import com.vaadin.flow.server.VaadinRequest;
import com.vaadin.flow.server.VaadinServletRequest;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.chancery.console.delivery.PdfTypesetter;
import org.chancery.console.page.PublicAddress;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.NavigationItem;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.registers.IssuedDocumentService;
import org.chancery.features.registers.IssuedDocumentService.IssuedDocument;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Adds issued documents to the case page and the menu, and renders them. */
@Configuration(proxyBeanMethods = false)
record IssuedDocumentsConsoleModule(
        Engine engine,
        ModelTextCache texts,
        MessageBundles messages,
        ErrorMessages errors,
        PdfTypesetter typesetter,
        Environment settings)
        implements ConsoleModule {

    @Override
    public List<NavigationItem> navigationItems() {
        return List.of(new NavigationItem(
                "issued.mine",
                MyDocumentsView.PATH,
                NavigationItem.Group.WORK,
                "download",
                Set.of(Actor.Role.APPLICANT)));
    }

    @Override
    public List<CasePanel> casePanels() {
        return List.of(new IssuedDocumentsPanel(this));
    }

    IssuedDocumentService documents() {
        return engine.service(IssuedDocumentService.class);
    }

    DocumentWording word(IssuedDocument document, Locale locale) {
        return new DocumentWording(document, texts.get(document.definitionId(), locale), messages, locale);
    }

    byte[] toPdf(Actor user, String code, VaadinRequest request) throws InterruptedException {
        IssuedDocument document = documents().get(user, code);
        String base = PublicAddress.of(settings, (VaadinServletRequest) request);
        return typesetter.render(
                new DocumentPageWriter(word(document, MessageBundles.CHINESE), word(document, MessageBundles.ENGLISH))
                        .write(base + DocumentCheckController.PATH + "/" + code));
    }
}
