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
 * Manages the release of drafts (ADR 0046). One user proposes a revision, another approves exactly that revision, and
 * the leader deploys it on its effective date. Each step is a ledger record. A service has at most one
 * {@linkplain #pending pending} release.
 *
 * <p>Analysts and administrators can write, and auditors can also read; others get
 * {@link EngineException.NotPermitted}. Anyone may query which version is active. Thread-safe.
 */
public interface Enactments {

    /** Maximum number of days that a date may be in the future. */
    int FURTHEST_DAY = 730;

    /**
     * Proposes the latest revision of an open draft.
     *
     * @param evidence from {@link Workbench#evidence}; the files are validated again
     * @return the release id
     * @throws EngineException.NotPermitted if there are {@link #obstacles}, or a {@linkplain #mappings mapping} does
     *     not cover cases that must be migrated immediately
     * @throws EngineException.InvalidInput for the field {@code ground}, {@code effective} or {@code cutOver}
     */
    @Changes
    String propose(Actor actor, Terms terms, Evidence evidence);

    /**
     * Approves a proposal and closes the draft. Without an effective date, the same record deploys it.
     *
     * @throws EngineException.NotPermitted with the code from {@link #bar}
     */
    @Changes
    void approve(Actor actor, String enactment);

    /**
     * Returns a proposal to its authors. Restricted to users who could approve it.
     *
     * @param reason public, like the proposal's reason
     */
    @Changes
    void sendBack(Actor actor, String enactment, String reason);

    /** Withdraws a proposal before approval. Restricted to its proposer and the draft's editor. */
    @Changes
    void withdraw(Actor actor, String enactment);

    /**
     * Revokes an approved release before its effective date and reopens the draft. One user is enough, because the
     * active version does not change.
     *
     * @param reason public, like the proposal's reason
     */
    @Changes
    void revoke(Actor actor, String enactment, String reason);

    /** Returns the problems that currently prevent proposing the revision that the evidence covers. */
    List<Obstacle> obstacles(Actor actor, Evidence evidence);

    /** Returns the problem, if any, that currently prevents this user from approving the release. */
    Optional<Obstacle> bar(Actor actor, String enactment);

    /**
     * Previews a migration from the draft's base. Returns a mapping for each element with active cases in any shard and
     * for each wait state that changes. Empty for a new service.
     *
     * @param renamed see {@link Terms#renamed}
     */
    List<Mapping> mappings(Actor actor, Edition.Drafted revision, Map<String, String> renamed);

    /** Returns the draft's releases, newest first. */
    List<Enactment> ofDraft(Actor actor, String draft);

    /** Returns releases awaiting approval or their date, and failed ones whose draft is open, oldest first. */
    List<Enactment> pending(Actor actor);

    /** Returns the progress of the release's case migration across all shards. */
    Progress progress(Actor actor, String enactment);

    /** Returns the bundled services that were not deployed because they would replace the office's own release. */
    List<Shipped> heldBack(Actor actor);

    /** Returns each version of a process with the period in which it was active, newest first. */
    List<Period> periods(String service);

    /** Returns proof of the version active at a given time; empty before the first version or in the future. */
    Optional<Proof> inForce(String service, Instant at);

    /**
     * Records a denied attempt to change the active models, at most once an hour per user and entry point and 100 times
     * an hour in total. This service, {@link Drafts#create}, {@link Models#deploy} and the REST API record their own
     * denials.
     */
    @Changes
    void refused(Actor actor, Way way);

    /** Returns the latest 100 denied attempts. Restricted to auditors and administrators. */
    List<Attempt> attempts(Actor actor);

    /** Determines what happens to cases running under the replaced version. */
    enum Rule {
        KEEP,
        /** Cases are migrated as soon as the new version is active. */
        MIGRATE,
        /** Cases still open on a later date are migrated on that date. */
        CUT_OVER
    }

    /**
     * The terms of a release. Dates are in the office's time zone.
     *
     * @param ground the reason, stored permanently in the ledger as plaintext; validated as in {@link Seals#propose},
     *     but may cite laws by number
     * @param effective must be after today; empty for immediately
     * @param cutOver must be after the effective date; only for {@link Rule#CUT_OVER}
     * @param renamed maps elements of the old version to their replacements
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
     * The check results for one revision. The proposal record stores them with the hashes of the checked files.
     *
     * @param files the files' {@linkplain ModelFiles#hash() hash}
     * @param errors the number of errors found by {@link Checks}; likewise {@code warnings}
     * @param changes the number of changes from the draft's base, by severity
     * @param scenarios whether each scenario file passed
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

    /** @param code the message bundle key */
    record Obstacle(String code, Map<String, Object> details) {}

    enum State {
        PROPOSED,
        RETURNED,
        WITHDRAWN,
        APPROVED,
        REVOKED,
        IN_FORCE,
        /** Deployment failed on the effective date. The old version stays active and the draft is reopened. */
        FAILED
    }

    /**
     * @param base the version that it replaces
     * @param steps oldest first
     * @param version the resulting deployed version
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

        /** Returns the proposer's person id. */
        public String proposer() {
            return steps.getFirst().by();
        }

        public Optional<Step> step(State state) {
            return steps.stream().filter(step -> step.state() == state).findFirst();
        }
    }

    /**
     * @param by person id; the deployment is attributed to the approver
     * @param reason the reason as entered, the message key for a failure, or empty
     * @param leaf index of its record in the main ledger; empty if unknown on this node
     */
    record Step(State state, String by, Instant at, String reason, Optional<Long> leaf) {}

    /** @param batches ids of the {@linkplain Operations#batch batches} that migrate the cases */
    record Progress(List<String> batches, long total, long done, long failed) {}

    /** @param files includes the scenarios */
    record Shipped(String service, ModelFiles files) {}

    /**
     * @param from the effective date, if any, otherwise the deployment time
     * @param until when the next version replaced it
     * @param enactment empty if the version was bundled with the product or deployed directly
     */
    record Period(Edition.Deployed version, Instant from, Optional<Instant> until, Optional<Enacted> enactment) {}

    /**
     * The public ledger data of a release.
     *
     * @param proposal leaf index of the proposal record; likewise {@code approval}
     */
    record Enacted(String ground, Optional<Long> proposal, Optional<Long> approval) {}

    /**
     * Proof of when a version was active. Version numbers have no gaps, so the records of two consecutive versions
     * bound a period.
     *
     * @param files {@linkplain ModelFiles#hash(String) hash} by file name, as in the deployment record
     * @param deployment receipt for that record
     * @param successor receipt for the next version's deployment record, if any
     */
    record Proof(
            Period period,
            SortedMap<String, String> files,
            Optional<Receipt> deployment,
            Optional<Receipt> successor) {}

    /** The entry point of a denied attempt. */
    enum Way {
        /** Opening a workbench screen. */
        SCREEN,
        /** Creating a draft from files. */
        IMPORT,
        PROPOSAL,
        APPROVAL,
        /** {@link Models#deploy}. */
        DEPLOYMENT,
        /** Deploying, changing or deleting definitions through the REST API. */
        REST,
        /** Starting the node with model files that differ from the active ones. No user is recorded. */
        FILE
    }

    /** @param by person id; empty for {@link Way#FILE} */
    record Attempt(Optional<String> by, Way way, Instant at, Optional<Long> leaf) {}
}
