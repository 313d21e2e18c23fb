package org.chancery.features.registers.console;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.shell.CsvBuilder;
import org.chancery.features.registers.RegisterService.Entry;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;

/**
 * Writes a list of public notices as a file.
 *
 * @param base the application's address, with a final slash
 */
record NoticeFileWriter(NoticeFormatter formatter, String base, LocalDate today) {

    private static final int MAX_FEED_ENTRIES = 50;

    /** Leaves numbers and dates unformatted, so that a spreadsheet can calculate with them. */
    byte[] toCsv(List<Entry> notices) {
        List<String> fields = formatter.shownFields();
        CsvBuilder csv = new CsvBuilder()
                .row(Stream.concat(
                                fields.stream().map(formatter.register()::label),
                                Stream.of(t("public-notices.state"), t("public-notices.updated")))
                        .toArray());
        for (Entry notice : notices) {
            csv.row(Stream.concat(
                            fields.stream().map(field -> cell(notice, field)),
                            Stream.of(
                                    formatter.state(notice, today),
                                    formatter.context().time().toLocalDate(notice.recordedAt())))
                    .toArray());
        }
        return csv.toBytes();
    }

    private Object cell(Entry notice, String field) {
        return notice.values().get(field) instanceof BigDecimal number
                ? new BigDecimal(number.toPlainString())
                : formatter.register().value(notice, field);
    }

    /** Returns an Atom feed (RFC 4287). Each version has its own id, so that a reader shows a change as news. */
    String toAtom(String query, List<Entry> notices) {
        Document document = Parser.xmlParser().parseInput("<?xml version='1.0' encoding='UTF-8'?>", "");
        String list = base + formatter.listUrl("", "q", query);
        Element feed = document.appendElement("feed")
                .attr("xmlns", "http://www.w3.org/2005/Atom")
                .attr("xml:lang", formatter.locale().toLanguageTag());
        addHeader(
                feed,
                list,
                list,
                (formatter.register().title() + " " + query).strip(),
                notices.stream()
                        .map(Entry::recordedAt)
                        .max(Comparator.naturalOrder())
                        .orElse(Instant.EPOCH));
        feed.appendElement("link")
                .attr("rel", "self")
                .attr(
                        "href",
                        base
                                + formatter.listUrl(
                                        "/feed.atom",
                                        "q",
                                        query,
                                        "language",
                                        formatter.locale().getLanguage()));
        String custodian = formatter.register().declaration().custodian();
        feed.appendElement("author")
                .appendElement("name")
                .text(formatter
                        .context()
                        .messages()
                        .find("org." + custodian, formatter.locale())
                        .orElse(custodian));
        notices.stream().limit(MAX_FEED_ENTRIES).forEach(notice -> {
            Element entry = feed.appendElement("entry");
            String url = base + formatter.url(notice);
            addHeader(entry, url + "#version-" + notice.version(), url, formatter.title(notice), notice.recordedAt());
            entry.appendElement("summary").text(summary(notice));
        });
        return document.outerHtml();
    }

    private static void addHeader(Element parent, String id, String url, String title, Instant updated) {
        parent.appendElement("id").text(id);
        parent.appendElement("title").text(title);
        parent.appendElement("updated").text(updated.toString());
        parent.appendElement("link").attr("href", url);
    }

    private String summary(Entry notice) {
        return Stream.concat(
                        formatter.state(notice, today).stream(),
                        formatter.facts(notice, formatter.design().columns()).stream()
                                .map(fact -> t("list.member", fact.getKey(), fact.getValue())))
                .collect(Collectors.joining(" · "));
    }

    private String t(String key, Object... arguments) {
        return formatter.context().messages().getTranslation(key, formatter.locale(), arguments);
    }
}
