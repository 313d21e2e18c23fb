package org.chancery.features.registers.console;

import static org.chancery.console.page.HtmlElements.anchor;
import static org.chancery.console.page.HtmlElements.element;
import static org.chancery.console.page.HtmlElements.emptyState;
import static org.chancery.console.page.HtmlElements.facts;
import static org.chancery.console.page.HtmlElements.field;
import static org.chancery.console.page.HtmlElements.form;
import static org.chancery.console.page.HtmlElements.input;
import static org.chancery.console.page.HtmlElements.notice;
import static org.chancery.console.page.HtmlElements.paragraph;
import static org.chancery.console.page.HtmlElements.section;
import static org.chancery.console.page.HtmlElements.text;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.console.page.HtmlPage;
import org.chancery.console.page.HtmlTable;
import org.chancery.console.shell.MessageBanner;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.RegisterField;
import org.chancery.features.registers.RegisterService;
import org.chancery.features.registers.RegisterService.Entry;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;

/**
 * Shows an entry, or that there is none. The URL has its {@code key}, and optionally the day {@code on} which a version
 * applied, the time {@code by} which it was recorded or its number {@code version}, and the version {@code before} which the history starts.
 */
final class RegisterEntryWriter extends RegisterPageWriter {

    /** Less than the service's page, which therefore also has the version before the last one shown. */
    private static final int HISTORY_SIZE = 10;

    private final RegisterService registers;
    private final String key;

    RegisterEntryWriter(RegisterContext context, HtmlPage page, Actor reader, String name) {
        super(context, page, reader, name);
        this.registers = context.registers();
        this.key = page.parameter("key");
    }

    static boolean isKey(String text) {
        return !text.isBlank() && text.length() <= RegisterDeclaration.MAX_KEY_LENGTH;
    }

    /** Parses an ISO 8601 value with a four-digit year; empty if it is invalid. */
    static <T> Optional<T> parseTime(String text, Function<String, T> parser) {
        try {
            return Optional.of(text).filter(_ -> text.matches("\\d{4}-.*")).map(parser);
        } catch (DateTimeParseException invalid) {
            return Optional.empty();
        }
    }

    void write() {
        if (!isKey(key)) {
            throw new EngineException.NotFound("entry", "");
        }
        String name = declaration.name();
        Optional<Entry> current = registers.find(reader, name, key, Optional.empty(), Optional.empty());
        List<Entry> newest = registers.history(reader, name, key, Integer.MAX_VALUE);
        boolean past = !page.parameter("on").isEmpty() || !page.parameter("by").isEmpty();
        String absent = declaration.personal() ? "registers.personal.absent" : "registers.absent";
        page.back(url(""), formatter.title()).heading(declaration.personal() ? t("registers.personal.entry") : key);
        if (declaration.notice().isPresent() && !newest.isEmpty()) {
            page.add(paragraph(noticeLink(withQuery("/notice", "key", key), "public-notices.read")));
        }
        if (registers.isHeld(reader, name, key)) {
            page.add(notice(MessageBanner.Kind.NOTE, t("registers.held"), t("registers.held.text")));
        }
        Element today = section(
                t("registers.current"),
                current.map(entry -> version(entry, !past))
                        .orElseGet(() -> emptyState(t(newest.isEmpty() ? absent : "registers.not-yet"))));
        newest.stream()
                .filter(later -> later.version() > current.map(Entry::version).orElse(0))
                .min(Comparator.comparing(Entry::validFrom))
                .ifPresent(next -> today.appendChild(paragraph(anchor(
                        versionUrl(next),
                        t(next.closed() ? "registers.closed-from" : "registers.upcoming", next.validFrom())))));
        page.add(today.addClass("entry-current"));
        if (!newest.isEmpty()) {
            String before = page.parameter("before");
            page.add(
                    asOf(past),
                    history(
                            before.matches("[1-9]\\d{0,8}")
                                    ? registers.history(reader, name, key, Integer.parseInt(before))
                                    : newest));
        }
        if (!declaration.personal()) {
            page.add(extract(newest.isEmpty()));
        }
    }

