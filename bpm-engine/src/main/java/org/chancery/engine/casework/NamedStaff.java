package org.chancery.engine.casework;

import java.sql.Connection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.engine.Cases.Step;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseLeaves;
import org.chancery.engine.gate.Digests;
import org.chancery.engine.organisation.StaffTable;
import org.chancery.engine.task.DutySession;

/**
 * Resolves the per-case key by which a record identifies the second person in an action. Readers of the audit trail
 * already see the actor, and get this staff member's id in the detail {@code personId}.
 */
final class NamedStaff {

    /** The JSON member that holds the key, by transition type. */
    private static final Map<String, String> NAMING = Map.of("assigned", "to", "delegated", "to", "stood-in", "for");

    private NamedStaff() {}

    static List<Step> in(List<Step> steps, Connection connection, CaseFile file) {
        if (steps.stream().noneMatch(step -> NAMING.containsKey(step.transition()))) {
            return steps;
        }
        byte[] salt = new CaseLeaves(connection).salt(file.rootId()).orElseThrow();
        Map<Object, String> byKey = new HashMap<>();
        DutySession.organisation(connection, main -> new StaffTable(main).all())
                .forEach(member -> byKey.put(Digests.personKey(salt, member.personId()), member.personId()));
        return steps.stream().map(step -> named(step, byKey)).toList();
    }

    private static Step named(Step step, Map<Object, String> byKey) {
        String member = NAMING.get(step.transition());
        String person = member == null ? null : byKey.get(step.details().get(member));
        if (person == null) {
            return step;
        }
        Map<String, Object> details = new HashMap<>(step.details());
        details.put("personId", person);
        return new Step(
                step.leaf(),
                step.at(),
                step.transition(),
                step.element(),
                step.elementName(),
                step.actor(),
                step.organisation(),
                details);
    }
}
