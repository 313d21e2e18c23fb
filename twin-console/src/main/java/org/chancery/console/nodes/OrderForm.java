package org.chancery.console.nodes;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Notice;
import org.chancery.engine.EngineException;
import org.chancery.engine.Nodes;
import org.chancery.ledger.NodeRole;
import org.chancery.ledger.Roster;

/** A form for proposing a membership change: add or rekey a node, remove one, or both; or change a role, or upgrade. */
class OrderForm extends Div {

    private static final long serialVersionUID = 1;

    private final transient NodesView.Shared with;
    private final Div above = new Div();
    private final Field line;
    private final Field leaving;
    private final Field other;
    private final Field password;

    OrderForm(NodesView.Shared with, Nodes.Overview now) {
        List<String> nodes = now.nodes().stream().map(Roster.Node::id).toList();
        this.with = with;
        line = Field.text("node-line", getTranslation("nodes.line"), getTranslation("nodes.line.hint"));
        leaving = Field.choice(
                "node-leaving", getTranslation("nodes.leaving"), getTranslation("nodes.leaving.none"), nodes);
        other = Field.choice(
                "node-other",
                getTranslation("nodes.other"),
                getTranslation("nodes.leaving.none"),
                others(nodes, now.version()),
                new ChangeWords(this::getTranslation)::of);
        password = Field.password("node-password", getTranslation("nodes.password"));
        NativeButton send = new NativeButton(getTranslation("nodes.propose"), click -> propose());
        send.addClassNames("action", "primary");
        add(new H2(getTranslation("nodes.new")), new Paragraph(getTranslation("nodes.new.text")), above);
        add(line, leaving, other, password, send);
    }

    private static List<String> others(List<String> nodes, Nodes.Version version) {
        List<String> lines = new ArrayList<>();
        if (version.newest() > version.inForce()) {
            lines.add("upgrade " + version.newest());
        }
        for (String node : nodes) {
            Stream.of(NodeRole.values()).forEach(role -> lines.add("role " + node + " " + role.word()));
        }
        return lines;
    }

    private void propose() {
        above.removeAll();
        List<String> changes = new ArrayList<>();
        Optional.of(line.value()).filter(text -> !text.isEmpty()).ifPresent(changes::add);
        Optional.of(leaving.value()).filter(node -> !node.isEmpty()).ifPresent(node -> changes.add("remove " + node));
        Optional.of(other.value()).filter(text -> !text.isEmpty()).ifPresent(changes::add);
        if (changes.isEmpty()) {
            above.add(new Notice(Notice.Kind.PROBLEM, getTranslation("nodes.nothing"), ""));
        } else if (changes.size() > 1 && !other.value().isEmpty()) {
            above.add(new Notice(Notice.Kind.PROBLEM, getTranslation("nodes.other.alone"), ""));
        } else if (with.reassurance().isOwn(password.value())) {
            send(changes);
        } else {
            above.add(new Notice(Notice.Kind.PROBLEM, getTranslation("nodes.password.wrong"), ""));
        }
        password.clear();
    }

    private void send(List<String> changes) {
        try {
            String number = with.nodes().propose(SignedIn.actor(), changes);
            line.clear();
            leaving.clear();
            other.clear();
            above.add(new Notice(
                    Notice.Kind.DONE, getTranslation("nodes.sent", number), getTranslation("nodes.sent.text")));
        } catch (EngineException refusal) {
            above.add(with.refusals().notice(refusal, getLocale()));
        }
    }
}