    private Element version(Entry entry, boolean withFileCheck) {
        Element version = new Element("div");
        if (entry.closed()) {
            version.appendChild(notice(
                    MessageBanner.Kind.NOTE,
                    t("registers.closed-from", entry.validFrom()),
                    t("registers.closed.text")));
        }
        version.appendChild(facts(formatter.fields().stream()
                        .map(field -> Map.entry(field.label(), orDash(formatter.value(entry, field.key()))))
                        .toList()))
                .appendChild(element(
                        "p",
                        "muted",
                        t("registers.version.text", entry.version(), entry.validFrom(), recordedAt(entry))));
        declaration
                .fileHash()
                .map(entry.values()::get)
                .filter(hash -> withFileCheck)
                .ifPresent(hash -> version.appendChild(fileCheck(hash.toString(), entry.version())));
        return version;
    }

    /** Creates the control with which {@code registers.js} compares a file's SHA-256. The file stays in the browser. */
    private Element fileCheck(String hash, int version) {
        Element control = field(
                        t("registers.file"),
                        t("registers.file.hint"),
                        new Element("input").id("file-check").attr("type", "file"))
                .attr("class", "register-file")
                .attr("data-hash", hash);
        Stream.of("same", "different", "failed")
                .forEach(result -> control.attr("data-" + result, t("registers.file." + result, version)));
        return control.appendChild(new Element("p").attr("role", "status"));
    }

    private Element asOf(boolean requested) {
        Optional<LocalDate> on = parseTime(page.parameter("on"), LocalDate::parse);
        Optional<Instant> by = parseTime(page.parameter("by"), Instant::parse)
                .or(() -> parseTime(page.parameter("by"), this::endOfSecond));
        Element section = section(t("registers.as-of"), asOfForm(on, by)).addClass("entry-as-of");
        if (!requested) {
            return section;
        }
        Element result = on.isPresent() == page.parameter("on").isEmpty()
                        || by.isPresent() == page.parameter("by").isEmpty()
                ? notice(MessageBanner.Kind.PROBLEM, t("registers.bad-time"), "")
                : pastVersion(on, by);
        return section.appendChild(result.attr("tabindex", "-1").attr("autofocus", true));
    }

    private Element pastVersion(Optional<LocalDate> on, Optional<Instant> by) {
        String number = page.parameter("version");
        try {
            Optional<Entry> found = number.matches("[1-9]\\d{0,8}")
                    ? registers.history(reader, declaration.name(), key, Integer.parseInt(number) + 1).stream()
                            .findFirst()
                    : registers.find(reader, declaration.name(), key, on, by);
            return found.map(entry -> version(entry, true)).orElseGet(() -> emptyState(t("registers.absent-then")));
        } catch (EngineException.InvalidInput tooRecent) {
            return notice(MessageBanner.Kind.PROBLEM, t("registers.too-recent"), "");
        }
    }

    private Element asOfForm(Optional<LocalDate> on, Optional<Instant> by) {
        String moment = by.map(
                        value -> LocalDateTime.ofInstant(value, context.time().zone())
                                .truncatedTo(ChronoUnit.SECONDS)
                                .toString())
                .orElse("");
        return form(
                        url("/entry"),
                        t("registers.show"),
                        input("entry-key", "key", key).attr("type", "hidden"),
                        field(
                                t("registers.on"),
                                t("registers.on.hint"),
                                input(
                                                "entry-on",
                                                "on",
                                                on.map(LocalDate::toString).orElse(""))
                                        .attr("type", "date")),
                        field(
                                t("registers.by"),
                                t("registers.by.hint"),
                                input("entry-by", "by", moment)
                                        .attr("type", "datetime-local")
                                        .attr("step", "1")))
                .addClass("register-form");
    }

