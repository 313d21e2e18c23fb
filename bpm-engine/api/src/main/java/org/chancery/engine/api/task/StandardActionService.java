package org.chancery.engine.api.task;

import static org.chancery.engine.api.Permission.Check.OBJECT;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.AllowsAgents;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.RouteByCase;
import org.chancery.engine.api.RouteById;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.document.DocumentService.Comment;

/**
 * Performs the {@linkplain StandardAction standard actions} of staff tasks. Each is recorded in the case, and witnesses
 * check it. Texts are stored like comments: encrypted, erasable, and at most {@link DocumentService#MAX_COMMENT_LENGTH}
 * long. Thread-safe.
 *
 * <p>A command on a task throws {@link EngineException.NotPermitted} unless the user is its assignee and the action is
 * among its {@link #options}.
 */
public interface StandardActionService {

    /** Maximum number of requests to the applicant from one step of a case. */
    int MAX_APPLICANT_REQUESTS = 10;

    /** Returns what the user can do on an open task, and its requests. */
    @Permission(OBJECT)
    @AllowsAgents
    Options options(Actor actor, @RouteById String taskId);

    /**
     * Asks the applicant for documents or corrections. The task cannot be completed until they answer, the request is
     * withdrawn, or its date passes. The first request of each step pauses the legal clock, if the service allows that.
     */
    @Permission(OBJECT)
    @Command("standard-actions.ask-applicant")
    void askApplicant(Actor actor, @RouteById String taskId, String text);

    /**
     * Asks a colleague who works on the case. After a request for approval, the task can be completed only once the
     * latest such request is approved, and not by its approver.
     */
    @Permission(OBJECT)
    @Command("standard-actions.ask-colleague")
    void askColleague(Actor actor, @RouteById String taskId, Actor colleague, boolean forApproval, String text);

    /** Withdraws an open request of the task. */
    @Permission(OBJECT)
    @Command("standard-actions.withdraw-request")
    void withdrawRequest(Actor actor, @RouteById String taskId, String requestId);

    /**
     * Cancels the task and repeats an earlier one. The approvals from there on are void, and no deadline changes.
     *
     * @param element one of {@link Options#earlierSteps}
     */
    @Permission(OBJECT)
    @Command("standard-actions.send-back")
    void sendBack(Actor actor, @RouteById String taskId, String element, String reason);

    /** Returns the case's open requests to the user, and its messages that they may read. */
    @Permission(OBJECT)
    @AllowsAgents
    Correspondence correspondence(Actor actor, @RouteByCase String caseNumber);

    /**
     * Answers a request to the user. The applicant first {@linkplain DocumentService#attachFor attaches} any documents for it.
     *
     * @param result {@link State#APPROVED} or {@link State#REJECTED} for an approval, otherwise {@link State#ANSWERED}
     * @throws EngineException.AlreadyDone if the request is no longer open
     */
    @Permission(OBJECT)
    @Command("standard-actions.answer")
    @AllowsAgents
    void answer(Actor actor, @RouteByCase String caseNumber, String requestId, State result, String text);

    /**
     * Answers a request to the applicant, and changes answers in their application form.
     *
     * @param corrections new values for some of {@link Correspondence#correctable}, by field key
     * @throws EngineException.InvalidInput if the form rejects a value; nothing is changed or sent then
     */
    @Permission(OBJECT)
    @Command("standard-actions.answer-with-corrections")
    @AllowsAgents
    void answerWithCorrections(
            Actor actor,
            @RouteByCase String caseNumber,
            String requestId,
            String text,
            Map<String, String> corrections);

    /**
     * Sends a message from the applicant, or from a member of staff with an open task to the applicant.
     *
     * @param office who may read the applicant's message: an organisation that has written to them, or empty for all that
     *     work on the case. Ignored for staff.
     */
    @Permission(OBJECT)
    @Command("standard-actions.send-message")
    @AllowsAgents
    void sendMessage(Actor actor, @RouteByCase String caseNumber, String office, String text);

    /** What a request asks for. */
    enum Kind {
        APPLICANT,
        OPINION,
        APPROVAL,
        /** The task is to be done again, because a later one has sent the case back. It needs no answer. */
        REWORK
    }

    enum State {
        OPEN,
        ANSWERED,
        APPROVED,
        REJECTED,
        WITHDRAWN,
        /** The applicant did not answer in time. */
        EXPIRED
    }

    /**
     * @param to the person id of whoever is asked; empty for {@link Kind#REWORK}
     * @param due by when the applicant has to answer
     * @param corrected the labels of the fields that the answer has changed, each by language tag
     */
    record Request(
            String id,
            Kind kind,
            State state,
            String to,
            Optional<Instant> due,
            Comment question,
            Optional<Comment> answer,
            List<Map<String, String>> corrected) {}

    /**
     * A text in the application form on which no step and no person has relied yet.
     *
     * @param labels by language tag
     */
    record CorrectableAnswer(String field, Map<String, String> labels, String value) {}

    /**
     * @param earlierSteps the ids of the tasks to which the case can be sent back
     * @param requests oldest first
     */
    record Options(Set<StandardAction> actions, List<String> earlierSteps, List<Request> requests) {

        /** Returns how many of the applicant's answers came with corrections. */
        public long countCorrections() {
            return requests.stream()
                    .filter(request -> !request.corrected().isEmpty())
                    .count();
        }
    }

    /**
     * The applicant's copy of a message names the office, not its author.
     *
     * @param messages oldest first, including the requests to the applicant and their answers
     * @param correctable empty unless the user is the applicant and has an open request
     */
    record Correspondence(
            List<Request> requests,
            List<Comment> messages,
            boolean canSendMessage,
            List<CorrectableAnswer> correctable) {}
}
