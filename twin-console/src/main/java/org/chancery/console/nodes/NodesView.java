package org.chancery.console.nodes;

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
import org.chancery.console.access.People;
import org.chancery.console.access.Reassurance;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Rows;
import org.chancery.console.shell.Screen;
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.Nodes;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.LedgerStatus.Peer;
import org.chancery.ledger.NodeRole;
import org.chancery.ledger.Roster;

/** Shows the cluster's nodes with their roles and log sizes, and the membership changes. */
@Route("nodes")
@RolesAllowed({"ADMINISTRATOR", "AUDITOR"})
public class NodesView extends Screen {

    private static final long serialVersionUID = 1;

    private final transient Engine engine;
    private final transient Shared shared;
    private final Div table = new Div();
    private final Div orders = new Div();

    /** Dependencies shared by this view's components. */
    record Shared(Nodes nodes, Reassurance reassurance, Refusals refusals, People people, OfficeTime time) {}

    public NodesView(
            Engine engine,
            Reassurance reassurance,
            Refusals refusals,
            People people,
            OfficeTime time,
            LiveChanges live) {
        super("nodes.title");
        this.engine = engine;
        this.shared = new Shared(engine.nodes(), reassurance, refusals, people, time);
        addClassName("wide");
        Paragraph lead = new Paragraph(t("nodes.lead"));
        lead.addClassName("lead");
        add(new H1(t("nodes.title")), lead);
        Nodes.Overview now = engine.nodes().overview(SignedIn.actor());
        if (!now.cluster()) {
            Div empty = new Div(new Paragraph(t("nodes.single")));
            empty.addClassName("empty");
            add(empty);
            return;
        }
        add(table, new H2(t("nodes.orders")), orders);
        if (SignedIn.actor().is(Actor.Role.ADMINISTRATOR)) {
            add(new OrderForm(shared, now));
        }
        show();
        live.refresh(this, this::show);
    }

    private void show() {
        Nodes.Overview now = engine.nodes().overview(SignedIn.actor());
        table.removeAll();
        table.add(nodes(now.nodes()), version(now.version()));
        if (now.orders().isEmpty()) {
            orders.removeAll();
            Div empty = new Div(new Paragraph(t("nodes.orders.none")));
            empty.addClassName("empty");
            orders.add(empty);
            return;
        }
        showOrders(now.orders());
    }

    private Paragraph version(Nodes.Version version) {
        return new Paragraph(
                version.newest() > version.inForce()
                        ? t("nodes.version.newer", version.inForce(), version.newest())
                        : t("nodes.version", version.inForce()));
    }

    /** Leaves unchanged items in place, because the user may be typing in one. */
    private void showOrders(List<Nodes.Order> now) {
        Map<String, OrderItem> shown = orders.getChildren()
                .filter(OrderItem.class::isInstance)
                .map(OrderItem.class::cast)
                .flatMap(item -> now.stream().filter(item::shows).map(order -> Map.entry(order.number(), item)))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        List<OrderItem> next = now.stream()
                .map(order ->
                        Optional.ofNullable(shown.get(order.number())).orElseGet(() -> new OrderItem(shared, order)))
                .toList();
        if (!orders.getChildren().toList().equals(next)) {
            orders.getChildren().filter(old -> !next.contains(old)).toList().forEach(old -> orders.remove(old));
            for (int i = 0; i < next.size(); i++) {
                if (orders.getChildren()
                        .skip(i)
                        .findFirst()
                        .filter(next.get(i)::equals)
                        .isEmpty()) {
                    orders.addComponentAtIndex(i, next.get(i));
                }
            }
        }
    }

    private Rows nodes(List<Roster.Node> nodes) {
        Map<String, Peer> peers =
                engine.ledger().status().peers().stream().collect(Collectors.toMap(Peer::id, Function.identity()));
        Rows rows = new Rows(
                t("nodes.title"),
                List.of(
                        t("ledger.voter"),
                        t("ledger.role"),
                        t("ledger.height"),
                        t("ledger.address"),
                        t("nodes.certificate")));
        for (Roster.Node node : nodes) {
            Optional<Peer> peer = Optional.ofNullable(peers.get(node.id()));
            Code fingerprint = new Code(node.fingerprint().substring(0, 16) + "…");
            fingerprint.setTitle(node.fingerprint());
            rows.row(
                    text(
                            node.role() == NodeRole.ENGINE
                                    ? node.id()
                                    : t("nodes." + node.role().word(), node.id())),
                    role(node, peer.map(Peer::role).orElse(LedgerStatus.Role.UNREACHABLE)),
                    text(peer.flatMap(Peer::head)
                            .map(head -> String.valueOf(head.size()))
                            .orElse("–")),
                    new Code(node.address()),
                    fingerprint);
        }
        return rows;
    }

    private Span role(Roster.Node node, LedgerStatus.Role role) {
        Span tag = text(t(node.votes() ? "peer." + role : "nodes.coming"));
        tag.addClassNames("tag", "peer-" + role.name().toLowerCase(Locale.ROOT));
        return tag;
    }
}
