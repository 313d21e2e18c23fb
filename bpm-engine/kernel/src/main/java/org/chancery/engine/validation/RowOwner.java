package org.chancery.engine.validation;

import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.ledger.MemberRoster;

/**
 * Who may change a row of a shared ledger. It names a service or department, so that a new roster can hand the row to
 * another organisation.
 *
 * @param name of the service, department, organisation, node or person
 * @param caseNumber the case to which the row belongs; empty if none
 */
record RowOwner(Type type, String name, String caseNumber) {
    static final RowOwner PORTAL = department(Actor.PUBLIC);

    enum Type {
        SERVICE,
        DEPARTMENT,
        MEMBER,
        NODE,
        /** Whichever organisation the person belongs to at the time. */
        PERSON,
        /** Every organisation. Another rule limits how. */
        ANYONE,
        /** Every organisation may insert it, and then only the portal may change it. */
        APPEND,
        /** The owner of a service, in a release that the roster approves. */
        RELEASE,
        /** Every organisation, to a value that the roster approves. */
        APPROVED,
        /** No organisation. */
        NOBODY
    }

    static RowOwner of(Type type) {
        return new RowOwner(type, "", "");
    }

    static RowOwner department(String code) {
        return new RowOwner(Type.DEPARTMENT, code, "");
    }

    /** Returns the one organisation that may change the row; empty if another rule decides. */
    Optional<MemberRoster.Member> member(MemberRoster roster) {
        return switch (type) {
            case SERVICE -> Optional.of(roster.ownerOfService(name));
            case DEPARTMENT -> Optional.of(roster.ownerOfDepartment(name));
            case MEMBER -> roster.findByName(name).or(() -> Optional.of(roster.portal()));
            case NODE -> roster.findByNode(name).or(() -> Optional.of(roster.portal()));
            case APPEND -> Optional.of(roster.portal());
            case PERSON, ANYONE, RELEASE, APPROVED, NOBODY -> Optional.empty();
        };
    }
}
