package org.chancery.features.registers.console;

import static org.chancery.console.page.HtmlElements.anchor;
import static org.chancery.console.page.HtmlElements.element;
import static org.chancery.console.page.HtmlElements.emptyState;
import static org.chancery.console.page.HtmlElements.facts;
import static org.chancery.console.page.HtmlElements.notice;
import static org.chancery.console.page.HtmlElements.paragraph;
import static org.chancery.console.page.HtmlElements.searchForm;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.console.page.HtmlPage;
import org.chancery.console.page.HtmlTable;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.engine.api.EngineException;
import org.chancery.features.registers.NoticeDesign;
import org.chancery.features.registers.RegisterService.Entry;
import org.jsoup.nodes.Element;

/** Writes the list of a register's public notices, or one of them. */
record NoticePageWriter(NoticeFormatter formatter, HtmlPage page, LocalDate today) {

    private static final int PAGE_SIZE = 20;
    private static final int MAX_FACT_LENGTH = 300;

    /** The parameter {@code page} counts from 1. */
    void writeList(String query, NoticeIndex.Results found) {
        page.back(NoticeController.ROOT, page.t("public-notices.title"))
                .heading(formatter.register().title())
                .lead(publisher())
                .add(searchForm(
                        formatter.listUrl(""), page.t("public-notices.search"), page.t("registers.search"), query));
        List<Notice> notices = found.notices();
        if (notices.isEmpty()) {
            page.add(emptyState(page.t(query.isEmpty() ? "public-notices.none" : "public-notices.no-match")));
        } else {
            page.add(paragraph(
                    found.exact() ? page.t("public-notices.count", notices.size()) : page.t("public-notices.closest")));
            addPage(query, notices);
        }
        if (!found.complete()) {
            page.add(paragraph(anchor(registerUrl(), page.t("public-notices.older", NoticeController.MAX_NOTICES))));
        }
        page.add(element(
                "p",
                "pager",
                anchor(formatter.listUrl("/list.csv", "q", query), page.t("public-notices.csv")),
                anchor(
                        formatter.listUrl(
                                "/feed.atom",
                                "q",
                                query,
                                "language",
                                page.locale().getLanguage()),
                        page.t("public-notices.feed"))));
    }

    private void addPage(String query, List<Notice> notices) {
        int last = Math.ceilDiv(notices.size(), PAGE_SIZE);
        String requested = page.parameter("page");
        int number = requested.matches("[1-9]\\d{0,5}") ? Math.min(last, Integer.parseInt(requested)) : 1;
        Element list = element("ul", "public-notices");
        notices.stream()
                .skip((number - 1L) * PAGE_SIZE)
                .limit(PAGE_SIZE)
                .forEach(notice -> list.appendChild(item(notice)));
        Element pager = element("div", "pager");
        if (number > 1) {
            pager.appendChild(
                    anchor(formatter.listUrl("", "q", query, "page", number - 1), page.t("registers.previous-page")));
        }
        if (number < last) {
            pager.appendChild(
                    anchor(formatter.listUrl("", "q", query, "page", number + 1), page.t("registers.next-page")));
        }
        page.add(list, pager);
    }

    private Element item(Notice notice) {
        Entry entry = notice.entry();
        Element item = element("li", "", element("h2", "", anchor(formatter.url(entry), formatter.title(entry))));
        formatter.warnings(notice, today).forEach(text -> item.appendChild(element("p", "notice-title", text)));
        return item.appendChild(facts(formatter.facts(entry, formatter.design().columns()).stream()
                        .map(fact -> Map.entry(fact.getKey(), HtmlTable.abbreviate(fact.getValue())))
                        .toList())
                .attr("class", "columns"));
    }

    /** @throws EngineException.NotFound if the register has never had the key */
    void writeNotice(String key) {
        RegisterContext context = formatter.context();
        Notice notice = Notice.get(
                context.registers(), registerName(), key, today, context.time().zone());
        Entry entry = notice.entry();
        page.back(formatter.listUrl(""), formatter.register().title())
                .heading(formatter.title(entry))
                .lead(publisher());
        formatter
                .state(notice, today)
                .ifPresentOrElse(
                        text -> page.add(notice(MessageBanner.Kind.NOTE, text, "")),
                        () -> formatter.design().actions().forEach(action -> addAction(action, entry)));
        notice.next()
                .ifPresent(next -> page.add(paragraph(anchor(
                        entryUrl(key, next.validFrom()),
                        formatter.upcoming(notice).orElseThrow()))));
        formatter.design().attachments().forEach(field -> addAttachment(field, entry));
        page.add(details(entry));
        formatter.design().fields().stream()
                .filter(field -> !isContinuation(field) && isLongText(wholeText(entry, field)))
                .forEach(field -> page.add(longText(field, entry)));
        page.add(paragraph(anchor(entryUrl(key, ""), page.t("public-notices.proof"))));
    }

