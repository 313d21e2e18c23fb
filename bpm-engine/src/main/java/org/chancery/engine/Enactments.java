package org.chancery.engine;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.chancery.engine.Comparisons.Severity;
import org.chancery.engine.Operations.Mapping;
import org.chancery.ledger.Receipt;

/**
 * How a draft comes into force (ADR 0046): one person proposes a revision, another approves just that, and on its date
 * whoever leads deploys it. Each step is a record. A service has at most one enactment that is {@linkplain #pending
 * pending}.
 *
 * <p>Analysts and administrators act, auditors read too; all others get {@link EngineException.NotPermitted}. What is in
 * force, anybody may ask. For any thread.
 */
public interface Enactments {

    /** How far ahead a date may lie, in days. */
    int FURTHEST_DAY = 730;

    /**
     * Proposes the last revision of an open draft.
     *
     * @param evidence from {@link Workbench#evidence}; the files are checked again
     * @return its id
     * @throws EngineException.NotPermitted for one of its {@link #obstacles}, or a {@linkplain #mappings mapping} that
     *     would leave cases behind which are to be migrated at once
     * @throws EngineException.InvalidInput naming {@code ground}, {@code effective} or {@code cutOver}
     */
    @Changes
    String propose(Actor actor, Terms terms, Evidence evidence);

    /**
     * Approves what was proposed, and closes the draft. Without a date, the same record deploys it.
     *
     * @throws EngineException.NotPermitted with the code of its {@link #bar}
     */
    @Changes
    void approve(Actor actor, String enactment);

    /** Gives it back to its authors; for whoever could approve it. @param reason public, like the ground */
    @Changes
    void sendBack(Actor actor, String enactment, String reason);

    /** Takes back what is not approved yet; for its proposer and the draft's editor. */
    @Changes
    void withdraw(Actor actor, String enactment);

    /**
     * Stops what is approved before its date, and opens the draft again. One person may: the law stays as it is.
     *
     * @param reason public, like the ground
     */
    @Changes
    void revoke(Actor actor, String enactment, String reason);

    /** What keeps the revision of this evidence from being proposed now. */
    List<Obstacle> obstacles(Actor actor, Evidence evidence);

    /** What keeps this person from approving it now. */
    Optional<Obstacle> bar(Actor actor, String enactment);

    /**
     * What a migration from the draft's base would do: for each element at which cases of any shard stand, and each at
     * which they can wait that does not simply stay what it is. None for a new service.
     *
     * @param renamed see {@link Terms#renamed}
     */
    List<Mapping> mappings(Actor actor, Edition.Drafted revision, Map<String, String> renamed);

    /** The newest first. */
    List<Enactment> ofDraft(Actor actor, String draft);

    /** What waits for approval or for its date, and what has failed with its draft still open; the oldest first. */
    List<Enactment> pending(Actor actor);

    /** How far its transitional rule has come, in all shards. */
    Progress progress(Actor actor, String enactment);

    /** Services of this release that were not deployed, since they would have replaced what the office has enacted. */
    List<Shipped> heldBack(Actor actor);

    /** Each version of a process with the time in which it was in force, the newest first. */
    List<Period> periods(String service);

    /** Empty before its first version, and for a time that has not come. */
    Optional<Proof> inForce(String service, Instant at);

    /**
     * Records that somebody was refused who tried to change what is in force: once an hour for each person and way, and
     * a hundred times an hour in all. This face, {@link Drafts#create}, {@link Models#deploy} and REST see to it
     * themselves.
     */
    @Changes
    void refused(Actor actor, Way way);

    /** The newest hundred of those; for auditors and administrators. */
    List<Attempt> attempts(Actor actor);

    /** What becomes of the cases that run under the version which is replaced. */
    enum Rule {
        KEEP,
        /** As soon as it is in force. */
        MIGRATE,
        /** Those that are still open on a later day are migrated then. */
        CUT_OVER
    }

