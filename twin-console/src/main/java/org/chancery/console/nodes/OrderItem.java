package org.chancery.console.nodes;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Notice;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.engine.Nodes;

/** Shows one membership change with its proposer, and lets the user decide on it if permitted. */
class OrderItem extends Div {

    private static final long serialVersionUID = 1;

    private final transient NodesView.Shared with;
    private final transient Nodes.Order order;
    private final Div above = new Div();
    private final Field password;

    OrderItem(NodesView.Shared with, Nodes.Order order) {
        this.with = with;
        this.order = order;
        this.password = Field.password("node-password-" + order.number(), getTranslation("nodes.password"));
        addClassName("finding");
        ChangeWords words = new ChangeWords(this::getTranslation);
        UnorderedList changes = new UnorderedList();
        order.changes().forEach(line -> changes.add(new ListItem(words.of(line))));
        Paragraph head = new Paragraph(getTranslation("nodes.order", order.number(), state()));
        head.addClassName("finding-place");
        add(head, changes, step("nodes.proposed", order.proposed()));
        order.decided()
                .ifPresent(decided -> add(
                        step(order.state() == Nodes.State.ORDERED ? "nodes.confirmed" : "nodes.declined", decided)));
        if (order.state() == Nodes.State.PROPOSED && SignedIn.actor().is(Actor.Role.ADMINISTRATOR)) {
            add(above, decision());
        }
    }

    boolean shows(Nodes.Order now) {
        return order.equals(now);
    }

    private String state() {
        return getTranslation("nodes.state." + order.state());
    }

    private Paragraph step(String key, Nodes.Step step) {
        String who = with.people().name(step.by(), getLocale()).orElseGet(() -> getTranslation("person.someone"));
        return new Paragraph(getTranslation(key, who, step.node(), with.time().minute(step.at(), getLocale())));
    }

    private Div decision() {
        boolean own = order.proposed().by().equals(SignedIn.actor().personId());
        NativeButton decline = new NativeButton(
                getTranslation(own ? "nodes.withdraw" : "nodes.decline"),
                click -> act(() -> with.nodes().decline(SignedIn.actor(), order.number())));
        decline.addClassNames("action", "plain");
        Div bar = new Div();
        bar.addClassName("holding");
        if (own) {
            bar.add(
                    new Paragraph(
                            getTranslation("nodes.second", order.proposed().node())),
                    decline);
            return bar;
        }
        NativeButton confirm = new NativeButton(getTranslation("nodes.confirm"), click -> confirm());
        confirm.addClassNames("action", "primary");
        bar.add(password, confirm, decline);
        return bar;
    }

    private void confirm() {
        if (with.reassurance().isOwn(password.value())) {
            act(() -> with.nodes().confirm(SignedIn.actor(), order.number(), order.changes()));
        } else {
            above.removeAll();
            above.add(new Notice(Notice.Kind.PROBLEM, getTranslation("nodes.password.wrong"), ""));
        }
        password.clear();
    }

    private void act(Runnable act) {
        above.removeAll();
        try {
            act.run();
        } catch (EngineException refusal) {
            above.add(with.refusals().notice(refusal, getLocale()));
        }
    }
}
