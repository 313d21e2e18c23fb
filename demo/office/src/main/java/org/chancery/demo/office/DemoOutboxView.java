package org.chancery.demo.office;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.QueryParameters;
import jakarta.annotation.security.PermitAll;
import java.util.List;
import java.util.Optional;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.Widgets;
import org.chancery.demo.office.DemoOutbox.SentMessage;

/**
 * Shows the mail and text messages that the demo has sent, newest first. The query parameter {@code to} selects one
 * recipient. It has no route annotation, so that only {@link DemoOutboxConfiguration} can register it.
 */
@PermitAll
public class DemoOutboxView extends AbstractConsoleView implements BeforeEnterObserver {

    static final String PATH = "outbox";

    private static final int MAX_SHOWN = 50;

    private final transient DemoOutbox outbox;
    private final transient DateTimeFormats time;
    private final Anchor everyone = new Anchor(PATH, t("outbox.everyone"));
    private final Div empty = new Div(Widgets.emptyState(t("outbox.none")));
    private final OrderedList items = Widgets.styled(new OrderedList(), "outbox");
    private transient Optional<String> recipient = Optional.empty();
    private long newestShown;

    DemoOutboxView(DemoOutbox outbox, DateTimeFormats time, UiChangeBroadcaster live) {
        super("outbox.title");
        this.outbox = outbox;
        this.time = time;
        add(new H1(t("outbox.title")), Widgets.lead(t("outbox.lead")), everyone, empty, items);
        live.subscribe(this, this::addNewMessages);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        recipient = event.getLocation().getQueryParameters().getSingleParameter("to");
        everyone.setVisible(recipient.isPresent());
        items.removeAll();
        newestShown = 0;
        addNewMessages();
    }

    /** Keeps the items that are shown, because redrawing a link under the finger would lose the tap. */
    private void addNewMessages() {
        List<SentMessage> fresh = outbox.messages().stream()
                .takeWhile(sent -> sent.sequence() > newestShown)
                .filter(sent -> recipient.map(sent.address()::equals).orElse(true))
                .limit(MAX_SHOWN)
                .toList();
        for (SentMessage sent : fresh.reversed()) {
            items.addComponentAsFirst(item(sent));
            newestShown = sent.sequence();
        }
        items.getChildren().skip(MAX_SHOWN).toList().forEach(items::remove);
        empty.setVisible(newestShown == 0);
    }

    private ListItem item(SentMessage sent) {
        String channel = t("channel." + sent.channel());
        String subject = sent.message().subject();
        Anchor to =
                new Anchor(PATH + "?" + QueryParameters.of("to", sent.address()).getQueryString(), sent.address());
        Div envelope = Widgets.box("outbox-envelope", text(channel), to, text(time.dateTime(sent.at(), getLocale())));
        Div body = Widgets.box("outbox-message", new H2(subject.isEmpty() ? channel : subject));
        body.getElement().setAttribute("translate", "no"); // in the recipient's languages, not in the page's
        sent.message().text().lines().filter(line -> !line.isEmpty()).forEach(line -> body.add(paragraph(line)));
        ListItem item = new ListItem(envelope, body);
        item.getElement().setAttribute("data-channel", sent.channel());
        return item;
    }

    private static Paragraph paragraph(String line) {
        return line.startsWith(DemoOutbox.CONSOLE)
                ? new Paragraph(new Anchor("./" + line.substring(DemoOutbox.CONSOLE.length()), line))
                : new Paragraph(line);
    }
}
