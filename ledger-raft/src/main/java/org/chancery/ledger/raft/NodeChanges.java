package org.chancery.ledger.raft;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.ledger.NodeOrder;
import org.chancery.ledger.NodeRole;
import org.chancery.ledger.Roster.Objection;
import org.chancery.ledger.raft.ClusterFile.Gone;
import org.chancery.ledger.raft.ClusterFile.Place;

/** Applies a membership change to a node list. A pure function, so all members get the same result. */
final class NodeChanges {

    /** A single node would have no peer to check it. */
    private static final int FEWEST = 2;

    private static final String ADD = "add ";
    private static final String RENEW = "renew ";
    private static final String REMOVE = "remove ";
    private static final Pattern ROLE = Pattern.compile("role (voter-\\d+) (\\S+)");

    private NodeChanges() {}

    /** The change cannot be applied. */
    static final class Refused extends Exception {
        private static final long serialVersionUID = 1;

        private final transient Objection objection;

        Refused(String code, Map<String, String> details) {
            super(code + " " + details);
            this.objection = new Objection(code, details);
        }

        Objection objection() {
            return objection;
        }
    }

    static String adding(Place place) {
        return ADD + place.line();
    }

    static String renewing(Place place) {
        return RENEW + place.line();
    }

    /** Returns the list after the change. */
    static ClusterFile of(ClusterFile list, NodeOrder order) throws Refused {
        if (order.list() != list.number()) {
            throw new Refused("stale", Map.of());
        }
        if (order.upgrade().isPresent()) { // applied by the engines
            return next(list, list.places(), list.gone(), list.roles());
        }
        Matcher role = ROLE.matcher(order.text());
        Optional<NodeRole> wanted = role.matches() ? NodeRole.of(role.group(2)) : Optional.empty();
        return workable(wanted.isPresent() ? withRole(list, role.group(1), wanted.get()) : withNodes(list, order));
    }

    /** Requires an engine node and two databases, since approving the next change needs two consoles. */
    private static ClusterFile workable(ClusterFile next) throws Refused {
        if (next.places().size() - next.having(NodeRole.LOG_ONLY).size() < FEWEST) {
            throw new Refused("too-few-databases", Map.of("fewest", String.valueOf(FEWEST)));
        }
        if (next.having(NodeRole.ENGINE).isEmpty()) {
            throw new Refused("no-engine", Map.of());
        }
        return next;
    }

    private static ClusterFile withRole(ClusterFile list, String node, NodeRole role) throws Refused {
        if (list.place(node).isEmpty()) {
            throw new Refused("unknown", Map.of("node", node));
        }
        Map<String, NodeRole> roles = new HashMap<>(list.roles());
        roles.put(node, role);
        return next(list, list.places(), list.gone(), roles);
    }

    private static ClusterFile withNodes(ClusterFile list, NodeOrder order) throws Refused {
        Optional<String> added = change(order, ADD);
        Optional<String> renewed = change(order, RENEW);
        Optional<String> removed = change(order, REMOVE);
        long known =
                Stream.of(added, renewed, removed).flatMap(Optional::stream).count();
        if (known == 0 || known != order.changes().size() || known == 2 && renewed.isPresent()) {
            throw new Refused("unreadable", Map.of("line", order.text()));
        }
        List<Place> places = new ArrayList<>(list.places());
        List<Gone> gone = new ArrayList<>(list.gone());
        Optional<Place> successor = Optional.empty();
        if (added.isPresent()) {
            successor = Optional.of(added(list, added.get()));
            places.add(successor.get());
        }
        if (renewed.isPresent()) {
            Place next = renewed(list, renewed.get());
            places.replaceAll(place -> place.id().equals(next.id()) ? next : place);
        }
        if (removed.isPresent()) {
            Place old =
                    list.place(removed.get()).orElseThrow(() -> new Refused("unknown", Map.of("node", removed.get())));
            places.remove(old);
            gone.add(new Gone(old.id(), successor.map(Place::id), old.certificate()));
        }
        if (places.size() < FEWEST) {
            throw new Refused("too-few", Map.of("fewest", String.valueOf(FEWEST)));
        }
        return next(list, places, gone, list.roles());
    }

    private static ClusterFile next(
            ClusterFile list, List<Place> places, List<Gone> gone, Map<String, NodeRole> roles) {
        return new ClusterFile(list.origin(), list.number() + 1, places, gone, roles);
    }

    /** Returns whether the change revokes a member key, which must not decrypt any new data. */
    static boolean shutsOut(NodeOrder order) {
        return change(order, REMOVE).isPresent() || change(order, RENEW).isPresent();
    }

    private static Optional<String> change(NodeOrder order, String kind) {
        return order.changes().stream()
                .filter(line -> line.startsWith(kind))
                .map(line -> line.substring(kind.length()))
                .findFirst();
    }

    private static Place added(ClusterFile list, String line) throws Refused {
        Place place = place(line);
        boolean taken = list.place(place.id()).isPresent()
                || list.gone().stream().anyMatch(one -> one.id().equals(place.id()))
                || list.places().stream().anyMatch(other -> other.address().equals(place.address()));
        if (taken || isKnown(list, place)) {
            throw new Refused("taken", Map.of("node", place.id(), "address", place.address()));
        }
        return place;
    }

    /** Requires an unchanged address, since peers cache it. To move a node, replace it. */
    private static Place renewed(ClusterFile list, String line) throws Refused {
        Place place = place(line);
        Place old = list.place(place.id()).orElseThrow(() -> new Refused("unknown", Map.of("node", place.id())));
        if (!old.address().equals(place.address())) {
            throw new Refused("moved", Map.of("node", place.id(), "address", old.address()));
        }
        if (isKnown(list, place)) {
            throw new Refused("taken", Map.of("node", place.id(), "address", place.address()));
        }
        return place;
    }

    /** Returns whether the certificate belongs to a current or removed member. */
    private static boolean isKnown(ClusterFile list, Place place) {
        return Stream.concat(
                        list.places().stream().map(Place::certificate),
                        list.gone().stream().map(Gone::certificate))
                .anyMatch(place.certificate()::equals);
    }

    private static Place place(String line) throws Refused {
        try {
            return Place.parse(line);
        } catch (IllegalArgumentException e) {
            throw new Refused("unreadable", Map.of("line", line));
        }
    }
}