    /** A text of several lines or sentences is too long for the list of facts. */
    private static boolean isLongText(String value) {
        return value.strip().contains("\n") || value.length() > MAX_FACT_LENGTH;
    }

    /** A value has at most 4,000 characters, so {@code text2} to {@code text9} continue the field {@code text}. */
    private boolean isContinuation(String field) {
        return field.matches(".+[2-9]") && formatter.design().fields().contains(field.substring(0, field.length() - 1));
    }

    private String wholeText(Entry entry, String field) {
        return formatter.design().fields().stream()
                .filter(part -> part.matches(Pattern.quote(field) + "[2-9]?"))
                .map(part -> formatter.value(entry, part))
                .collect(Collectors.joining("\n"))
                .strip();
    }

    private Element longText(String field, Entry entry) {
        Element section = element(
                "section", "notice-text", element("h2", "", formatter.register().label(field)));
        wholeText(entry, field)
                .lines()
                .filter(line -> !line.isBlank())
                .forEach(line -> section.appendChild(paragraph(line).attr("translate", "no")));
        return section;
    }

    private void addAction(NoticeDesign.Action action, Entry entry) {
        if (!action.isOffered(entry.values(), today)) {
            return;
        }
        formatter.context().engine().models().services().stream()
                .filter(service -> service.key().equals(action.service()))
                .forEach(service -> {
                    String url = RegisterPageWriter.withQuery(
                            "apply/form/" + service.key(), "register", registerName(), "key", entry.key());
                    Element offer = element(
                            "div",
                            "notice-action",
                            anchor(url, ModelTextCache.localize(service.titles(), page.locale()))
                                    .attr("class", "action primary"));
                    formatter
                            .facts(entry, action.until().stream().toList())
                            .forEach(until -> offer.appendChild(
                                    paragraph(page.t("list.member", until.getKey(), until.getValue()))));
                    page.add(offer);
                });
    }

    /** Names the field only if the reader must tell several files apart. */
    private void addAttachment(String field, Entry entry) {
        formatter
                .context()
                .registers()
                .findAttachment(registerName(), entry.key(), entry.version(), field)
                .ifPresent(file -> {
                    String text =
                            page.t("public-notices.attachment", file.type().name(), Math.ceilDiv(file.size(), 1024));
                    if (formatter.design().attachments().size() > 1) {
                        text = page.t("list.member", formatter.register().label(field), text);
                    }
                    String url = formatter.listUrl("/attachment", "key", entry.key(), "field", field);
                    page.add(element("div", "notice-action", anchor(url, text).attr("class", "action")));
                });
    }

    private Element details(Entry entry) {
        Element details = facts(List.of());
        for (String field : formatter.design().fields()) {
            String value = wholeText(entry, field);
            if (!value.isEmpty() && !isContinuation(field) && !isLongText(value)) {
                Element row = details.appendElement("div");
                row.appendElement("dt").text(formatter.register().label(field));
                row.appendChild(
                        formatter.design().links().contains(field) && value.matches("https://[\\w.:-]+([/?#]\\S*)?")
                                ? element("dd", "", anchor(value, value).attr("rel", "noreferrer"))
                                : element("dd", "", value));
            }
        }
        return details;
    }

    private String publisher() {
        return page.t(
                "public-notices.publisher",
                page.departmentName(formatter.register().declaration().custodian()));
    }

    private String registerName() {
        return formatter.register().declaration().name();
    }

    private String registerUrl() {
        return PublicRegisterController.ROOT + "/" + registerName();
    }

    /** @param day empty for today */
    private String entryUrl(String key, Object day) {
        return RegisterPageWriter.withQuery(registerUrl() + "/entry", "key", key, "on", day);
    }
}
