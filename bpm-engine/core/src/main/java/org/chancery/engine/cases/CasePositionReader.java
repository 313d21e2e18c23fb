package org.chancery.engine.cases;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.persistence.CaseHistoryService.ActivityRun;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.runtime.ActivityInstance;

/** Determines a case's position in its diagram. */
final class CasePositionReader {

    private final ProcessEngine engine;
    private final DeploymentResourceCache files;

    CasePositionReader(ProcessEngine engine, DeploymentResourceCache files) {
        this.engine = engine;
        this.files = files;
    }

    /** Returns the element's id in the diagram, which has no separate multi-instance body. */
    static String diagramId(String element) {
        return element.replace("#multiInstanceBody", "");
    }

    /** Returns the distinct elements that currently hold a token. */
    List<String> tokens(CaseEntity caseEntity) {
        ActivityInstance root = caseEntity.endedAt().isPresent()
                ? null
                : engine.getRuntimeService().getActivityInstance(caseEntity.rootId());
        return root == null
                ? List.of()
                : activeElements(root).distinct().sorted().toList();
    }

    private static Stream<String> activeElements(ActivityInstance instance) {
        Stream<String> waiting =
                Stream.of(instance.getChildTransitionInstances()).map(item -> item.getActivityId());
        Stream<String> inside =
                Stream.of(instance.getChildActivityInstances()).flatMap(CasePositionReader::activeElements);
        boolean leaf = instance.getChildActivityInstances().length == 0
                && instance.getChildTransitionInstances().length == 0
                && instance.getParentActivityInstanceId() != null;
        Stream<String> here = leaf ? Stream.of(instance.getActivityId()) : Stream.empty();
        return Stream.of(waiting, inside, here).flatMap(ids -> ids).map(CasePositionReader::diagramId);
    }

    List<String> passedElements(CaseEntity caseEntity) {
        return passedElements(
                new CaseHistoryService(engine).findActivities(caseEntity.rootId()),
                files.process(caseEntity.definitionId()));
    }

    /**
     * Returns the passed elements and the flows between them. Operaton does not record flows, so a flow counts as taken
     * if its target was entered after its source completed.
     */
    static List<String> passedElements(List<ActivityRun> activities, ProcessMetadata process) {
        Map<String, Long> completed = new HashMap<>();
        Map<String, Long> entered = new HashMap<>();
        for (ActivityRun activity : activities) {
            String id = diagramId(activity.element());
            entered.merge(id, activity.entered(), Math::max);
            activity.completed().ifPresent(end -> completed.merge(id, end, Math::min));
        }
        Set<String> passed = new TreeSet<>(completed.keySet());
        process.flows().stream()
                .filter(flow -> completed.containsKey(flow.source())
                        && entered.getOrDefault(flow.target(), -1L) >= completed.get(flow.source()))
                .forEach(flow -> passed.add(flow.id()));
        return List.copyOf(passed);
    }

    /** Returns the incident messages by element id. */
    Map<String, String> incidents(CaseEntity caseEntity) {
        Map<String, String> incidents = new HashMap<>();
        engine.getRuntimeService()
                .createIncidentQuery()
                .processInstanceId(caseEntity.rootId())
                .list()
                .forEach(incident -> incidents.put(
                        String.valueOf(incident.getActivityId()), String.valueOf(incident.getIncidentMessage())));
        return incidents;
    }
}
