package org.chancery.engine;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the city's rules have found, and what operators did about it (ADR 0052). Each step is a record that names who
 * took it. Whoever {@linkplain ControlRoom#mayWatch may watch} reads, city operators act. A reason is public for ever,
 * like {@linkplain Seals#propose the ground of a deviation}, and as long. An alert that nobody acknowledges is escalated
 * once: after 5 minutes, 15 minutes, an hour or four, by its priority.
 */
public interface Alerts {

    /** An alert names no more of its members. */
    int MOST_MEMBERS = 100;

    /** Of its subject, and of each member. */
    int LONGEST_ID = 512;

    /**
     * Those that stood at a moment, as they stood then, the most urgent first.
     *
     * @param moment empty for now
     */
    List<Alert> standing(Actor actor, Optional<Instant> moment);

    Alert alert(Actor actor, String id);

    /** Everything that happened to one, oldest first. */
    List<Step> steps(Actor actor, String id);

    /**
     * The standing alerts that ask for this person, the most urgent first; none for others than city operators. One that is
     * escalated calls every other operator until any acknowledges it; one that is assigned calls its assignee until they
     * do. One that is silenced calls nobody.
     */
    List<Call> calls(Actor actor);

    /** Somebody has seen it: it escalates no further by itself. @param reason may be empty */
    @Changes
    void acknowledge(Actor operator, String id, String reason);

    /** @param person the id of a city operator @param reason may be empty */
    @Changes
    void assign(Actor operator, String id, String person, String reason);

    /** It becomes more urgent by one, and waits to be acknowledged anew. @param reason names no person */
    @Changes
    void escalate(Actor operator, String id, String reason);

    /** Until then, a week at most, it neither escalates nor opens a case, also if it clears and comes again. */
    @Changes
    void silence(Actor operator, String id, Instant until, String reason);

    /**
     * Opens a case for an alert that has none, or that has outlived its last, with its place and evidence. While a case of
     * the same service about the same thing is open, the alert joins that one.
     *
     * @param reason the twin needs none
     * @return the record's id; the alert names the case
     * @throws EngineException.AlreadyDone if it has one; for the twin, until {@link Alert#nextCase}
     */
    @Changes
    String openCase(Actor operator, String id, String reason);

    /**
     * For {@link ControlRoom#TWIN} alone.
     *
     * @return the alert's id
     * @throws EngineException.AlreadyDone if one of this rule and subject stands
     */
    @Changes
    String raise(Actor twin, Breach breach);

    /** For the twin alone: these devices are in breach too. */
    @Changes
    void join(Actor twin, String id, List<String> members);

    /** For the twin alone. @param recovered whether readings show that it is over; otherwise there are none to tell */
    @Changes
    void clear(Actor twin, String id, boolean recovered);

    /**
     * What becomes an {@link Alert}.
     *
     * @param service of which its case would be
     * @param caseSubject what that would be about
     */
    record Breach(
            String rule,
            String subject,
            List<String> members,
            int priority,
            double value,
            double threshold,
            String evidence,
            String service,
            String caseSubject) {}

    enum State {
        RAISED,
        ACKNOWLEDGED,
        SILENCED,
        CLEARED
    }

    /**
     * @param rule a code such as {@code congestion}; its words are the text {@code alert.rule.CODE}
     * @param subject the entity that it is about
     * @param members the devices whose breaches are grouped in it
     * @param priority 1 is the most urgent, 4 the least
     * @param escalations how often it was escalated
     * @param value what was measured, beside its {@code threshold}
     * @param evidence SHA-256, in base64url, of what the twin keeps under it on the shelf {@code evidence}
     * @param caseNumber of its last case
     * @param nextCase if it stands and that case has ended, from when the twin may open another: 15 minutes after the
     *     first, twice as long after each further one, four hours at most. An operator need not wait.
     */
    record Alert(
            String id,
            String rule,
            String subject,
            List<String> members,
            int priority,
            State state,
            int escalations,
            Instant raised,
            double value,
            double threshold,
            String evidence,
            Optional<String> assignee,
            Optional<Instant> silencedUntil,
            Optional<String> caseNumber,
            Optional<Instant> nextCase) {}

    /** @param what a transition such as {@code alert-raised}, whose words are the text {@code act.WHAT} @param by a person's id, or the twin's */
    record Step(String what, Instant at, String by, String reason) {}

    /** @param why the escalation or assignment that calls */
    record Call(String alert, Step why) {}
}
