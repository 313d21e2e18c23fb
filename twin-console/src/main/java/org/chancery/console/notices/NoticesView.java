package org.chancery.console.notices;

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
import org.chancery.console.access.SignedIn;
import org.chancery.console.cases.CaseView;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Screen;
import org.chancery.console.shell.ShardsLeftOut;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Notices;
import org.chancery.engine.Shards;

/** Lists an applicant's notifications, newest first, and their delivery channels. The list size is in the URL. */
@Route("notices")
@RolesAllowed("APPLICANT")
public class NoticesView extends Screen implements BeforeEnterObserver {

    private static final long serialVersionUID = 1;
    private static final int PAGE = 25;

    private final transient Notices notices;
    private final transient NoticeWords words;
    private final transient ModelTexts texts;
    private final transient Refusals refusals;
    private final Div problem = new Div();
    private final Span unread = new Span();
    private final NativeButton markRead = new NativeButton(t("notices.mark"), click -> markRead());
    private final Div list = new Div();
    private transient List<Notices.Notice> shown;
    private int wanted = PAGE;

    public NoticesView(
            Engine engine, Shards shards, NoticeWords words, ModelTexts texts, Refusals refusals, LiveChanges live) {
        super("notices.title");
        this.notices = engine.workplace().notices();
        this.words = words;
        this.texts = texts;
        this.refusals = refusals;
        unread.getElement().setAttribute("role", "status").setAttribute("tabindex", "-1");
        markRead.addClassName("action");
        Div bar = new Div(unread, markRead);
        bar.addClassName("told-bar");
        add(new H1(t("notices.title")), new ShardsLeftOut(shards, live), problem, bar, list);
        notices.channels().forEach(channel -> add(new ContactForm(notices, channel, refusals)));
        live.refresh(this, this::show);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        wanted = event.getLocation()
                .getQueryParameters()
                .getSingleParameter("show")
                .filter(text -> text.matches("[1-9]\\d{0,2}"))
                .map(Integer::parseInt)
                .orElse(PAGE);
        shown = null;
        show();
    }

    private void show() {
        unread.setText(t("notices.unread", notices.unread(SignedIn.actor())));
        // fetch one extra row to detect older notifications
        List<Notices.Notice> found = notices.list(SignedIn.actor(), wanted + 1);
        if (found.equals(shown)) {
            return;
        }
        shown = found;
        markRead.setVisible(!unreadShown().isEmpty());
        list.removeAll();
        if (found.isEmpty()) {
            Div empty = new Div(new Paragraph(t("notices.none")));
            empty.addClassName("empty");
            list.add(empty);
            return;
        }
        OrderedList items = new OrderedList();
        items.addClassName("told");
        found.stream().limit(wanted).map(this::item).forEach(items::add);
        list.add(items);
        if (found.size() > wanted) {
            RouterLink older = new RouterLink(t("notices.older"), NoticesView.class);
            older.setQueryParameters(QueryParameters.of("show", String.valueOf(wanted + PAGE)));
            list.add(new Paragraph(older));
        }
    }

    private ListItem item(Notices.Notice notice) {
        Locale locale = getLocale();
        H2 title = new H2(words.title(notice, locale));
        ListItem item = new ListItem(title);
        if (!notice.read()) {
            Span fresh = text(t("notices.new"));
            fresh.addClassName("tag");
            title.add(fresh);
            item.addClassName("unread");
        }
        words.sentences(notice, texts.of(notice.definitionId(), locale), locale)
                .forEach(sentence -> item.add(new Paragraph(sentence)));
        RouterLink number = new RouterLink(notice.caseNumber(), CaseView.class, notice.caseNumber());
        number.addClassName("case-number");
        Div foot = new Div(number, text(words.time().minute(notice.at(), locale)));
        new TreeMap<>(notice.deliveries())
                .forEach((channel, state) -> foot.add(text(t("delivery." + state, t("channel." + channel)))));
        foot.addClassName("told-foot");
        item.add(foot);
        return item;
    }

    private Set<String> unreadShown() {
        return shown.stream()
                .limit(wanted)
                .filter(notice -> !notice.read())
                .map(Notices.Notice::id)
                .collect(Collectors.toSet());
    }

    /** Marks only the displayed notifications, so that one arriving concurrently stays unread. */
    private void markRead() {
        problem.removeAll();
        try {
            notices.markRead(SignedIn.actor(), unreadShown());
            show();
            unread.getElement().callJsFunction("focus"); // the button is now hidden
        } catch (EngineException refusal) {
            problem.add(refusals.notice(refusal, getLocale()));
        }
    }
}
