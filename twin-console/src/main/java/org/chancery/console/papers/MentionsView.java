package org.chancery.console.papers;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.router.RouterLink;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Optional;
import org.chancery.console.access.SignedIn;
import org.chancery.console.cases.CaseView;
import org.chancery.console.shell.Screen;
import org.chancery.console.shell.ShardsLeftOut;
import org.chancery.engine.Papers;
import org.chancery.engine.Papers.Mention;
import org.chancery.engine.Shards;

/** Lists the comments that mention the user, unread ones first. */
@Route("mentions")
@RolesAllowed("CLERK")
public class MentionsView extends Screen {

    private static final long serialVersionUID = 1;

    private final transient Folders with;
    private final Outcome outcome;
    private final Div list = new Div();
    private transient Optional<List<Mention>> shown = Optional.empty();

    public MentionsView(Folders with, Shards shards) {
        super("nav.mentions");
        this.with = with;
        outcome = new Outcome(with.refusals);
        add(new H1(t("nav.mentions")), new ShardsLeftOut(shards, with.live), outcome, list);
        show();
        with.live.refresh(this, this::show);
    }

    private void show() {
        List<Mention> mentions = with.papers().mentions(SignedIn.actor());
        if (shown.equals(Optional.of(mentions))) {
            return;
        }
        shown = Optional.of(mentions);
        list.removeAll();
        if (mentions.isEmpty()) {
            Div empty = new Div(new Paragraph(t("papers.mentions.none")));
            empty.addClassName("empty");
            list.add(empty);
            return;
        }
        UnorderedList items = new UnorderedList();
        items.addClassNames("papers", "mentions");
        mentions.forEach(mention -> items.add(item(mention)));
        list.add(items);
        if (mentions.size() == Papers.MOST) {
            list.add(new Paragraph(t("papers.mentions.more", Papers.MOST)));
        }
    }

    private ListItem item(Mention mention) {
        String number = mention.caseNumber();
        ListItem item = new CommentItem(with, mention.comment());
        item.addComponentAsFirst(new RouterLink((mention.title() + " " + number).strip(), CaseView.class, number));
        if (!mention.read()) {
            NativeButton read = new NativeButton(t("papers.mention.read"), click -> {
                outcome.instead(() -> with.papers().readMentions(SignedIn.actor(), number), t("papers.mention.done"));
                show();
            });
            read.addClassName("link");
            item.add(read);
        }
        return item;
    }
}
