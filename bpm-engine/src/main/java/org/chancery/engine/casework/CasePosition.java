package org.chancery.engine.casework;

import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.engine.model.ProcessFile;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.runtime.ActivityInstance;

/** Determines a case's position in its diagram. */
final class CasePosition {

    private final ProcessEngine engine;
    private final DeployedFiles files;

    CasePosition(ProcessEngine engine, DeployedFiles files) {
        this.engine = engine;
        this.files = files;
    }

    /**
     * An activity instance.
     *
     * @param entered the start time, in any increasing unit
     * @param completed the end time in the same unit; empty if it is active or was cancelled
     */
    record Visit(String element, long entered, Optional<Long> completed) {}

    /** Returns the element's id in the diagram, which has no separate multi-instance body. */
    static String drawn(String element) {
        return element.replace("#multiInstanceBody", "");
    }

    /** Returns the distinct elements that currently hold a token. */
    List<String> tokens(CaseFile file) {
        ActivityInstance root =
                file.endedAt().isPresent() ? null : engine.getRuntimeService().getActivityInstance(file.rootId());
        return root == null ? List.of() : standing(root).distinct().sorted().toList();
    }

    private static Stream<String> standing(ActivityInstance instance) {
        Stream<String> waiting =
                Stream.of(instance.getChildTransitionInstances()).map(at -> at.getActivityId());
        Stream<String> inside = Stream.of(instance.getChildActivityInstances()).flatMap(CasePosition::standing);
        boolean leaf = instance.getChildActivityInstances().length == 0
                && instance.getChildTransitionInstances().length == 0
                && instance.getParentActivityInstanceId() != null;
        Stream<String> here = leaf ? Stream.of(instance.getActivityId()) : Stream.empty();
        return Stream.of(waiting, inside, here).flatMap(ids -> ids).map(CasePosition::drawn);
    }

    List<String> passed(CaseFile file) {
        return passed(
                engine
                        .getHistoryService()
                        .createHistoricActivityInstanceQuery()
                        .processInstanceId(file.rootId())
                        .list()
                        .stream()
                        .map(at -> new Visit(
                                at.getActivityId(),
                                at.getStartTime().getTime(),
                                Optional.ofNullable(at.getEndTime())
                                        .filter(end -> !at.isCanceled())
                                        .map(Date::getTime)))
                        .toList(),
                files.process(file.definitionId()));
    }

    /**
     * Returns the passed elements and the flows between them. Operaton does not record flows, so a flow counts as taken
     * if its target was entered after its source completed.
     */
    static List<String> passed(List<Visit> visits, ProcessFile process) {
        Map<String, Long> completed = new HashMap<>();
        Map<String, Long> entered = new HashMap<>();
        for (Visit visit : visits) {
            String id = drawn(visit.element());
            entered.merge(id, visit.entered(), Math::max);
            visit.completed().ifPresent(end -> completed.merge(id, end, Math::min));
        }
        Set<String> passed = new TreeSet<>(completed.keySet());
        process.flows().stream()
                .filter(flow -> completed.containsKey(flow.source())
                        && entered.getOrDefault(flow.target(), -1L) >= completed.get(flow.source()))
                .forEach(flow -> passed.add(flow.id()));
        return List.copyOf(passed);
    }

    /** Returns the incident messages by element id. */
    Map<String, String> incidents(CaseFile file) {
        Map<String, String> incidents = new HashMap<>();
        engine.getRuntimeService()
                .createIncidentQuery()
                .processInstanceId(file.rootId())
                .list()
                .forEach(incident -> incidents.put(
                        String.valueOf(incident.getActivityId()), String.valueOf(incident.getIncidentMessage())));
        return incidents;
    }
}
