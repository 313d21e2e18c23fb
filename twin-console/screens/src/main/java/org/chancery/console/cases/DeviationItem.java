package org.chancery.console.cases;

import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.StructuredMessageParagraph;
import org.chancery.console.shell.TermNameResolver;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseCertificationService;
import org.chancery.ledger.TextSanitizer;

/** Shows one finding of a case. Authorised users can propose a reason for it or confirm another user's proposal. */
class DeviationItem extends Div {

    /** State shared by all items of a case. */
    record Context(
            CaseCertificationService certification,
            String number,
            String definitionId,
            ErrorMessages errors,
            DateTimeFormats time,
            DisplayNameResolver people,
            UnsentReasons unsentReasons,
            TermNameResolver names) {}

    private final transient Context context;
    private final transient CaseCertificationService.Finding finding;
    private final Div feedback = new Div();

    DeviationItem(Context context, CaseCertificationService.Finding finding) {
        this.context = context;
        this.finding = finding;
        addClassName("finding");
        String language = getLocale().getLanguage().equals("en") ? "en" : "zh";
        String element = finding.ref().element();
        Paragraph location = new Paragraph(t(
                finding.deviation() ? "finding.deviation" : "finding.notjudged",
                element.isEmpty()
                        ? "–"
                        : TextSanitizer.sanitize(
                                context.names().elementName(element).orElse(element)),
                String.valueOf(finding.ref().leaf())));
        location.addClassName("finding-place");
        add(location, new StructuredMessageParagraph(finding.messages().get(language), context.names()), signedText());
        if (finding.deviation()) {
            finding.recorded().ifPresentOrElse(this::showRecorded, this::showOpen);
        }
    }

    /** Returns whether this item is for the same location, case number and model. */
    boolean matches(CaseCertificationService.FindingRef location, Context other) {
        return finding.ref().equals(location)
                && context.number().equals(other.number())
                && context.definitionId().equals(other.definitionId());
    }

    /** Returns whether this item already shows the given state of the finding. */
    boolean isUpToDate(CaseCertificationService.Finding now) {
        return finding.equals(now);
    }

    /** Shows the text exactly as witnesses sign it, for comparison with a certificate. */
    private Paragraph signedText() {
        Paragraph raw = new Paragraph(
                new Code(TextSanitizer.sanitize(finding.messages().get("en").plain())));
        raw.addClassName("as-signed");
        raw.getElement().setAttribute("lang", "en");
        return raw;
    }

    private void showRecorded(CaseCertificationService.Confirmation confirmation) {
        Optional<CaseCertificationService.Proposal> confirmed = finding.proposals().stream()
                .filter(one -> one.leaf() == confirmation.proposal())
                .findFirst();
        Div inset = Widgets.box("inset");
        inset.add(new Paragraph(t("finding.recorded", String.valueOf(confirmation.leaf()))));
        confirmed.ifPresent(one -> inset.add(reasonBlock(one)));
        inset.add(
                new Paragraph(t("finding.confirmed", formatPerson(confirmation.by()), formatTime(confirmation.by()))));
        add(inset);
    }

    private void showOpen() {
        boolean authorised = CurrentUser.actor().hasAnyRole(Actor.Role.AUDITOR, Actor.Role.ADMINISTRATOR);
        finding.proposals().forEach(proposal -> {
            Div inset = Widgets.box("inset", reasonBlock(proposal));
            if (authorised) {
                boolean own = proposal.by().id().equals(CurrentUser.actor().personId());
                inset.add(own ? new Paragraph(t("finding.own")) : confirmButton(proposal));
            }
            add(inset);
        });
        add(feedback);
        if (authorised) {
            add(proposalForm());
        } else {
            add(new Paragraph(t("finding.open")));
        }
    }

    private Div reasonBlock(CaseCertificationService.Proposal proposal) {
        Paragraph text =
                new Paragraph(TextSanitizer.sanitize(InterventionFormatter.formatReason(proposal.reason(), this::t)));
        text.addClassName("ground");
        return new Div(text, new Paragraph(t("finding.given", formatPerson(proposal.by()), formatTime(proposal.by()))));
    }

    private NativeButton confirmButton(CaseCertificationService.Proposal proposal) {
        return button(
                "finding.confirm",
                "primary",
                () -> context.certification()
                        .confirm(CurrentUser.actor(), context.number(), finding.ref(), proposal.leaf()));
    }

    private Div proposalForm() {
        LabelledField field = LabelledField.reasonInput(
                "ground-" + Integer.toHexString(finding.ref().hashCode()),
                t("finding.ground"),
                t("finding.ground.hint"),
                context.unsentReasons().get(finding.ref()),
                text -> context.unsentReasons().put(finding.ref(), text));
        NativeButton propose = button("finding.propose", "plain", () -> {
            context.certification()
                    .propose(
                            CurrentUser.actor(),
                            context.number(),
                            finding.ref(),
                            context.unsentReasons().get(finding.ref()));
            context.unsentReasons().put(finding.ref(), "");
            field.clear();
        });
        return new Div(field, propose);
    }

    private NativeButton button(String key, String style, Runnable action) {
        NativeButton button = Widgets.styled(new NativeButton(t(key)), "action", style);
        button.addClickListener(click -> {
            feedback.removeAll();
            try {
                action.run();
                feedback.add(MessageBanner.done(t("finding.done"), t("finding.done.text")));
            } catch (EngineException error) {
                feedback.add(context.errors().banner(error, t("finding.unacceptable"), getLocale()));
            }
        });
        return button;
    }

    private String formatPerson(CaseCertificationService.Person person) {
        String name = context.people().name(person.id(), getLocale()).orElseGet(() -> t("person.unnamed"));
        return t("person.of", name, t("role." + person.role()));
    }

    private String formatTime(CaseCertificationService.Person person) {
        return context.time().dateTime(person.at(), getLocale());
    }

    private String t(String key, Object... parameters) {
        return getTranslation(key, parameters);
    }
}
