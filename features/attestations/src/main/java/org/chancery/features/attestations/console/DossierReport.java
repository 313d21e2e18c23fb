package org.chancery.features.attestations.console;

import static org.chancery.console.page.HtmlElements.anchor;
import static org.chancery.console.page.HtmlElements.element;
import static org.chancery.console.page.HtmlElements.facts;
import static org.chancery.console.page.HtmlElements.list;
import static org.chancery.console.page.HtmlElements.paragraph;
import static org.chancery.console.page.HtmlElements.section;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.console.page.HtmlPage;
import org.chancery.console.shell.CaseWording;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.features.attestations.OfficeService;
import org.chancery.features.attestations.SignatureService;
import org.chancery.features.attestations.pki.BuiltInSeals;
import org.jsoup.nodes.Element;

/** Writes what a dossier has and what that proves, in plain Chinese and English. */
final class DossierReport {

    private static final String STYLE =
            "body{font:16px/1.5 sans-serif;max-width:48rem;margin:2rem auto;padding:0 1rem}dt{font-weight:bold}article+article{border-top:2px solid;break-before:page}";

    private final AttestationScreenContext context;
    private final CaseService.View view;
    private final List<CaseService.Step> steps;
    private final List<Function<HtmlPage, Element>> items = new ArrayList<>();
    private int omitted;

    DossierReport(AttestationScreenContext context, Actor user, String caseNumber) {
        this.context = context;
        view = context.engine().cases().view(user, caseNumber);
        steps = context.engine().cases().auditTrail(user, caseNumber);
    }

    void addAttachment(String path, DocumentService.Document attachment) {
        items.add(page ->
                toItem(path, attachment.name(), List.of(page.t("report.attached", format(attachment.at(), page)))));
    }

    void addDocument(String path, SignatureService.Summary document, SignatureService.Content content) {
        items.add(page -> {
            List<String> lines = new ArrayList<>();
            for (String signer : document.signers()) {
                String name = context.signerName(document.definitionId(), signer, page.locale());
                Optional<SignatureService.PartySignature> signed = content.signatures().stream()
                        .filter(one -> one.signer().equals(signer))
                        .findFirst();
                if (document.signed().containsKey(signer) && signed.isPresent()) {
                    lines.add(page.t(
                            signed.get().signature().canBeSynced() ? "report.signed.synced" : "report.signed",
                            name,
                            format(document.signed().get(signer), page)));
                } else {
                    lines.add(page.t(signed.isPresent() ? "report.blocked" : "signing.unsigned", name));
                }
            }
            document.sealed()
                    .forEach((alias, at) -> lines.add(
                            page.t("signing.sealed", context.sealName(alias, page.locale()), format(at, page))));
            return toItem(path, context.documentTitle(document.definitionId(), document.name(), page.locale()), lines);
        });
    }

    /** @param count the attachments or texts that are hidden from the user, withdrawn or erased */
    void addOmitted(int count) {
        omitted += count;
    }

    private static Element toItem(String path, String title, List<String> lines) {
        return element("li", "", anchor(path, title), list("ul", lines));
    }

    private String format(Instant time, HtmlPage page) {
        return context.time().dateTimeWithSeconds(time, page.locale());
    }

    String toHtml(OfficeService.Office office) {
        Element body = new Element("body");
        Stream.of(MessageBundles.CHINESE, MessageBundles.ENGLISH)
                .forEach(locale -> body.appendChild(
                        write(new HtmlPage(context.messages(), locale, name -> Optional.empty()), office)));
        return "<!doctype html><html lang=\"zh-CN\"><meta charset=\"utf-8\">"
                + HtmlPage.toHtml(element("title", "", view.summary().number())) + "<style>" + STYLE + "</style>"
                + HtmlPage.toHtml(body) + "</html>";
    }

    private Element write(HtmlPage page, OfficeService.Office office) {
        CaseService.Summary summary = view.summary();
        page.heading(page.t("report.title", summary.number()))
                .add(facts(List.of(
                        Map.entry(
                                page.t("report.service"),
                                context.models()
                                        .get(view.definitionId(), page.locale())
                                        .getOrDefault("title", summary.service())),
                        Map.entry(
                                page.t("report.status"),
                                CaseWording.status(
                                        context.models().get(view.definitionId(), page.locale()),
                                        summary.status(),
                                        page::t)),
                        Map.entry(page.t("report.started"), format(summary.started(), page)),
                        Map.entry(
                                page.t("report.exported"),
                                format(office.clock().instant(), page) + " ("
                                        + context.time().zone() + ")"),
                        Map.entry(page.t("report.office"), office.url()))));
        Element documents = new Element("ul");
        items.forEach(item -> documents.appendChild(item.apply(page)));
        page.add(section(
                page.t("report.documents"), items.isEmpty() ? paragraph(page.t("report.documents.none")) : documents));
        if (omitted > 0) {
            page.add(paragraph(page.t("report.omitted", omitted)));
        }
        List<String> history = steps.stream()
                .filter(step -> step.transition().equals("completed")
                        && !step.actor().isEmpty()
                        && !step.elementName().isEmpty())
                .map(step -> page.t(
                        "report.step",
                        format(step.at(), page),
                        context.models()
                                .elementName(view.definitionId(), step.element(), step.elementName(), page.locale()),
                        Long.toString(step.leaf())))
                .toList();
        List<String> limits =
                new ArrayList<>(page.t("report.limits.text").lines().toList());
        if (office.seals() instanceof BuiltInSeals) {
            limits.add(page.t("report.built-in"));
        }
        if (office.ownTime()) {
            limits.add(page.t("report.own-time"));
        }
        page.add(
                section(page.t("report.history"), list("ol", history)),
                section(
                        page.t("report.verify"),
                        list("ol", page.t("report.verify.text").lines().toList())),
                section(page.t("report.limits"), list("ul", limits)));
        return page.content().tagName("article").attr("lang", page.locale().toLanguageTag());
    }
}
