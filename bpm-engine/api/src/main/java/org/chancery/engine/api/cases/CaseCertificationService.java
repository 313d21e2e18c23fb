package org.chancery.engine.api.cases;

import static org.chancery.engine.api.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.api.Actor.Role.AUDITOR;
import static org.chancery.engine.api.Permission.Check.OBJECT;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.audit.StructuredMessage;
import org.chancery.audit.conformance.CertificationStatus;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.AllowsAgents;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.RouteByCase;

/**
 * Provides the conformance findings, recorded deviations and certificates of cases (I5).
 *
 * <p>Recording a deviation needs two people: an auditor or administrator proposes a reason and another confirms it. At
 * least one must be an auditor, neither may be the applicant, and the actor of the deviating entry cannot confirm. Each
 * step is a separate, permanent record.
 */
public interface CaseCertificationService {

    /** Minimum and maximum length of a reason, in characters. */
    int MIN_REASON_LENGTH = 10;

    int MAX_REASON_LENGTH = 300;

    /** Returns a case's certification status. Available to any user who may see the case. */
    @Permission(OBJECT)
    @AllowsAgents
    Certification get(Actor actor, @RouteByCase String caseNumber);

    /**
     * Proposes the reason for a deviation.
     *
     * @param reason public text of {@link #MIN_REASON_LENGTH} to {@link #MAX_REASON_LENGTH} characters without personal
     *     data
     * @throws EngineException.NotPermitted if the user is not authorised; the code gives the rule
     * @throws EngineException.NotFound if the case has no such deviation
     * @throws EngineException.AlreadyDone if the deviation is already recorded
     * @throws EngineException.InvalidInput if the reason is invalid; the problem's field is {@code ground}
     */
    @Permission(
            value = OBJECT,
            roles = {AUDITOR, ADMINISTRATOR},
            denial = "deviation.not-authorised")
    @Command("certifications.propose")
    void propose(Actor actor, @RouteByCase String caseNumber, FindingRef deviation, String reason);

    /**
     * Confirms another user's proposed reason, which records the deviation.
     *
     * @param proposal ledger index of the proposal
     * @throws EngineException.NotPermitted if the user is not authorised; the code gives the rule
     * @throws EngineException.NotFound if the deviation or proposal does not exist
     * @throws EngineException.AlreadyDone if the deviation is already recorded
     */
    @Permission(
            value = OBJECT,
            roles = {AUDITOR, ADMINISTRATOR},
            denial = "deviation.not-authorised")
    @Command("certifications.confirm")
    void confirm(Actor actor, @RouteByCase String caseNumber, FindingRef deviation, long proposal);

    /** Returns the file of certificates that witnesses signed when the case ended; empty if there is none yet. */
    @Permission(OBJECT)
    @AllowsAgents
    Optional<String> certificates(Actor actor, @RouteByCase String caseNumber);

    /**
     * Describes a finding from a witness's statement. The description comes from an identical finding by a checker on
     * this node, so the statement's own text is not trusted. The description tells about the case, so only those who
     * see all cases get one.
     *
     * @return empty if no local checker has made that finding yet
     */
    @Permission(OBJECT)
    Optional<FindingDescription> describe(Actor actor, ConformanceFinding finding);

    /**
     * @param process the case's process key; it is empty and the version is 0 if no record contains them
     * @param messages one sentence per language tag: {@code zh}, {@code en}
     */
    record FindingDescription(String process, long version, Map<String, StructuredMessage> messages) {
        public FindingDescription {
            messages = Map.copyOf(messages);
        }
    }

    /** The certification state of a case. */
    enum State {
        /** No checker on this node has read the case's latest entry yet, so its conformance is unknown. */
        UNREAD,
        /** The case is running and has no findings so far. */
        OPEN,
        /** The case has ended and awaits witness signatures. */
        AWAITING,
        /** The case has ended and enough witnesses have certified it. */
        CERTIFIED,
        /** The case has unrecorded deviations, so it cannot be certified. */
        DEVIATED,
        /** The public records are not sufficient to check the case, so it cannot be certified. */
        NOT_JUDGED,
        /** The case has ended, but no policy defines whose signatures certify it. */
        NO_POLICY
    }

    /**
     * @param status the witnesses that certified the ended case; none while it is running
     * @param witnesses each witness's progress, also for a running case
     * @param findings the findings in ledger order
     * @param premises what the witnesses accept without a check, as one sentence per language tag
     */
    record Certification(
            State state,
            CertificationStatus status,
            List<WitnessProgress> witnesses,
            List<Finding> findings,
            List<Map<String, StructuredMessage>> premises) {
        public Certification {
            witnesses = List.copyOf(witnesses);
            findings = List.copyOf(findings);
            premises = List.copyOf(premises);
        }

        /** Returns the value to display, applying {@link WitnessProgress#stabilize} to each witness. */
        public Certification stabilize(Certification earlier) {
            List<WitnessProgress> shown = witnesses.stream()
                    .map(current -> earlier.witnesses.stream()
                            .filter(previous -> previous.witness().equals(current.witness()))
                            .findFirst()
                            .map(current::stabilize)
                            .orElse(current))
                    .toList();
            return new Certification(state, status, shown, findings, premises);
        }
    }

    /**
     * Identifies a finding.
     *
     * @param leaf index of the entry
     * @param element the model element; may be empty
     * @param code the checker's code for the problem
     * @param mark distinguishes findings with the same entry, element and code
     */
    record FindingRef(long leaf, String element, String code, String mark) {}

    /**
     * A conformance finding.
     *
     * @param deviation true for a deviation, false if the step could not be checked
     * @param messages one sentence per language tag: {@code zh}, {@code en}
     * @param proposals the proposed reasons, oldest first
     * @param recorded the confirmation of one proposal; empty while the deviation is open
     */
    record Finding(
            FindingRef ref,
            boolean deviation,
            Map<String, StructuredMessage> messages,
            List<Proposal> proposals,
            Optional<Confirmation> recorded) {
        public Finding {
            messages = Map.copyOf(messages);
            proposals = List.copyOf(proposals);
        }
    }

    /**
     * A proposed reason for a deviation.
     *
     * @param leaf ledger index of the proposal
     * @param by the proposer
     */
    record Proposal(long leaf, Person by, String reason) {}

    /** @param proposal ledger index of the confirmed proposal */
    record Confirmation(long leaf, Person by, long proposal) {}

    /**
     * @param id person id
     * @param role in which they acted
     */
    record Person(String id, String organisation, Actor.Role role, Instant at) {}
}
