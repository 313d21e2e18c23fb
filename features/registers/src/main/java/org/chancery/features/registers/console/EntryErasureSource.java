package org.chancery.features.registers.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.textfield.TextField;
import jakarta.annotation.security.PermitAll;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.privacy.ErasureDecisionPanel;
import org.chancery.console.privacy.ErasureFormatter;
import org.chancery.console.privacy.ErasureLinks;
import org.chancery.console.privacy.ErasureRequestBar;
import org.chancery.console.privacy.ErasureSource;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.erasure.ErasureService.LegalBasis;
import org.chancery.engine.api.erasure.ErasureService.State;
import org.chancery.engine.api.erasure.SubjectErasure;
import org.chancery.features.registers.EntryErasureService;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Adds loaded entries to the erasures page, and serves their certificates. The URL has the register, never the key. */
@RestController
@PermitAll
record EntryErasureSource(RegisterContext context, ErasureFormatter formatter)
        implements ErasureSource<SubjectErasure> {

    private static final String CERTIFICATES = "receipts/erasures/entries/";

    private EntryErasureService erasures() {
        return context.engine().service(EntryErasureService.class);
    }

    @GetMapping("/" + CERTIFICATES + "{id}")
    ResponseEntity<byte[]> certificate(@PathVariable String id) {
        return ErasureLinks.download(id, erasures()::certificate);
    }

    @Override
    public Search search() {
        return new Search(
                "register", "registers.erasure.register", "registers.erasure.go", "registers.erasure.subject");
    }

    @Override
    public Component subjectsPanel(String register) {
        UI ui = UI.getCurrent();
        TextField key = new TextField(ui.getTranslation("registers.erasure.key"));
        key.setId("erasure-entry-key");
        return new Section(
                new H2(ui.getTranslation("registers.erasure.title", register)),
                new Paragraph(ui.getTranslation("registers.erasure.text")),
                Widgets.box("search-bar", key),
                new ErasureRequestBar(
                        Stream.of(LegalBasis.values())
                                .filter(reason -> reason != LegalBasis.RETENTION_ENDED)
                                .toList(),
                        ui.getTranslation("erasures.request.send"),
                        context.errors(),
                        reason -> erasures().request(CurrentUser.actor(), register, key.getValue(), reason)));
    }

    @Override
    public List<SubjectErasure> list() {
        return erasures().list(CurrentUser.actor());
    }

    @Override
    public Component subjectLink(SubjectErasure erasure) {
        return ErasureLinks.link(
                erasure.target().scope(), "register", erasure.target().scope());
    }

    @Override
    public ErasureDecisionPanel decisionPanel(SubjectErasure erasure) {
        return new DecisionPanel(this, erasure);
    }

    private static final class DecisionPanel extends ErasureDecisionPanel {

        DecisionPanel(EntryErasureSource source, SubjectErasure erasure) {
            super(source.context.errors(), erasure);
            add(
                    new H2(getTranslation(
                            "registers.erasure.title", erasure.target().scope())),
                    feedback);
            if (!erasure.target().item().isEmpty()) {
                add(new Paragraph(erasure.target().item()));
            }
            add(source.formatter.details(erasure, CERTIFICATES, getLocale()));
            if (erasure.state() == State.REQUESTED) {
                add(decisionControls(
                        getTranslation("registers.erasure.text"),
                        () -> source.erasures().confirm(CurrentUser.actor(), erasure.id()),
                        () -> source.erasures().decline(CurrentUser.actor(), erasure.id())));
            }
        }
    }
}
