package org.chancery.ledger;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The organisations that share a ledger, as their officers have signed it. The format is specified in {@code
 * docs/reference/consortium.md}.
 *
 * @param log the origin of the main ledger
 * @param number 1 for the first roster; each change adds one
 * @param rules the version of the rules by which members validate the entries after this roster
 * @param maxSkew how far a record's time may be from the time on which enough organisations agree
 * @param approvers the organisations without whose signatures no later roster approves a change
 * @param approvals the shared changes that an organisation may make while this roster is in force
 */
public record MemberRoster(
        String log,
        int number,
        int rules,
        Duration maxSkew,
        Set<String> approvers,
        Set<String> approvals,
        List<Member> members) {

    /**
     * One organisation.
     *
     * @param host the host name at which its users sign in
     * @param nodeKeys its nodes' P-256 keys by voter name, each a SubjectPublicKeyInfo (RFC 5480) in base64
     * @param departments the organisation codes of its users; {@code public} stands for citizens and companies
     * @param services the keys of the services whose cases it executes
     * @param officers the verifier keys (C2SP signed-note) of the people who sign rosters for it
     */
    public record Member(
            String name,
            String host,
            Map<String, String> nodeKeys,
            Set<String> departments,
            Set<String> services,
            List<String> officers) {

        public Member {
            nodeKeys = Map.copyOf(nodeKeys);
            departments = Set.copyOf(departments);
            services = Set.copyOf(services);
            officers = List.copyOf(officers);
        }

        /** Returns the voter name of its node, of which it has exactly one on a shared ledger. */
        public String node() {
            return nodeKeys.keySet().iterator().next();
        }

        /** Returns the 16 hexadecimal digits that end the ids of its new users, unless it is the portal. */
        String personTag() {
            return Sha256.hex(name.getBytes(StandardCharsets.UTF_8)).substring(0, 16);
        }
    }

    private static final Pattern PERSON_ID = Pattern.compile("p-[0-9a-f-]{36}(?:-([0-9a-f]{16}))?");

    public MemberRoster {
        approvers = Set.copyOf(approvers);
        approvals = Set.copyOf(approvals);
        members = List.copyOf(members);
    }

    /** Returns whether there is more than one organisation. Each then has exactly one node. */
    public boolean isShared() {
        return members.size() > 1;
    }

    public Optional<Member> findByDepartment(String department) {
        return members.stream()
                .filter(member -> member.departments().contains(department))
                .findFirst();
    }

    public Optional<Member> findByNode(String node) {
        return members.stream()
                .filter(member -> member.nodeKeys().containsKey(node))
                .findFirst();
    }

    public Optional<Member> findByName(String name) {
        return members.stream().filter(member -> member.name().equals(name)).findFirst();
    }

    /** Returns the organisation that has the citizens, or else the first. It owns whatever no other one does. */
    public Member portal() {
        return findByDepartment("public").orElse(members.getFirst());
    }

    public Member ownerOfDepartment(String department) {
        return findByDepartment(department).orElseGet(this::portal);
    }

    public Member ownerOfService(String service) {
        return members.stream()
                .filter(member -> member.services().contains(service))
                .findFirst()
                .orElseGet(this::portal);
    }

    /**
     * Returns the only organisation that may introduce a person with this id, so that none can take an id before its owner
     * uses it. Empty for an id that no account can have.
     */
    public Optional<Member> findIssuer(String personId) {
        Matcher id = PERSON_ID.matcher(personId);
        return id.matches()
                ? members.stream()
                        .filter(member -> member.personTag().equals(id.group(1)))
                        .findFirst()
                        .or(() -> Optional.of(portal()))
                : Optional.empty();
    }
}
