package org.chancery.engine.admin;

import java.sql.Connection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.flow.JoinBehavior;
import org.chancery.engine.model.MigrationAnalyzer.Phase;
import org.chancery.engine.model.MigrationAnalyzer.Position;
import org.chancery.engine.model.MigrationAnalyzer.Token;
import org.chancery.engine.persistence.PartyRepository;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.jobexecutor.AsyncContinuationJobHandler.AsyncContinuationConfiguration;
import org.operaton.bpm.engine.impl.pvm.runtime.operation.PvmAtomicOperation;
import org.operaton.bpm.engine.runtime.ActivityInstance;
import org.operaton.bpm.engine.runtime.TransitionInstance;

/** Reads what a migration needs to know about a process of a case. It reads no values. Requires a transaction. */
record MigrationPositionReader(Connection connection, RunningCaseOperations cases, SubjectKeyStore keys) {

    /** The operations with which a token continues after its element has ended. */
    private static final Set<String> LEAVING = Set.of(
            PvmAtomicOperation.TRANSITION_NOTIFY_LISTENER_TAKE.getCanonicalName(),
            PvmAtomicOperation.ACTIVITY_END.getCanonicalName());

    /** @param model the version that the process runs on */
    Position read(CaseEntity file, String process, ProcessMetadata model) {
        return new Position(
                tokens(cases.engine().getRuntimeService().getActivityInstance(process), model)
                        .sorted(Comparator.comparing(Token::element))
                        .toList(),
                cases.completed(process),
                Set.copyOf(
                        Jdbc.strings(connection, "select NAME_ from ACT_RU_VARIABLE where PROC_INST_ID_ = ?", process)),
                new PersonalFieldRepository(connection, keys)
                        .loadRows(file.number()).stream()
                                .map(row -> PersonalFieldRepository.fieldKey(row.field()))
                                .collect(Collectors.toSet()),
                !file.isExOfficio() && !keys.isErased(file.applicant()),
                new PartyRepository(connection).findJoined(file.number()).keySet());
    }

    private static Stream<Token> tokens(ActivityInstance activity, ProcessMetadata model) {
        List<Token> inside = Stream.concat(
                        Stream.of(activity.getChildTransitionInstances()).map(token -> between(token, model)),
                        Stream.of(activity.getChildActivityInstances()).flatMap(child -> tokens(child, model)))
                .toList();
        if (!inside.isEmpty() || activity.getParentActivityInstanceId() == null) {
            return inside.stream();
        }
        String element = RunningCaseOperations.modelElementId(activity.getActivityId());
        return Stream.of(new Token(element, Phase.INSIDE, arrival(model, element, activity.getId())));
    }

    /** Returns a token that waits at an asynchronous continuation. */
    private static Token between(TransitionInstance token, ProcessMetadata model) {
        String element = RunningCaseOperations.modelElementId(token.getActivityId());
        return Context.getCommandContext()
                .getExecutionManager()
                .findExecutionById(token.getExecutionId())
                .getJobs()
                .stream()
                .flatMap(job -> job.getJobHandlerConfiguration() instanceof AsyncContinuationConfiguration next
                        ? Stream.of(next)
                        : Stream.empty())
                .map(next -> LEAVING.contains(next.getAtomicOperation())
                        ? new Token(element, Phase.AFTER, "")
                        : new Token(
                                element, Phase.BEFORE, arrival(model, element, String.valueOf(next.getTransitionId()))))
                .findFirst()
                .orElse(new Token(element, Phase.BEFORE, ""));
    }

    private static String arrival(ProcessMetadata model, String element, String tagged) {
        return model.flows().stream()
                .filter(flow -> flow.target().equals(element) && tagged.startsWith(JoinBehavior.tag(flow.id())))
                .map(ProcessMetadata.Flow::id)
                .findFirst()
                .orElse("");
    }
}
