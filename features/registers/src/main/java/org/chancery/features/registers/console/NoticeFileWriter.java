package org.chancery.features.registers.console;

import java.io.IOException;
import java.io.Writer;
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
    private static final String SEPARATOR = " · ";

    /** Leaves numbers and dates unformatted, so that a spreadsheet can calculate with them. */
    void writeCsv(List<Notice> notices, Writer out) throws IOException {
        List<String> fields = formatter.shownFields();
        out.write('\uFEFF');
        out.write(CsvBuilder.formatRow(Stream.concat(
                        fields.stream().map(formatter.register()::label),
                        Stream.of(t("public-notices.state"), t("public-notices.updated")))
                .toArray()));
        for (Notice notice : notices) {
            out.write(CsvBuilder.formatRow(Stream.concat(
                            fields.stream().map(field -> cell(notice.entry(), field)),
                            Stream.of(
                                    formatter.warnings(notice, today).collect(Collectors.joining(SEPARATOR)),
                                    formatter.context().time().toLocalDate(notice.changedAt())))
                    .toArray()));
        }
    }

    private Object cell(Entry entry, String field) {
        return entry.values().get(field) instanceof BigDecimal number
                ? new BigDecimal(number.toPlainString())
                : formatter.register().value(entry, field);
    }

    /** Returns an Atom feed (RFC 4287). Each change has its own id, so that a reader shows it as news. */
    String toAtom(String query, List<Notice> notices) {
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
                        .map(Notice::changedAt)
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
            String url = base + formatter.url(notice.entry());
            addHeader(entry, url + "#" + notice.changedAt(), url, formatter.title(notice.entry()), notice.changedAt());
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

    private String summary(Notice notice) {
        return Stream.concat(
                        formatter.warnings(notice, today),
                        formatter.facts(notice.entry(), formatter.design().columns()).stream()
                                .map(fact -> t("list.member", fact.getKey(), fact.getValue())))
                .collect(Collectors.joining(SEPARATOR));
    }

    private String t(String key, Object... arguments) {
        return formatter.context().messages().getTranslation(key, formatter.locale(), arguments);
    }
}
