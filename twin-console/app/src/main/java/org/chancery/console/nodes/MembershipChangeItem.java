package org.chancery.console.nodes;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ApprovalBar;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.ClusterNodeService;

/** Shows one membership change with its proposer, and lets the user decide on it if permitted. */
class MembershipChangeItem extends Div {

    private final transient NodesView.Context context;
    private final transient ClusterNodeService.ChangeRequest change;
    private final Div feedback = new Div();
    private final LabelledField password;
    private final LabelledField nodeToken;

    MembershipChangeItem(NodesView.Context context, ClusterNodeService.ChangeRequest change) {
        this.context = context;
        this.change = change;
        this.password = LabelledField.password("node-password-" + change.number(), getTranslation("nodes.password"));
        this.nodeToken = context.newTokenField("node-token-" + change.number());
        addClassName("finding");
        MembershipChangeFormatter formatter = new MembershipChangeFormatter(this::getTranslation);
        UnorderedList changes = new UnorderedList();
        change.changes().forEach(line -> changes.add(new ListItem(formatter.format(line))));
        Paragraph header = new Paragraph(getTranslation("nodes.order", change.number(), state()));
        header.addClassName("finding-place");
        add(header, changes, step("nodes.proposed", change.proposed()));
        change.decided()
                .ifPresent(decided -> add(step(
                        change.state() == ClusterNodeService.State.ORDERED ? "nodes.confirmed" : "nodes.declined",
                        decided)));
        if (change.state() == ClusterNodeService.State.PROPOSED
                && CurrentUser.actor().hasRole(Actor.Role.ADMINISTRATOR)) {
            add(feedback, decisionControls());
        }
    }

    boolean isUpToDate(ClusterNodeService.ChangeRequest latest) {
        return change.equals(latest);
    }

    private String state() {
        return getTranslation("nodes.state." + change.state());
    }

    private Paragraph step(String key, ClusterNodeService.Step step) {
        String who = context.people().name(step.by(), getLocale()).orElseGet(() -> getTranslation("person.someone"));
        return new Paragraph(
                getTranslation(key, who, step.node(), context.time().dateTime(step.at(), getLocale())));
    }

    private Div decisionControls() {
        boolean ownProposal = change.proposed().by().equals(CurrentUser.actor().personId());
        NativeButton decline = new NativeButton(
                getTranslation(ownProposal ? "nodes.withdraw" : "nodes.decline"),
                click -> execute(() -> context.nodes().decline(CurrentUser.actor(), change.number())));
        NativeButton confirm = new ActionButton(getTranslation("nodes.confirm"), this::confirm).primary();
        String waiting = getTranslation("nodes.second", change.proposed().node());
        return new ApprovalBar(ownProposal, waiting, decline, password, nodeToken, confirm);
    }

    private void confirm() {
        if (context.reauthenticator().verify(password.value())) {
            execute(() -> {
                context.nodeToken().verify(nodeToken.value().strip());
                context.nodes().confirm(CurrentUser.actor(), change.number(), change.changes());
            });
        } else {
            feedback.removeAll();
            feedback.add(MessageBanner.problem(getTranslation("nodes.password.wrong"), ""));
        }
        password.clear();
        nodeToken.clear();
    }

    private void execute(Runnable action) {
        context.errors().reportIn(feedback, action);
    }
}
