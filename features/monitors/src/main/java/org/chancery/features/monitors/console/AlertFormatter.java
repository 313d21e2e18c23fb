package org.chancery.features.monitors.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Span;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.text.NumberFormat;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.features.accounts.Book;
import org.chancery.features.accounts.BookService;
import org.chancery.features.accounts.console.AccountNameResolver;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.monitors.MonitorService;
import org.chancery.features.monitors.MonitorService.Evidence;
import org.chancery.features.registers.RegisterService;

/** Words an alert with its pack's texts, for the current user. */
final class AlertFormatter {

    private static final List<String> PRIORITY_STYLES = List.of("tag tag-refused", "tag tag-supplement-asked", "tag");

    private final AlertContext context;
    private final Alert alert;
    private final List<Evidence> evidence;
    private final Map<String, String> texts;
    private final UI ui = UI.getCurrent();
    private final Actor user = CurrentUser.actor();

    AlertFormatter(AlertContext context, Alert alert) {
        this.context = context;
        this.alert = alert;
        this.evidence = context.monitors().evidence(user, alert.id());
        this.texts = context.models().get(evidence.getLast().definitionId(), ui.getLocale());
    }

    List<Evidence> evidence() {
        return evidence;
    }

    static String ruleName(String rule, Map<String, String> texts) {
        return rule.equals(MonitorService.FAILED)
                ? UI.getCurrent().getTranslation("monitors.failed")
                : texts.getOrDefault("alert." + rule, rule);
    }

    String title() {
        return ruleName(alert.rule(), texts);
    }

    Anchor link() {
        return new Anchor(AlertQueueView.ROUTE + "/" + alert.id(), title());
    }

    Span priority() {
        return Widgets.span(
                PRIORITY_STYLES.get(alert.priority() - 1), ui.getTranslation("monitors.priority." + alert.priority()));
    }

    String explain(Evidence one) {
        return one.rule().equals(MonitorService.FAILED)
                ? ui.getTranslation("monitors.failed.text")
                : context.models().ruleDescription(one.definitionId(), one.model(), one.row(), ui.getLocale());
    }

    /** Returns the account's name or the entry's key, or the monitor's name if it failed as a whole. */
    String subject() {
        Evidence first = evidence.getFirst();
        return first.subject().isEmpty()
                ? first.monitor()
                : first.book().isEmpty() ? first.subject() : accountName(first.subject());
    }

    Component subjectLink() {
        Evidence first = evidence.getFirst();
        return first.subject().isEmpty() || first.book().isEmpty()
                ? asEntered(new Span(subject()))
                : accountLink(first.subject());
    }

    Anchor accountLink(String account) {
        return asEntered(new Anchor(
                "books/" + evidence.getFirst().book() + "/flow?account="
                        + URLEncoder.encode(account, StandardCharsets.UTF_8),
                accountName(account)));
    }

    /** Marks a text that people entered, which may be in another language than the page. */
    static <T extends Component> T asEntered(T text) {
        text.getElement().setAttribute("translate", "no");
        return text;
    }

    private String accountName(String account) {
        String[] parts = account.split(":", 2);
        String type = texts.getOrDefault("account." + parts[0], parts[0]);
        if (parts.length == 1) {
            return type;
        }
        RegisterService registers = context.engine().service(RegisterService.class);
        return findBook()
                        .flatMap(book -> new AccountNameResolver(registers, user, book, ui.getLocale()).find(account))
                        .orElse(type)
                + " · " + parts[1];
    }

    /** Returns empty if the monitor watches a register, or the user may no longer read the book. */
    Optional<Book> findBook() {
        try {
            return Optional.of(context.engine()
                    .service(BookService.class)
                    .get(user, evidence.getFirst().book())
                    .book());
        } catch (EngineException.NotFound closed) {
            return Optional.empty();
        }
    }

    String label(String name) {
        return texts.getOrDefault("column." + name, texts.getOrDefault("field." + name, name));
    }

    String value(String name, String text) {
        if (text.isEmpty()) {
            return ui.getTranslation("monitors.no-value");
        }
        if (text.matches("true|false")) {
            return ui.getTranslation("value." + text);
        }
        if (text.matches("-?[1-9]\\d{3,12}(\\.\\d{1,2})?")) {
            return NumberFormat.getInstance(ui.getLocale()).format(new BigDecimal(text));
        }
        return Stream.of(text.split(", "))
                .map(item -> texts.getOrDefault("option." + name + "." + item, item))
                .collect(Collectors.joining(", "));
    }

    String person(String id) {
        return id.isEmpty()
                ? ui.getTranslation("monitors.system")
                : context.people()
                        .name(id, ui.getLocale())
                        .orElseGet(() -> ui.getTranslation(context.people().placeholderKey(id)));
    }

    String assignee() {
        return alert.assignee().map(this::person).orElseGet(() -> ui.getTranslation("monitors.nobody"));
    }

    String time(Instant at) {
        return context.time().dateTime(at, ui.getLocale());
    }
}
