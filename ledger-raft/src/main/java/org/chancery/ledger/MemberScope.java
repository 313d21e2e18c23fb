package org.chancery.ledger;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What this node's organisation owns. Unless the ledger is shared, that is everything. A node executes commands, jobs and
 * background tasks only for what it owns, because the other members would reject its records. Immutable.
 *
 * @param shared the roster, if it has more than one organisation
 * @param node this node's voter name
 * @param rosters all that were ever in force
 */
public record MemberScope(Optional<MemberRoster> shared, String node, List<MemberRoster> rosters) {
    /** The scope on a ledger that is not shared. */
    public static final MemberScope ALL = new MemberScope(Optional.empty(), "");

    public MemberScope(Optional<MemberRoster> shared, String node) {
        this(shared, node, shared.stream().toList());
    }

    /** Returns whether a department or service has ever gone to another organisation. Its rows may then be a liar's. */
    public boolean wasHandedOver(Function<MemberRoster, MemberRoster.Member> owner) {
        return rosters.stream()
                        .filter(MemberRoster::isShared)
                        .map(roster -> owner.apply(roster).name())
                        .distinct()
                        .count()
                > 1;
    }

    /** Returns whether an earlier owner of this person's department could have stored work in their name. */
    public boolean isInherited(String personId, String department) {
        return wasHandedOver(roster -> roster.ownerOfDepartment(department))
                && !shared.flatMap(roster -> roster.findIssuer(personId)).equals(member());
    }

    public boolean isShared() {
        return shared.isPresent();
    }

    /** Returns this node's organisation; empty unless the ledger is shared and its roster lists this node. */
    public Optional<MemberRoster.Member> member() {
        return shared.flatMap(roster -> roster.findByNode(node));
    }

    /** Returns whether it owns the citizens' accounts, and whatever no other organisation does. */
    public boolean isPortal() {
        return owns(MemberRoster::portal);
    }

    /** Returns whether it may make a shared change, which a roster's {@code approve} line describes. */
    public boolean isApproved(String change) {
        return shared.stream().allMatch(roster -> roster.approvals().contains(change));
    }

    public boolean ownsDepartment(String department) {
        return owns(roster -> roster.ownerOfDepartment(department));
    }

    public boolean ownsService(String service) {
        return owns(roster -> roster.ownerOfService(service));
    }

    private boolean owns(Function<MemberRoster, MemberRoster.Member> owner) {
        return shared.map(roster -> owner.apply(roster).nodeKeys().containsKey(node))
                .orElse(true);
    }

    /** Returns an SQL condition: that this expression is the key of one of its services. */
    public String serviceCondition(String service) {
        return condition(service, MemberRoster.Member::services);
    }

    /** Returns an SQL condition: that this expression is the code of one of its departments. */
    public String departmentCondition(String department) {
        return condition(department, MemberRoster.Member::departments);
    }

    /** Returns an SQL condition: that this expression is the name of its node, or for the portal, of no other member's. */
    public String nodeCondition(String voter) {
        return condition(voter, member -> member.nodeKeys().keySet());
    }

    /**
     * Returns an SQL condition: that this expression names a node that it has had. The portal also has the rows without a
     * name, but unlike with {@link #nodeCondition}, not those of a removed member.
     */
    public String ownNodeCondition(String voter) {
        return !isShared()
                ? "true"
                : rosters.stream()
                        .filter(MemberRoster::isShared)
                        .flatMap(roster -> member().flatMap(own -> roster.findByName(own.name())).stream())
                        .map(own -> ", '" + own.node() + "'")
                        .distinct()
                        .collect(Collectors.joining(
                                "", "coalesce(" + voter + ", '') in (" + (isPortal() ? "''" : "'-'"), ")"));
    }

    /** Returns the id under which it may introduce a person. See {@link MemberRoster#findIssuer}. */
    public String personId(UUID id) {
        return "p-" + id
                + member().filter(_ -> !isPortal())
                        .map(own -> "-" + own.personTag())
                        .orElse("");
    }

    /** A roster's names have no quotes. */
    private String condition(String expression, Function<MemberRoster.Member, Set<String>> owned) {
        boolean portal = isPortal();
        String listed = shared.stream()
                .flatMap(roster -> roster.members().stream())
                .filter(member -> member.nodeKeys().containsKey(node) != portal)
                .flatMap(member -> owned.apply(member).stream())
                .sorted()
                .map(name -> ", '" + name + "'")
                .collect(Collectors.joining());
        return expression + (portal ? " not" : "") + " in ('-'" + listed + ")";
    }
}
