package org.chancery.features.registers.documents;

import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEvent;
import com.vaadin.flow.router.HasUrlParameter;
import com.vaadin.flow.router.OptionalParameter;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import java.util.Objects;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.PublicLayout;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.features.registers.IssuedDocumentService;
import org.chancery.features.registers.IssuedDocumentService.IssuedDocument;
import org.chancery.features.registers.IssuedDocumentService.Validity;

/** The public page behind a document's QR code: whether it is valid today, and the fields that its pack discloses. */
@Route(value = DocumentCheckView.PATH, layout = PublicLayout.class)
@AnonymousAllowed
public class DocumentCheckView extends AbstractConsoleView implements HasUrlParameter<String> {

    static final String PATH = "issued";

    private final transient Engine engine;
    private final transient ModelTextCache texts;
    private final transient MessageBundles messages;
    private final transient ErrorMessages errors;

    public DocumentCheckView(Engine engine, ModelTextCache texts, MessageBundles messages, ErrorMessages errors) {
        super("issued.check");
        this.engine = engine;
        this.texts = texts;
        this.messages = messages;
        this.errors = errors;
    }

    @Override
    public void setParameter(BeforeEvent event, @OptionalParameter String code) {
        removeAll();
        try {
            engine.service(IssuedDocumentService.class)
                    .check(Objects.requireNonNullElse(code, ""))
                    .ifPresentOrElse(
                            this::show,
                            () -> add(
                                    new H1(t("issued.check")),
                                    MessageBanner.problem(t("issued.unknown"), t("issued.unknown.text"))));
        } catch (EngineException error) {
            add(new H1(t("issued.check")), errors.banner(error, getLocale()));
        }
    }

    private void show(IssuedDocument document) {
        DocumentWording words =
                new DocumentWording(document, texts.get(document.definitionId(), getLocale()), messages, getLocale());
        KeyValueList facts = new KeyValueList();
        document.fields().forEach(field -> facts.addItem(words.label(field), words.value(field)));
        facts.addItem(t("issued.issuer"), words.issuer())
                .addItem(t("issued.day"), document.issuedOn().toString());
        add(
                new H1(words.title()),
                new MessageBanner(
                        document.validity() == Validity.VALID ? MessageBanner.Kind.DONE : MessageBanner.Kind.PROBLEM,
                        t("issued." + document.validity()),
                        ""),
                facts,
                new Paragraph(t("issued.compare")));
    }
}