    /** The history shows whole seconds, and entering one of them must find its version. */
    private Instant endOfSecond(String localTime) {
        return LocalDateTime.parse(localTime)
                .withNano(999_000_000)
                .atZone(context.time().zone())
                .toInstant();
    }

    private Element history(List<Entry> versions) {
        HtmlTable table = new HtmlTable(
                t("registers.history"),
                List.of(
                        t("registers.version"),
                        t("registers.valid-from"),
                        t("registers.recorded"),
                        t("registers.changes")));
        for (int i = 0; i < Math.min(versions.size(), HISTORY_SIZE); i++) {
            Entry entry = versions.get(i);
            Element recorded = element("div", "", recordedAt(entry));
            source(entry).ifPresent(source -> recorded.appendChild(paragraph(source)));
            table.addRow(List.of(
                    anchor(versionUrl(entry), entry.version() + " · " + t("registers.change." + entry.change())),
                    text(entry.validFrom().toString()),
                    recorded,
                    changes(entry, versions.stream().skip(i + 1L).findFirst())));
        }
        Element pager = element("div", "pager");
        if (!page.parameter("before").isEmpty()) {
            pager.appendChild(anchor(url("/entry", "key", key), t("registers.newest")));
        }
        if (versions.size() > HISTORY_SIZE) {
            pager.appendChild(anchor(
                    url(
                            "/entry",
                            "key",
                            key,
                            "before",
                            versions.get(HISTORY_SIZE - 1).version()),
                    t("registers.older")));
        }
        return section(t("registers.history"), table.element(), pager).addClass("entry-history");
    }

    /** Auditors know that a load wrote a version, but cannot open it. */
    private Optional<Element> source(Entry entry) {
        if (entry.change() == RegisterService.Change.DATE_RULE) {
            return Optional.empty();
        }
        // Both a load and a case can end an entry, but only a case's number has a date.
        return entry.source().filter(source -> !source.matches(".*-\\d{8}-.*")).isPresent()
                ? entry.source()
                        .filter(load -> register.custodian())
                        .map(load -> anchor(url("/loads/" + load), t("registers.load.open")))
                : entry.source().map(number -> anchor("case/" + number, number));
    }

    /** Compares what the user can read, so a change to a withheld value does not appear. */
    private Node changes(Entry entry, Optional<Entry> previous) {
        Element changes = new Element("div");
        for (RegisterField field : formatter.fields()) {
            String before =
                    previous.map(old -> formatter.value(old, field.key())).orElse("");
            String after = formatter.value(entry, field.key());
            if (!before.equals(after) && !field.key().equals(declaration.key())) {
                String shown = HtmlTable.abbreviate(orDash(after));
                changes.appendChild(paragraph(
                        before.isEmpty()
                                ? t("list.member", field.label(), shown)
                                : t("registers.changed", field.label(), HtmlTable.abbreviate(before), shown)));
            }
        }
        return changes.childrenSize() == 0 ? text(orDash("")) : changes;
    }

    /** The API does not know the console's session, and the console's downloads need one. */
    private Element extract(boolean absent) {
        String path = (reader.equals(RegisterService.ANONYMOUS) ? "api" : "exports") + "/registers/"
                + declaration.name() + "/extract";
        return section(
                t("registers.extract"),
                paragraph(t(absent ? "registers.extract.absent" : "registers.extract.text")),
                paragraph(anchor(withQuery(path, "key", key), t("registers.extract.download"))
                        .attr("download", true)
                        .attr("router-ignore", true)));
    }

    private String versionUrl(Entry entry) {
        return url("/entry", "key", key, "on", entry.validFrom(), "version", entry.version());
    }

    private String recordedAt(Entry entry) {
        return context.time().dateTimeWithSeconds(entry.recordedAt(), page.locale());
    }

    private static String orDash(String value) {
        return value.isEmpty() ? "–" : value;
    }
}
