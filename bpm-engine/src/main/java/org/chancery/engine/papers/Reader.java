package org.chancery.engine.papers;

import java.util.Map;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.rights.CaseRights.Sight;

/**
 * A user and a case that they may see.
 *
 * @param staff whether their department has or had a task in the case; never true for their own application
 */
record Reader(Actor actor, CaseFile file, Sight sight, boolean staff) {

    boolean isApplicant() {
        return is(file.applicant());
    }

    boolean is(String personId) {
        return actor.personId().equals(personId);
    }

    String number() {
        return file.number();
    }

    Reader requireStaff() {
        if (!staff) {
            throw new NotPermitted("paper.staff-only", Map.of());
        }
        return this;
    }

    Reader requireOpen() {
        if (file.endedAt().isPresent()) {
            throw new NotPermitted("paper.case-ended", Map.of());
        }
        return this;
    }
}
