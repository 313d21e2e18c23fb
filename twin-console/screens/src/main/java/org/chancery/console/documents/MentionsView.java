package org.chancery.console.documents;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.CaseWording;
import org.chancery.console.shell.UnavailableShardsBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.document.DocumentService.Mention;
import org.chancery.engine.api.node.ShardRegistry;

/** Lists the comments that mention the user, unread ones first. */
@Route("mentions")
@RolesAllowed("CLERK")
public class MentionsView extends AbstractConsoleView {

    private final transient DocumentPanelFactory context;
    private final ActionFeedback feedback;
    private final Div list = new Div();
    private transient Optional<List<Mention>> shown = Optional.empty();

    public MentionsView(DocumentPanelFactory context, ShardRegistry shards) {
        super("nav.mentions");
        this.context = context;
        feedback = new ActionFeedback(context.errors);
        add(new H1(t("nav.mentions")), new UnavailableShardsBanner(shards, context.live), feedback, list);
        refresh();
        context.live.subscribe(this, this::refresh);
    }

    private void refresh() {
        List<Mention> mentions = context.documentService().mentions(CurrentUser.actor());
        if (shown.equals(Optional.of(mentions))) {
            return;
        }
        shown = Optional.of(mentions);
        list.removeAll();
        if (mentions.isEmpty()) {
            list.add(Widgets.emptyState(t("papers.mentions.none")));
            return;
        }
        UnorderedList items = Widgets.styled(new UnorderedList(), "papers", "mentions");
        mentions.forEach(mention -> items.add(item(mention)));
        list.add(items);
        if (mentions.size() == DocumentService.MAX_MENTIONS) {
            list.add(new Paragraph(t("papers.mentions.more", DocumentService.MAX_MENTIONS)));
        }
    }

    private ListItem item(Mention mention) {
        String number = mention.caseNumber();
        ListItem item = new CaseCommentItem(context, mention.comment());
        String title = CaseWording.current().title(mention.definitionId(), mention.title(), getLocale());
        String tab = mention.fromApplicant() ? "messages" : "comments";
        item.addComponentAsFirst(new Anchor("case/" + number + "?tab=" + tab, title + " " + number));
        if (!mention.isRead()) {
            NativeButton read = new NativeButton(t("papers.mention.read"), click -> {
                feedback.runAndFocus(
                        () -> context.documentService().markMentionsRead(CurrentUser.actor(), number),
                        t("papers.mention.done"));
                refresh();
            });
            read.addClassName("link");
            item.add(read);
        }
        return item;
    }
}
