package org.chancery.engine.duty;

import java.sql.Connection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.gate.VersionInForce;
import org.chancery.engine.identity.Duty;
import org.chancery.engine.organisation.StaffTable;

/** Synchronises the staff list with the accounts. The public record contains only a count. */
record Enrolment(OrganisationActs acts) {

    /** Valid group names in models. Tasks are never offered to other groups. */
    static final String GROUP = "[a-z][a-z0-9-]{0,63}";

    void enrol(List<Actor> people) {
        acts.inTurn(connection -> {
            int changed = write(connection, people);
            if (changed > 0) {
                CaseTransitions.annotate(connection, acts.told("enrolled").with("count", changed));
            }
            return changed;
        });
    }

    private static int write(Connection connection, List<Actor> people) {
        StaffTable staff = new StaffTable(connection);
        Map<String, Actor> listed = new HashMap<>();
        staff.all().forEach(member -> listed.put(member.personId(), member.account()));
        Map<String, Actor> accounts = new LinkedHashMap<>();
        people.forEach(person -> accounts.put(person.personId(), atWork(person)));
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
    private static Actor atWork(Actor person) {
        List<String> groups = Duty.departments(person).stream()
                .filter(group -> group.matches(GROUP))
                .toList();
        return new Actor(person.personId(), person.organisation(), person.roles(), Set.copyOf(groups));
    }
}
