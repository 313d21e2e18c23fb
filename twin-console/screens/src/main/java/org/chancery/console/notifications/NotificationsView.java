package org.chancery.console.notifications;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.router.RouterLink;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.cases.CaseView;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.UnavailableShardsBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.api.notification.NotificationService;

/** Lists an applicant's notifications, newest first, and their delivery channels. The list size is in the URL. */
@Route("notifications")
@RolesAllowed("APPLICANT")
public class NotificationsView extends AbstractConsoleView implements BeforeEnterObserver {

    private static final int PAGE_SIZE = 25;

    private final transient NotificationService notifications;
    private final transient NotificationFormatter formatter;
    private final transient ModelTextCache texts;
    private final transient ErrorMessages errors;
    private final Div problem = new Div();
    private final Span unread = new Span();
    private final NativeButton markRead = new NativeButton(t("notices.mark"), click -> markRead());
    private final Div list = new Div();
    private transient List<NotificationService.CaseNotification> shown;
    private int limit = PAGE_SIZE;

    public NotificationsView(
            Engine engine,
            ShardRegistry shards,
            NotificationFormatter formatter,
            ModelTextCache texts,
            ErrorMessages errors,
            UiChangeBroadcaster live) {
        super("notices.title");
        this.notifications = engine.service(NotificationService.class);
        this.formatter = formatter;
        this.texts = texts;
        this.errors = errors;
        unread.getElement().setAttribute("role", "status").setAttribute("tabindex", "-1");
        markRead.addClassName("action");
        Div bar = Widgets.box("told-bar", unread, markRead);
        add(new H1(t("notices.title")), new UnavailableShardsBanner(shards, live), problem, bar, list);
        notifications.channels().forEach(channel -> add(new NotificationContactForm(notifications, channel, errors)));
        live.subscribe(this, this::refresh);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        limit = event.getLocation()
                .getQueryParameters()
                .getSingleParameter("show")
                .filter(text -> text.matches("[1-9]\\d{0,2}"))
                .map(Integer::parseInt)
                .orElse(PAGE_SIZE);
        shown = null;
        refresh();
    }

    private void refresh() {
        unread.setText(t("notices.unread", notifications.unreadCount(CurrentUser.actor())));
        // fetch one extra row to detect older notifications
        List<NotificationService.CaseNotification> found = notifications.list(CurrentUser.actor(), limit + 1);
        if (found.equals(shown)) {
            return;
        }
        shown = found;
        markRead.setVisible(!visibleUnreadIds().isEmpty());
        list.removeAll();
        if (found.isEmpty()) {
            list.add(Widgets.emptyState(t("notices.none")));
            return;
        }
        OrderedList items = Widgets.styled(new OrderedList(), "told");
        found.stream().limit(limit).map(this::item).forEach(items::add);
        list.add(items);
        if (found.size() > limit) {
            RouterLink older = new RouterLink(t("notices.older"), NotificationsView.class);
            older.setQueryParameters(QueryParameters.of("show", String.valueOf(limit + PAGE_SIZE)));
            list.add(new Paragraph(older));
        }
    }

    private ListItem item(NotificationService.CaseNotification notification) {
        Locale locale = getLocale();
        H2 title = new H2(formatter.title(notification, texts.get(notification.definitionId(), locale), locale));
        ListItem item = new ListItem(title);
        if (!notification.read()) {
            Span newTag = text(t("notices.new"));
            newTag.addClassName("tag");
            title.add(newTag);
            item.addClassName("unread");
        }
        formatter
                .sentences(notification, notification.modelTexts(id -> texts.get(id, locale)), locale)
                .forEach(sentence -> item.add(new Paragraph(sentence)));
        RouterLink number = new RouterLink(notification.caseNumber(), CaseView.class, notification.caseNumber());
        number.addClassName("case-number");
        Div footer = new Div(number, text(formatter.time().dateTime(notification.at(), locale)));
        new TreeMap<>(notification.deliveries())
                .forEach((channel, state) -> footer.add(text(t("delivery." + state, t("channel." + channel)))));
        footer.addClassName("told-foot");
        item.add(footer);
        return item;
    }

    private Set<String> visibleUnreadIds() {
        return shown.stream()
                .limit(limit)
                .filter(notification -> !notification.read())
                .map(NotificationService.CaseNotification::id)
                .collect(Collectors.toSet());
    }

    /** Marks only the displayed notifications, so that one arriving concurrently stays unread. */
    private void markRead() {
        errors.reportIn(problem, () -> {
            notifications.markRead(CurrentUser.actor(), visibleUnreadIds());
            refresh();
            unread.getElement().callJsFunction("focus"); // the button is now hidden
        });
    }
}
