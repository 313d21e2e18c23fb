package org.chancery.features.registers.console;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ConsoleNavigator;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.RegisterField;
import org.chancery.features.registers.RegisterService;
import org.chancery.features.registers.RegisterService.Entry;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;

/**
 * Shows an entry, or that there is none. The URL has its {@code key}, and optionally the day {@code on} which a version
 * applied, the instant {@code by} which it was recorded, and the version {@code before} which the history starts.
 */
@Route(value = AbstractRegisterView.ROUTE + "/entry", layout = RegisterLayout.class)
@AnonymousAllowed
public class RegisterEntryView extends AbstractRegisterView {

    /** Less than the service's page, which therefore also has the version before the last one shown. */
    private static final int HISTORY_SIZE = 10;

    private String key;

    RegisterEntryView(RegisterContext context) {
        super(context);
    }

    static boolean isKey(String text) {
        return !text.isBlank() && text.length() <= RegisterDeclaration.MAX_KEY_LENGTH;
    }

    /** Parses an ISO 8601 value with a four-digit year; empty if it is invalid. */
    static <T> Optional<T> parseTime(String text, Function<String, T> parser) {
        try {
            return Optional.of(text).filter(any -> text.matches("\\d{4}-.*")).map(parser);
        } catch (DateTimeParseException invalid) {
            return Optional.empty();
        }
    }

    @Override
    void show(BeforeEnterEvent event) {
        key = parameter("key");
        if (!isKey(key)) {
            throw new EngineException.NotFound("entry", "");
        }
        RegisterService registers = context.registers();
        Actor reader = RegistersConsoleModule.reader();
        String name = register.declaration().name();
        Optional<Entry> current = registers.find(reader, name, key, Optional.empty(), Optional.empty());
        List<Entry> newest = registers.history(reader, name, key, Integer.MAX_VALUE);
        boolean past = !parameter("on").isEmpty() || !parameter("by").isEmpty();

        boolean personal = register.declaration().personal();
        String absent = personal ? "registers.personal.absent" : "registers.absent";
        addHeading(url(""), formatter.title(), personal ? t("registers.personal.entry") : key);
        if (registers.isHeld(reader, name, key)) {
            add(MessageBanner.note(t("registers.held"), t("registers.held.text")));
        }
        Section today = Widgets.styled(new Section(new H2(t("registers.current"))), "entry-current");
        today.add(current.map(entry -> version(entry, !past))
                .orElseGet(() -> Widgets.emptyState(t(newest.isEmpty() ? absent : "registers.not-yet"))));
        newest.stream()
                .findFirst()
                .filter(latest -> latest.version() > current.map(Entry::version).orElse(0))
                .ifPresent(latest -> today.add(
                        new Paragraph(new Anchor(versionUrl(latest), t("registers.upcoming", latest.validFrom())))));
        add(today);
        if (!newest.isEmpty()) {
            addAsOf(past);
            int before = number("before", Integer.MAX_VALUE);
            addHistory(before == Integer.MAX_VALUE ? newest : registers.history(reader, name, key, before));
        }
        if (!personal) {
            addExtract(newest.isEmpty());
        }
    }

    private Div version(Entry entry, boolean withFileCheck) {
        Div version = new Div();
        if (entry.closed()) {
            version.add(MessageBanner.note(t("registers.closed-from", entry.validFrom()), t("registers.closed.text")));
        }
        KeyValueList values = new KeyValueList();
        formatter.fields().forEach(field -> values.addItem(field.label(), orDash(formatter.value(entry, field.key()))));
        version.add(
                values,
                Widgets.muted(t("registers.version.text", entry.version(), entry.validFrom(), recordedAt(entry))));
        register.declaration()
                .fileHash()
                .map(entry.values()::get)
                .filter(hash -> withFileCheck)
                .ifPresent(hash -> version.add(FileControls.hashCheck(this, hash.toString(), entry.version())));
        return version;
    }

    private void addAsOf(boolean requested) {
        Optional<LocalDate> on = parseTime(parameter("on"), LocalDate::parse);
        Optional<Instant> by = parseTime(parameter("by"), Instant::parse);
        Section section = Widgets.styled(new Section(new H2(t("registers.as-of")), asOfForm(on, by)), "entry-as-of");
        add(section);
        if (!requested) {
            return;
        }
        Div result;
        if (on.isPresent() == parameter("on").isEmpty()
                || by.isPresent() == parameter("by").isEmpty()) {
            result = MessageBanner.problem(t("registers.bad-time"), "");
        } else {
            result = context.registers()
                    .find(
                            RegistersConsoleModule.reader(),
                            register.declaration().name(),
                            key,
                            on,
                            by)
                    .map(entry -> version(entry, true))
                    .orElseGet(() -> Widgets.emptyState(t("registers.absent-then")));
        }
        section.add(result);
        result.getElement().setAttribute("tabindex", "-1").callJsFunction("focus");
    }

