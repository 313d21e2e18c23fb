package org.chancery.engine.cases;

import java.sql.Connection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.cases.CaseService.Step;
import org.chancery.engine.organisation.StaffRepository;
import org.chancery.engine.persistence.CaseLeafRepository;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.record.RecordDigests;
import org.chancery.engine.task.TaskAuthorizationSession;

/**
 * Resolves the per-case key by which a record identifies the second person in an action. Readers of the audit trail
 * already see the actor, and get this person's id in the detail {@code personId}.
 */
final class StaffIdResolver {

    /** The JSON member that holds the key, by transition type. */
    private static final Map<String, String> KEY_MEMBER_BY_TYPE =
            Map.of("assigned", "to", "delegated", "to", "stood-in", "for", "filed-on-behalf", "for");

    private StaffIdResolver() {}

    static List<Step> resolveAll(List<Step> steps, Connection connection, CaseEntity caseEntity) {
        if (steps.stream().noneMatch(step -> KEY_MEMBER_BY_TYPE.containsKey(step.transition()))) {
            return steps;
        }
        byte[] salt =
                new CaseLeafRepository(connection).salt(caseEntity.rootId()).orElseThrow();
        Map<Object, String> byKey = new HashMap<>();
        TaskAuthorizationSession.queryOrganisation(connection, main -> new StaffRepository(main).findAll())
                .forEach(member -> byKey.put(RecordDigests.personKey(salt, member.personId()), member.personId()));
        if (new CaseRepository(connection).findFiler(caseEntity.number()).isPresent()) {
            byKey.put(RecordDigests.personKey(salt, caseEntity.applicant()), caseEntity.applicant());
        }
        return steps.stream().map(step -> resolve(step, byKey)).toList();
    }

    private static Step resolve(Step step, Map<Object, String> byKey) {
        String member = KEY_MEMBER_BY_TYPE.get(step.transition());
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
