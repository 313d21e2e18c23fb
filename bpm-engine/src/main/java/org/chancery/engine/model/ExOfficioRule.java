package org.chancery.engine.model;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.Ratings;
import org.w3c.dom.Element;

/**
 * Requires that an ex officio process has no applicant. Witnesses trust the declaration and skip the check that no one
 * decides their own case.
 */
final class ExOfficioRule implements Rule {

    @Override
    public Stream<Finding> check(Files files) {
        return files.processes().stream()
                .flatMap(file -> Bpmn.all(file.root())
                        .filter(at -> Bpmn.is(at, "process") && ProcessFile.saysExOfficio(at))
                        .flatMap(Bpmn::all)
                        .filter(ExOfficioRule::hasApplicant)
                        .map(at -> Rule.finding(file, at, "model.ex-officio", Map.of())));
    }

    private static boolean hasApplicant(Element at) {
        return Bpmn.is(at, "process") && at.getAttribute("id").equals(Ratings.FOLLOW_UP)
                || Bpmn.is(at, "startEvent") && FormReference.of(at).isPresent()
                || Bpmn.extension(at, "assignee").map(String::strip).equals(Optional.of(DutyRule.APPLICANT));
    }
}
