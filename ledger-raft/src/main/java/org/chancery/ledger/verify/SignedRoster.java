package org.chancery.ledger.verify;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.ledger.ByzantineQuorum;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.MemberRoster.Member;

/**
 * A {@link MemberRoster} with its officers' signatures: a C2SP signed note, specified in {@code
 * docs/reference/consortium.md}.
 *
 * @param note has no signatures while the roster is a draft
 */
public record SignedRoster(MemberRoster roster, SignedNote note) {

    /** The number of an organisation's officers who must sign for it. */
    public static final int OFFICERS_NEEDED = 2;

    private static final int MAX_LENGTH = 30_000;
    private static final int MAX_MEMBERS = 16;
    private static final long DEFAULT_SKEW_MINUTES = 15;
    private static final String NAME = "[a-z0-9][a-z0-9-]{0,63}";

    /** Reads a roster without verifying its signatures. It may have none yet. */
    public static SignedRoster parse(String file) throws MalformedTextException {
        if (file.length() > MAX_LENGTH) {
            throw new MalformedTextException(1, FormatError.TOO_LONG);
        }
        SignedNote note = file.contains("\n\n\u2014 ")
                ? SignedNote.parse(file)
                : new SignedNote(file.stripTrailing() + "\n", List.of());
        return new SignedRoster(new Parser(note.text()).roster(), note);
    }

    /** Returns the file's text. */
    public String render() {
        return note.signatures().isEmpty() ? note.text() : note.render();
    }

    /** Returns those of the organisations for which enough officers have signed. */
    public List<Member> signers(MemberRoster organisations) {
        return organisations.members().stream()
                .filter(member ->
                        member.officers().stream().filter(this::isSignedBy).count() >= OFFICERS_NEEDED)
                .toList();
    }

    private boolean isSignedBy(String officer) {
        VerifierKey key = VerifierKey.tryParse(officer).orElseThrow();
        return note.signatures().stream().anyMatch(signature -> key.verify(note, signature));
    }

    /**
     * Returns why this roster may not follow the one in force; empty if it may. All organisations of the first roster must
     * sign it. A later one needs a {@link ByzantineQuorum} of those in force, so that a liar can be removed. If it approves a
     * change, it also needs the approvers that the roster in force names.
     */
    public Optional<String> findProblem(String log, Optional<MemberRoster> inForce) {
        int number = inForce.map(MemberRoster::number).orElse(0) + 1;
        if (!roster.log().equals(log) || roster.number() != number) {
            return Optional.of("the next roster must have the lines 'log " + log + "' and 'number " + number + "'");
        }
        Set<String> missing =
                new TreeSet<>(inForce.filter(old -> !old.approvals().containsAll(roster.approvals()))
                        .map(MemberRoster::approvers)
                        .orElse(Set.of()));
        inForce.stream().flatMap(old -> signers(old).stream()).forEach(member -> missing.remove(member.name()));
        if (!missing.isEmpty()) {
            return Optional.of(
                    "it approves a change, so the officers of " + String.join(" and ", missing) + " must sign it");
        }
        int needed = inForce.map(old -> ByzantineQuorum.size(old.members().size()))
                .orElse(roster.members().size());
        int signed = signers(inForce.orElse(roster)).size();
        return signed >= needed
                ? Optional.empty()
                : Optional.of("two officers each of " + needed + " organisations must sign it, and " + signed
                        + " have done so");
    }

    /** Reads the lines in their fixed order. */
    private static final class Parser {
        private final List<String> lines;
        private final Set<String> used = new HashSet<>();
        private final Set<String> earlierDepartments = new HashSet<>();
        private int next;

        Parser(String text) {
            lines = List.of(text.split("\n"));
        }

        MemberRoster roster() throws MalformedTextException {
            read("chancery-members", "v1");
            String log = read("log", "[\\p{Graph}&&[^\"\\\\]]{1,200}");
            int number = Integer.parseInt(read("number", "[1-9]\\d{0,5}"));
            int rules = Integer.parseInt(read("rules", "[1-9]\\d{0,5}"));
            Duration maxSkew = Duration.ofMinutes(
                    isNext("skew") ? Long.parseLong(read("skew", "[1-9]\\d{0,7}")) : DEFAULT_SKEW_MINUTES);
            Set<String> approvers = readAll("approver", NAME);
            Set<String> approvals =
                    readAll("approve", "(release|repair|entry|nodes|endpoint|writer) [\\p{Graph} ]{1,400}");
            List<Member> members = new ArrayList<>();
            do {
                members.add(member());
                // A second node would give an organisation a second vote.
                require(
                        members.size() == 1
                                || members.size() <= MAX_MEMBERS
                                        && members.stream()
                                                .allMatch(member ->
                                                        member.nodeKeys().size() == 1),
                        FormatError.BAD_POLICY_LINE);
            } while (next < lines.size());
            require(members.stream().map(Member::name).toList().containsAll(approvers), FormatError.BAD_POLICY_NAME);
            return new MemberRoster(log, number, rules, maxSkew, approvers, approvals, members);
        }

        private Set<String> readAll(String keyword, String pattern) throws MalformedTextException {
            Set<String> values = new HashSet<>();
            while (isNext(keyword)) {
                values.add(unique(keyword, read(keyword, pattern)));
            }
            return values;
        }

        private Member member() throws MalformedTextException {
            String name = unique("member", read("member", NAME));
            String host = unique("host", read("host", "[a-z0-9][a-z0-9.:-]{0,252}"));
            Map<String, String> nodes = new HashMap<>();
            do {
                String[] fields = read("node", "voter-[1-9]\\d? \\S+").split(" ");
                require(
                        CanonicalParser.base64(fields[1])
                                .filter(SignatureAlgorithm.P256::isKey)
                                .isPresent(),
                        FormatError.BAD_KEY);
                nodes.put(unique("node", fields[0]), unique("key", fields[1]));
            } while (isNext("node"));
            Set<String> departments = new HashSet<>();
            do {
                String department = unique("department", read("department", NAME));
                // A department may complete the tasks of every group whose name extends its own.
                require(
                        earlierDepartments.stream()
                                .noneMatch(other ->
                                        department.startsWith(other + "-") || other.startsWith(department + "-")),
                        FormatError.BAD_POLICY_NAME);
                departments.add(department);
            } while (isNext("department"));
            earlierDepartments.addAll(departments);
            Set<String> services = readAll("service", "[\\w.-]{1,255}");
            List<String> officers = new ArrayList<>();
            do {
                String text = read("officer", "\\S+");
                Optional<VerifierKey> key = VerifierKey.tryParse(text);
                require(key.isPresent(), FormatError.BAD_KEY);
                unique("officer", HexFormat.of().formatHex(key.orElseThrow().publicKey()));
                officers.add(text);
            } while (officers.size() < OFFICERS_NEEDED || isNext("officer"));
            return new Member(name, host, nodes, departments, services, officers);
        }

        private boolean isNext(String keyword) {
            return next < lines.size() && lines.get(next).startsWith(keyword + " ");
        }

        private String read(String keyword, String pattern) throws MalformedTextException {
            String value = isNext(keyword) ? lines.get(next).substring(keyword.length() + 1) : "";
            next++;
            require(value.matches(pattern), FormatError.BAD_POLICY_LINE);
            return value;
        }

        private String unique(String kind, String value) throws MalformedTextException {
            require(used.add(kind + " " + value), FormatError.BAD_POLICY_NAME);
            return value;
        }

        private void require(boolean condition, FormatError error) throws MalformedTextException {
            if (!condition) {
                throw new MalformedTextException(next, error);
            }
        }
    }
}
