package org.chancery.engine.documents;

import java.util.Map;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.authorization.CaseAccessPolicy.Visibility;
import org.chancery.engine.persistence.CaseEntity;

/**
 * A user and a case that they may see.
 *
 * @param staff whether their department has or had a task in the case; never true for their own application
 */
record CaseViewer(Actor actor, CaseEntity file, Visibility visibility, boolean staff) {

    boolean isApplicant() {
        return is(file.applicant());
    }

    boolean is(String personId) {
        return actor.personId().equals(personId);
    }

    String caseNumber() {
        return file.number();
    }

    CaseViewer requireStaff() {
        if (!staff) {
            throw new NotPermitted("document.staff-only", Map.of());
        }
        return this;
    }

    CaseViewer requireOpen() {
        if (file.endedAt().isPresent()) {
            throw new NotPermitted("document.case-ended", Map.of());
        }
        return this;
    }
}
