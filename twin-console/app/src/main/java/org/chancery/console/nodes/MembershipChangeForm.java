package org.chancery.console.nodes;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.ClusterNodeService;
import org.chancery.ledger.ClusterMembership;
import org.chancery.ledger.NodeRole;

/** A form for proposing a membership change: add or rekey a node, remove one, or both; or change a role, or upgrade. */
class MembershipChangeForm extends Div {

    private final transient NodesView.Context context;
    private final Div feedback = new Div();
    private final LabelledField line;
    private final LabelledField leaving;
    private final LabelledField other;
    private final LabelledField password;
    private final LabelledField nodeToken;

    MembershipChangeForm(NodesView.Context context, ClusterNodeService.Overview overview) {
        List<String> nodes =
                overview.nodes().stream().map(ClusterMembership.Node::id).toList();
        this.context = context;
        line = LabelledField.textArea("node-line", getTranslation("nodes.line"), getTranslation("nodes.line.hint"));
        leaving = LabelledField.select(
                "node-leaving", getTranslation("nodes.leaving"), getTranslation("nodes.leaving.none"), nodes);
        other = LabelledField.select(
                "node-other",
                getTranslation("nodes.other"),
                getTranslation("nodes.leaving.none"),
                roleAndUpgradeOptions(nodes, overview.version()),
                new MembershipChangeFormatter(this::getTranslation)::format);
        password = LabelledField.password("node-password", getTranslation("nodes.password"));
        nodeToken = context.newTokenField("node-token");
        NativeButton send = new ActionButton(getTranslation("nodes.propose"), this::propose).primary();
        add(new H2(getTranslation("nodes.new")), new Paragraph(getTranslation("nodes.new.text")), feedback);
        add(line, leaving, other, password, nodeToken, send);
    }

    private static List<String> roleAndUpgradeOptions(List<String> nodes, ClusterNodeService.Version version) {
        List<String> lines = new ArrayList<>(version.upgrades());
        for (String node : nodes) {
            Stream.of(NodeRole.values()).forEach(role -> lines.add("role " + node + " " + role.label()));
        }
        return lines;
    }

    private void propose() {
        feedback.removeAll();
        List<String> changes = new ArrayList<>();
        Optional.of(line.value()).filter(text -> !text.isEmpty()).ifPresent(changes::add);
        Optional.of(leaving.value()).filter(node -> !node.isEmpty()).ifPresent(node -> changes.add("remove " + node));
        Optional.of(other.value()).filter(text -> !text.isEmpty()).ifPresent(changes::add);
        if (changes.isEmpty()) {
            feedback.add(MessageBanner.problem(getTranslation("nodes.nothing"), ""));
        } else if (changes.size() > 1 && !other.value().isEmpty()) {
            feedback.add(MessageBanner.problem(getTranslation("nodes.other.alone"), ""));
        } else if (context.reauthenticator().verify(password.value())) {
            submit(changes);
        } else {
            feedback.add(MessageBanner.problem(getTranslation("nodes.password.wrong"), ""));
        }
        password.clear();
        nodeToken.clear();
    }

    private void submit(List<String> changes) {
        try {
            context.nodeToken().verify(nodeToken.value().strip());
            String number = context.nodes().propose(CurrentUser.actor(), changes);
            line.clear();
            leaving.clear();
            other.clear();
            feedback.add(MessageBanner.done(getTranslation("nodes.sent", number), getTranslation("nodes.sent.text")));
        } catch (EngineException error) {
            feedback.add(context.errors().banner(error, getLocale()));
        }
    }
}
