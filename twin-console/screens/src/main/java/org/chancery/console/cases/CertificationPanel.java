package org.chancery.console.cases;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.chancery.audit.StructuredMessage;
import org.chancery.audit.conformance.CertificationStatus;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.StructuredMessageParagraph;
import org.chancery.console.shell.TermNameResolver;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.cases.CaseCertificationService;

/** Shows a case's certification: the signatures with their times, the findings and who recorded them. */
class CertificationPanel extends Div {

    private final transient DateTimeFormats time;

    private final Div findings = Widgets.box("findings");
    private final NativeDetails premises = new NativeDetails();
    private final transient List<DeviationItem> items = new ArrayList<>();

    CertificationPanel(DateTimeFormats time) {
        this.time = time;
        addClassName("seal");
        add(Widgets.styled(premises, "premises"));
    }

    void show(String number, CaseCertificationService.Certification certification, DeviationItem.Context context) {
        List<Component> components = new ArrayList<>(List.of(new H2(t("seal.title")), stateBanner(certification)));
        CertificationStatus status = certification.status();
        status.policyError().ifPresent(problem -> components.add(new Paragraph(t("seal.trouble", problem))));
        if (status.required() > 0) {
            components.add(signatureTable(status));
        }
        if (!status.signatures().isEmpty()) {
            components.add(certificateLink(number));
        }
        getChildren()
                .filter(child -> child != findings && child != premises)
                .toList()
                .forEach(this::remove);
        for (int i = 0; i < components.size(); i++) {
            addComponentAtIndex(i, components.get(i));
        }
        if (certification.findings().isEmpty()) {
            remove(findings);
        } else if (findings.getParent().isEmpty()) {
            addComponentAtIndex(components.size(), findings);
        }
        showFindings(certification.findings(), context);
        showPremises(certification.premises(), context.names());
        if (!certification
                .witnesses()
                .isEmpty()) { // below the findings, so that new signatures do not move a field in use
            addComponentAtIndex(indexOf(premises), new CaseWitnessTable(certification.witnesses(), time));
        }
    }

    private void showPremises(List<Map<String, StructuredMessage>> messages, TermNameResolver names) {
        String language = getLocale().getLanguage().equals("en") ? "en" : "zh";
        Div list = new Div(Widgets.styled(new Paragraph(t("seal.premises.text")), "hint"));
        messages.forEach(message -> list.add(new StructuredMessageParagraph(message.get(language), names)));
        premises.setSummaryText(t("seal.premises", messages.size()));
        premises.setContent(list);
        premises.setVisible(!messages.isEmpty());
    }

    /** Leaves unchanged items in place, because the user may be typing in one. */
    private void showFindings(List<CaseCertificationService.Finding> caseFindings, DeviationItem.Context context) {
        boolean same = caseFindings.size() == items.size()
                && IntStream.range(0, caseFindings.size())
                        .allMatch(i -> items.get(i).matches(caseFindings.get(i).ref(), context));
        if (!same) {
            findings.removeAll();
            items.clear();
        }
        for (int i = 0; i < caseFindings.size(); i++) {
            if (!same) {
                items.add(new DeviationItem(context, caseFindings.get(i)));
                findings.add(items.get(i));
            } else if (!items.get(i).isUpToDate(caseFindings.get(i))) {
                DeviationItem updated = new DeviationItem(context, caseFindings.get(i));
                findings.replace(items.set(i, updated), updated);
            }
        }
    }

    private MessageBanner stateBanner(CaseCertificationService.Certification certification) {
        MessageBanner.Kind kind = switch (certification.state()) {
            case CERTIFIED -> MessageBanner.Kind.DONE;
            case DEVIATED, NOT_JUDGED -> MessageBanner.Kind.PROBLEM;
            case UNREAD, OPEN, AWAITING, NO_POLICY -> MessageBanner.Kind.NOTE;
        };
        String since = certification
                .status()
                .since()
                .map(at -> time.dateTimeWithSeconds(at, getLocale()))
                .orElse("");
        MessageBanner banner = new MessageBanner(
                kind, t("seal." + certification.state(), since), t("seal." + certification.state() + ".text"));
        banner.getElement().setAttribute("role", "status"); // a permanent status, not an alert
        banner.getElement().setAttribute("data-seal", certification.state().name());
        return banner;
    }

    private DataTable signatureTable(CertificationStatus status) {
        DataTable rows =
                DataTable.translated("seal.signatures", "seal.witness", "seal.states", "seal.signed", "seal.size");
        for (CertificationStatus.Signature signature : status.signatures()) {
            rows.addRow(
                    new Span(signature.witness()),
                    verdictCell(status, signature),
                    new Span(time.dateTimeWithSeconds(signature.at(), getLocale())),
                    new Span(String.valueOf(signature.size())));
        }
        for (String missing : status.missing()) {
            String reason = status.reasons().containsKey(missing)
                    ? t("seal.missing.why", status.reasons().get(missing))
                    : t("seal.missing");
            rows.addRow(new Span(missing), new Span(reason), new Span("–"), new Span("–"));
        }
        return rows;
    }

    /** Shows the verdict, and any later signature that does not count and thereby retracts it. */
    private Span verdictCell(CertificationStatus status, CertificationStatus.Signature signature) {
        String verdict = t("seal.verdict." + signature.verdict());
        return new Span(status.findRetraction(signature.witness())
                .map(newer -> t(
                        "seal.taken-back",
                        verdict,
                        time.dateTimeWithSeconds(newer.at(), getLocale()),
                        t("seal.verdict." + newer.verdict()),
                        status.reasons().getOrDefault(signature.witness(), t("seal.taken-back.why"))))
                .orElse(verdict));
    }

    private Paragraph certificateLink(String number) {
        Anchor file = Widgets.downloadLink("receipts/" + number + "/certificate", t("seal.certificate"));
        return Widgets.styled(new Paragraph(file, new Span(t("seal.certificate.hint"))), "case-proof");
    }

    private String t(String key, Object... parameters) {
        return getTranslation(key, parameters);
    }
}
