package org.chancery.console.nodes;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.security.NodeTokenVerifier;
import org.chancery.console.security.PasswordReauthenticator;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.ClusterNodeService;
import org.chancery.engine.api.node.Engine;
import org.chancery.ledger.ClusterMembership;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.LedgerStatus.Peer;
import org.chancery.ledger.NodeRole;

/** Shows the cluster's nodes with their roles and log sizes, and the membership changes. */
@Route("nodes")
@RolesAllowed({"ADMINISTRATOR", "AUDITOR"})
public class NodesView extends AbstractConsoleView {

    private final transient Engine engine;
    private final transient Context context;
    private final Div table = new Div();
    private final Div changes = new Div();

    /** Dependencies shared by this view's components. */
    record Context(
            ClusterNodeService nodes,
            PasswordReauthenticator reauthenticator,
            NodeTokenVerifier nodeToken,
            ErrorMessages errors,
            DisplayNameResolver people,
            DateTimeFormats time) {

        LabelledField newTokenField(String id) {
            LabelledField field = LabelledField.password(id, UI.getCurrent().getTranslation("nodes.token"))
                    .with("autocomplete", "off");
            field.setVisible(nodeToken.required());
            return field;
        }
    }

    public NodesView(
            Engine engine,
            PasswordReauthenticator reauthenticator,
            NodeTokenVerifier nodeToken,
            ErrorMessages errors,
            DisplayNameResolver people,
            DateTimeFormats time,
            UiChangeBroadcaster live) {
        super("nodes.title");
        this.engine = engine;
        this.context = new Context(engine.nodes(), reauthenticator, nodeToken, errors, people, time);
        addClassName("wide");
        add(new H1(t("nodes.title")), Widgets.lead(t("nodes.lead")));
        ClusterNodeService.Overview current = engine.nodes().overview(CurrentUser.actor());
        if (!current.cluster()) {
            add(Widgets.emptyState(t("nodes.single")));
            return;
        }
        add(table, new H2(t("nodes.orders")), changes);
        if (CurrentUser.actor().hasRole(Actor.Role.ADMINISTRATOR)) {
            add(new MembershipChangeForm(context, current));
        }
        refresh();
        live.subscribe(this, this::refresh);
    }

    private void refresh() {
        ClusterNodeService.Overview current = engine.nodes().overview(CurrentUser.actor());
        table.removeAll();
        table.add(nodeTable(current.nodes()), versionInfo(current.version()));
        if (current.proposals().isEmpty()) {
            changes.removeAll();
            changes.add(Widgets.emptyState(t("nodes.orders.none")));
            return;
        }
        showChanges(current.proposals());
    }

    private Paragraph versionInfo(ClusterNodeService.Version version) {
        return new Paragraph(
                version.newest() > version.inForce()
                        ? t("nodes.version.newer", version.inForce(), version.newest())
                        : t("nodes.version", version.inForce()));
    }

    /** Leaves unchanged items in place, because the user may be typing in one. */
    private void showChanges(List<ClusterNodeService.ChangeRequest> current) {
        Map<String, MembershipChangeItem> shown = changes.getChildren()
                .filter(MembershipChangeItem.class::isInstance)
                .map(MembershipChangeItem.class::cast)
                .flatMap(item ->
                        current.stream().filter(item::isUpToDate).map(change -> Map.entry(change.number(), item)))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        List<MembershipChangeItem> next = current.stream()
                .map(change -> Optional.ofNullable(shown.get(change.number()))
                        .orElseGet(() -> new MembershipChangeItem(context, change)))
                .toList();
        if (!changes.getChildren().toList().equals(next)) {
            changes.getChildren().filter(old -> !next.contains(old)).toList().forEach(old -> changes.remove(old));
            for (int i = 0; i < next.size(); i++) {
                if (changes.getChildren()
                        .skip(i)
                        .findFirst()
                        .filter(next.get(i)::equals)
                        .isEmpty()) {
                    changes.addComponentAtIndex(i, next.get(i));
                }
            }
        }
    }

    private DataTable nodeTable(List<ClusterMembership.Node> nodes) {
        Map<String, Peer> peers =
                engine.ledger().status().peers().stream().collect(Collectors.toMap(Peer::id, Function.identity()));
        DataTable rows = DataTable.translated(
                "nodes.title", "ledger.voter", "ledger.role", "ledger.height", "ledger.address", "nodes.certificate");
        for (ClusterMembership.Node node : nodes) {
            Optional<Peer> peer = Optional.ofNullable(peers.get(node.id()));
            Code fingerprint = new Code(node.fingerprint().substring(0, 16) + "…");
            fingerprint.setTitle(node.fingerprint());
            rows.addRow(
                    text(
                            node.role() == NodeRole.ENGINE
                                    ? node.id()
                                    : t("nodes." + node.role().label(), node.id())),
                    roleTag(node, peer.map(Peer::role).orElse(LedgerStatus.Role.UNREACHABLE)),
                    text(peer.flatMap(Peer::head)
                            .map(head -> String.valueOf(head.size()))
                            .orElse("–")),
                    new Code(node.address()),
                    fingerprint);
        }
        return rows;
    }

    private Span roleTag(ClusterMembership.Node node, LedgerStatus.Role role) {
        Span tag = text(t(node.votes() ? "peer." + role : "nodes.coming"));
        tag.addClassNames("tag", "peer-" + role.name().toLowerCase(Locale.ROOT));
        return tag;
    }
}
