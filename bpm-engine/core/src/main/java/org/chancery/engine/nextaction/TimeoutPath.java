package org.chancery.engine.nextaction;

import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.model.graph.GraphSearch;
import org.chancery.engine.spi.model.ModelStep;
import org.chancery.engine.spi.model.ModelStep.Kind;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.template.SetStatusTask;

/** The steps of a process that can follow a timer event. */
record TimeoutPath(ProcessMetadata process, String timer) {
    private static final Set<Kind> CONTINUING = Set.of(Kind.TASK, Kind.CALL, Kind.TIMER, Kind.SUBPROCESS);
    private static final Set<Status> FAVOURABLE = Set.of(Status.GRANTED, Status.GRANTED_IN_PART, Status.COMPLETED);

    /** Returns whether none of the steps involves further work or a favourable outcome. */
    boolean endsCase() {
        return GraphSearch.reachable(Stream.of(process.steps().get(timer)), this::successors).stream()
                .noneMatch(step -> CONTINUING.contains(step.kind())
                        || step.template().orElse(null) instanceof SetStatusTask task
                                && FAVOURABLE.contains(task.status()));
    }

    private Stream<ModelStep> successors(ModelStep step) {
        if (step.kind() == Kind.LINK) {
            return Stream.concat(targetsOf(step.id()), stepsReferringTo(step.reference(), Kind.LINK));
        }
        if (step.kind() == Kind.END) { // leaves its subprocess normally, or through an error or escalation
            return Stream.concat(targetsOf(step.parent()), stepsReferringTo(step.parent(), Kind.BOUNDARY));
        }
        return targetsOf(step.id());
    }

    private Stream<ModelStep> targetsOf(String source) {
        return process.flows().stream()
                .filter(flow -> flow.source().equals(source))
                .map(flow -> process.steps().get(flow.target()));
    }

    private Stream<ModelStep> stepsReferringTo(String reference, Kind kind) {
        return process.steps().values().stream()
                .filter(step -> step.kind() == kind && step.reference().equals(reference));
    }
}
