package org.chancery.engine.delegation;

import java.sql.Connection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.organisation.StaffRepository;
import org.chancery.engine.organisation.TaskAssignment;
import org.chancery.engine.spi.cases.CaseEventRecorder;

/** Synchronises the staff list with the accounts. The public record contains only a count. */
record StaffEnrolmentService(OrganisationTransactions transactions) {

    /** Valid group names in models. Tasks are never offered to other groups. */
    static final String GROUP_PATTERN = "[a-z][a-z0-9-]{0,63}";

    void enrol(List<Actor> people) {
        transactions.runExclusively(connection -> {
            int changed = write(connection, people);
            if (changed > 0) {
                CaseEventRecorder.annotate(
                        connection, transactions.newTransition("enrolled").with("count", changed));
            }
            return changed;
        });
    }

    private static int write(Connection connection, List<Actor> people) {
        StaffRepository staff = new StaffRepository(connection);
        Map<String, Actor> listed = new HashMap<>();
        staff.findAccounts().forEach(account -> listed.put(account.personId(), account));
        Map<String, Actor> accounts = new LinkedHashMap<>();
        people.forEach(person -> accounts.put(person.personId(), withDepartmentGroupsOnly(person)));
        accounts.values()
                .removeIf(account -> listed.containsKey(account.personId())
                        ? account.equals(listed.get(account.personId()))
                        : account.groups().isEmpty());
        for (Actor account : accounts.values()) {
            if (listed.containsKey(account.personId())) {
                staff.update(account);
            } else {
                staff.insert(account);
            }
        }
        return accounts.size();
    }

    /** Drops unrelated groups, because an identity provider may send any, and their names may be personal data. */
    private static Actor withDepartmentGroupsOnly(Actor person) {
        List<String> groups = TaskAssignment.departments(person).stream()
                .filter(group -> group.matches(GROUP_PATTERN))
                .toList();
        return new Actor(person.personId(), person.organisation(), person.roles(), Set.copyOf(groups));
    }
}
