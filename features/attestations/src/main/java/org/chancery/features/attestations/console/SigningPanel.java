package org.chancery.features.attestations.console;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Pre;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.server.VaadinServletRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.PasskeySigner;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.features.attestations.SignatureService;
import org.chancery.features.attestations.SignatureService.Summary;
import org.chancery.features.attestations.pki.PasskeySignature;

/** Shows a case's prepared documents with their signatures, and lets a party sign with a passkey. */
class SigningPanel extends Div implements ConsoleModule.CasePanel {

    private final transient AttestationScreenContext context;
    private final transient PasskeySigner passkeys;
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div content = new Div();
    private transient List<Summary> shown = List.of();

    SigningPanel(AttestationScreenContext context, PasskeySigner passkeys) {
        this.context = context;
        this.passkeys = passkeys;
        addClassName("signing");
        add(feedback, content);
        setVisible(false);
    }

    @Override
    public void show(CaseService.Summary summary, boolean current) {
        show(summary.number(), current ? context.signatures().list(CurrentUser.actor(), summary.number()) : List.of());
    }

    /** Leaves out the versions that a later one has replaced. */
    void show(String caseNumber, List<Summary> documents) {
        if (!documents.equals(shown)) {
            shown = documents;
            setVisible(!documents.isEmpty());
            content.removeAll();
            Map<String, Summary> latest = new LinkedHashMap<>();
            documents.forEach(document -> latest.put(document.name(), document));
            latest.values().forEach(document -> content.add(toSection(caseNumber, document)));
        }
    }

    @Override
    public ConsoleModule.Placement placement() {
        return ConsoleModule.Placement.ACTIONS;
    }

    private Section toSection(String caseNumber, Summary document) {
        Locale locale = getLocale();
        UnorderedList states = new UnorderedList();
        for (String signer : document.signers()) {
            String name = context.signerName(document.definitionId(), signer, locale);
            states.add(new ListItem(Optional.ofNullable(document.signed().get(signer))
                    .map(at -> getTranslation(
                            "signing.signed", name, context.time().dateTime(at, locale)))
                    .orElseGet(() -> getTranslation("signing.unsigned", name))));
        }
        document.sealed()
                .forEach((alias, at) -> states.add(new ListItem(getTranslation(
                        "signing.sealed",
                        context.sealName(alias, locale),
                        context.time().dateTime(at, locale)))));
        Div text = new Div();
        Runnable read = () -> context.errors().reportIn(text, () -> showText(text, caseNumber, document));
        if (document.canSign()) {
            read.run();
        } else { // on request, because reading it is recorded in other people's trackers
            text.add(new ActionButton(getTranslation("signing.read"), read));
        }
        return new Section(
                new H2(context.documentTitle(document.definitionId(), document.name(), locale)), states, text);
    }

    private void showText(Div area, String caseNumber, Summary document) {
        SignatureService.Content content = context.signatures().get(CurrentUser.actor(), caseNumber, document.number());
        Pre text = Widgets.styled(new Pre(content.text()), "signed-text");
        text.getElement().setAttribute("translate", "no").setAttribute("tabindex", "-1");
        area.removeAll();
        area.add(text);
        if (!document.canSign()) {
            text.getElement().callJsFunction("focus");
        } else if (passkeys.hasValidPasskey(CurrentUser.get().account())) {
            area.add(
                    new Paragraph(getTranslation("signing.text")),
                    new ActionButton(getTranslation("signing.sign"), () -> sign(caseNumber, document, content))
                            .primary());
        } else {
            area.add(
                    new Paragraph(getTranslation("signing.no-passkey")),
                    new Paragraph(new Anchor("account", getTranslation("signing.add-passkey"))));
        }
    }

    private void sign(String caseNumber, Summary document, SignatureService.Content content) {
        PasskeySigner.SigningRequest request = passkeys.requestSignature(
                CurrentUser.get().account(),
                VaadinServletRequest.getCurrent(),
                PasskeySignature.challenge(content.bytes()));
        getElement()
                .executeJs(PasskeySigner.SigningRequest.SCRIPT, request.options())
                .then(
                        String.class,
                        response -> feedback.report(context.errors(), () -> {
                            PasskeySigner.Signature made = request.verifier()
                                    .apply(response)
                                    .orElseThrow(() -> new EngineException.NotPermitted("signature.wrong", Map.of()));
                            context.signatures()
                                    .sign(
                                            CurrentUser.actor(),
                                            caseNumber,
                                            document.number(),
                                            new PasskeySignature(
                                                    made.publicKey(),
                                                    made.authenticatorData(),
                                                    made.clientData(),
                                                    made.signature()));
                            show(caseNumber, context.signatures().list(CurrentUser.actor(), caseNumber));
                            submitTask(caseNumber, document);
                        }),
                        failure -> feedback.show(MessageBanner.problem(
                                getTranslation("signing.cancelled"), getTranslation("signing.cancelled.text"))));
    }

    /** Completes the task that asked for the signature, unless it has questions too. */
    private void submitTask(String caseNumber, Summary document) {
        Optional<String> task = context.signatures().findSigningTask(CurrentUser.actor(), caseNumber, document.name());
        task.ifPresent(id -> context.engine().tasks().complete(CurrentUser.actor(), id, Map.of()));
        feedback.show(MessageBanner.done(
                getTranslation("signing.done"), task.isPresent() ? "" : getTranslation("signing.done.text")));
        task.flatMap(_ -> getUI()).ifPresent(page -> page.navigate("case/" + caseNumber)); // the task's page is gone
    }
}