    /**
     * Days begin in the office's zone.
     *
     * @param ground stands in the ledger in clear, for ever; as {@link Seals#propose} takes it, but it may cite laws by number
     * @param effective after today; empty for at once
     * @param cutOver after that; for {@link Rule#CUT_OVER} alone
     * @param renamed element of the old version to the one that takes its place
     */
    record Terms(
            String ground,
            Optional<LocalDate> effective,
            Rule rule,
            Optional<LocalDate> cutOver,
            Map<String, String> renamed) {

        public Terms {
            renamed = Map.copyOf(renamed);
        }
    }

    /**
     * What was found of one revision. The proposal's record states it beside the hashes of what it was found of.
     *
     * @param files their {@linkplain ModelFiles#hash() hash}
     * @param errors how many the {@link Checks} found, and {@code warnings}
     * @param changes how many of each severity, against the draft's base
     * @param scenarios by file, whether it passed
     */
    record Evidence(
            Edition.Drafted revision,
            String files,
            int errors,
            int warnings,
            Map<Severity, Long> changes,
            Map<String, Boolean> scenarios,
            Optional<Backtests.Summary> backtest) {

        public long changes(Severity severity) {
            return changes.getOrDefault(severity, 0L);
        }

        public long failedScenarios() {
            return scenarios.values().stream().filter(passed -> !passed).count();
        }
    }

    /** @param code key of its sentence in the message bundle */
    record Obstacle(String code, Map<String, Object> details) {}

    enum State {
        PROPOSED,
        RETURNED,
        WITHDRAWN,
        APPROVED,
        REVOKED,
        IN_FORCE,
        /** It could not be deployed on its date. The old version stays, and the draft is open again. */
        FAILED
    }

    /**
     * @param base the version that it replaces
     * @param steps the oldest first
     * @param version that it became
     */
    record Enactment(
            String id,
            String service,
            String title,
            Optional<Edition.Deployed> base,
            Terms terms,
            Evidence evidence,
            List<Step> steps,
            Optional<Edition.Deployed> version) {

        public State state() {
            return steps.getLast().state();
        }

        public String draft() {
            return evidence.revision().draft();
        }

        /** Person id. */
        public String proposer() {
            return steps.getFirst().by();
        }

        public Optional<Step> step(State state) {
            return steps.stream().filter(step -> step.state() == state).findFirst();
        }
    }

    /**
     * @param by person id; the deployment is done in the name of whoever approved it
     * @param reason as it was given; of a failure, the key of its sentence; else empty
     * @param leaf of its record in the main ledger; empty if this node cannot tell
     */
    record Step(State state, String by, Instant at, String reason, Optional<Long> leaf) {}

    /** @param batches ids of the {@linkplain Operations#batch batches} that migrate the cases */
    record Progress(List<String> batches, long total, long done, long failed) {}

    /** @param files with its scenarios */
    record Shipped(String service, ModelFiles files) {}

    /**
     * @param from its effective date if it had one, else the moment of its deployment
     * @param until when the next one took its place
     * @param enactment empty if it was shipped with a release, or deployed directly
     */
    record Period(Edition.Deployed version, Instant from, Optional<Instant> until, Optional<Enacted> enactment) {}

    /** What the ledger tells anybody. @param proposal leaf of its record, and {@code approval} */
    record Enacted(String ground, Optional<Long> proposal, Optional<Long> approval) {}

    /**
     * Versions are numbered without gaps, so the records of two neighbours bound a period.
     *
     * @param files name to {@linkplain ModelFiles#hash(String) hash}, as the deployment's record has them
     * @param deployment receipt of that record
     * @param successor receipt of the next version's, if there is one
     */
    record Proof(
            Period period,
            SortedMap<String, String> files,
            Optional<Receipt> deployment,
            Optional<Receipt> successor) {}

    /** How somebody tried. */
    enum Way {
        /** Opened a screen of the workbench. */
        SCREEN,
        /** Made a draft of files. */
        IMPORT,
        PROPOSAL,
        APPROVAL,
        /** {@link Models#deploy}. */
        DEPLOYMENT,
        /** Deployed, changed or deleted definitions there. */
        REST,
        /** The node was started with other model files than those in force; nobody is named. */
        FILE
    }

    /** @param by person id; empty for {@link Way#FILE} */
    record Attempt(Optional<String> by, Way way, Instant at, Optional<Long> leaf) {}
}