    private SimpleForm asOfForm(Optional<LocalDate> on, Optional<Instant> by) {
        SimpleForm form = Widgets.styled(new SimpleForm(context.errors()), "register-form");
        LabelledField day = form.addField(
                        "on", LabelledField.textInput("entry-on", t("registers.on"), t("registers.on.hint")))
                .with("type", "date");
        LabelledField moment = form.addField(
                        "by", LabelledField.textInput("entry-by", t("registers.by"), t("registers.by.hint")))
                .with("type", "datetime-local")
                .with("step", "1");
        on.ifPresent(value -> day.setValue(value.toString()));
        by.map(value -> LocalDateTime.ofInstant(value, context.time().zone()).truncatedTo(ChronoUnit.SECONDS))
                .ifPresent(value -> moment.setValue(value.toString()));
        return form.onSubmit(
                t("registers.show"),
                () -> ConsoleNavigator.navigate(
                        url("/entry", "key", key, "on", day.value(), "by", endOfSecond(moment.value()))));
    }

    /** The history shows whole seconds, and entering one of them must find its version. */
    private String endOfSecond(String localTime) {
        return localTime.isEmpty()
                ? ""
                : parseTime(localTime, LocalDateTime::parse)
                        .orElseThrow(() -> new EngineException.InvalidInput("by", "registers.bad-time", Map.of()))
                        .withNano(999_000_000)
                        .atZone(context.time().zone())
                        .toInstant()
                        .toString();
    }

    private void addHistory(List<Entry> versions) {
        StaticTable table = new StaticTable(
                t("registers.history"),
                List.of(
                        t("registers.version"),
                        t("registers.valid-from"),
                        t("registers.recorded"),
                        t("registers.changes")));
        for (int i = 0; i < Math.min(versions.size(), HISTORY_SIZE); i++) {
            Entry entry = versions.get(i);
            Element recorded = new Element("div").text(recordedAt(entry));
            source(entry).ifPresent(source -> recorded.appendElement("p").appendChild(source));
            table.addRow(List.of(
                    StaticTable.anchor(
                            versionUrl(entry), entry.version() + " · " + t("registers.change." + entry.change())),
                    StaticTable.text(entry.validFrom().toString()),
                    recorded,
                    changes(entry, versions.stream().skip(i + 1L).findFirst())));
        }
        Div pager = Widgets.box("pager");
        if (!parameter("before").isEmpty()) {
            pager.add(new Anchor(url("/entry", "key", key), t("registers.newest")));
        }
        if (versions.size() > HISTORY_SIZE) {
            int last = versions.get(HISTORY_SIZE - 1).version();
            pager.add(new Anchor(url("/entry", "key", key, "before", last), t("registers.older")));
        }
        add(Widgets.styled(new Section(new H2(t("registers.history")), table.toComponent(), pager), "entry-history"));
    }

    /** Auditors know that a load wrote a version, but cannot open it. */
    private Optional<Node> source(Entry entry) {
        return entry.change() == RegisterService.Change.LOAD
                        || register.declaration().personal()
                ? entry.source()
                        .filter(load -> register.custodian())
                        .map(load -> StaticTable.anchor(url("/loads/" + load), t("registers.load.open")))
                : entry.source().map(number -> StaticTable.anchor("case/" + number, number));
    }

    /** Compares what the user can read, so a change to a withheld value does not appear. */
    private Node changes(Entry entry, Optional<Entry> previous) {
        Element changes = new Element("div");
        for (RegisterField field : formatter.fields()) {
            String before =
                    previous.map(old -> formatter.value(old, field.key())).orElse("");
            String after = formatter.value(entry, field.key());
            if (!before.equals(after)
                    && !field.key().equals(register.declaration().key())) {
                String shown = StaticTable.abbreviate(orDash(after));
                changes.appendElement("p")
                        .text(
                                before.isEmpty()
                                        ? t("list.member", field.label(), shown)
                                        : t("registers.changed", field.label(), StaticTable.abbreviate(before), shown));
            }
        }
        return changes.childrenSize() == 0 ? StaticTable.text(orDash("")) : changes;
    }

    /** The API does not know the console's session, and the console's downloads need one. */
    private void addExtract(boolean absent) {
        String download = (CurrentUser.find().isPresent() ? "exports/" : "api/") + url("/extract", "key", key);
        add(new Section(
                new H2(t("registers.extract")),
                new Paragraph(t(absent ? "registers.extract.absent" : "registers.extract.text")),
                new Paragraph(Widgets.downloadLink(download, t("registers.extract.download")))));
    }

    private String versionUrl(Entry entry) {
        return url("/entry", "key", key, "on", entry.validFrom(), "by", entry.recordedAt());
    }

    private String recordedAt(Entry entry) {
        return context.time().dateTimeWithSeconds(entry.recordedAt(), getLocale());
    }

    private static String orDash(String value) {
        return value.isEmpty() ? "–" : value;
    }
}
