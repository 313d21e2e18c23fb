package org.chancery.engine.api.workbench;

import static org.chancery.engine.api.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.api.Actor.Role.ANALYST;
import static org.chancery.engine.api.Actor.Role.AUDITOR;
import static org.chancery.engine.api.Permission.Check.OBJECT;
import static org.chancery.engine.api.Permission.Check.PUBLIC;
import static org.chancery.engine.api.Permission.Check.SELF;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.admin.ProcessAdminService.Mapping;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.workbench.ModelDiffService.Severity;
import org.chancery.ledger.Receipt;

/**
 * Manages the release of drafts (ADR 0046). One user proposes a revision, another approves exactly that revision, and
 * the leader deploys it on its effective date. Each step is a ledger record. A service has at most one
 * {@linkplain #pending pending} release.
 *
 * <p>Analysts and administrators can write, and auditors can also read; others get
 * {@link EngineException.NotPermitted}. Anyone may query which version is active. Thread-safe.
 */
public interface ReleaseService {

    /** Maximum number of days that a date may be in the future. */
    int MAX_DAYS_AHEAD = 730;

    /**
     * Proposes the latest revision of an open draft.
     *
     * @param evidence from {@link WorkbenchServices#collectEvidence}; the files are validated again
     * @return the release id
     * @throws EngineException.NotPermitted if there are {@link #proposalBlockers}, or a {@linkplain #mappings mapping}
     *     does not cover cases that must be migrated immediately
     * @throws EngineException.InvalidInput for the field {@code ground}, {@code effective} or {@code cutOver}
     */
    @Permission(
            value = OBJECT,
            roles = {ANALYST, ADMINISTRATOR},
            denial = "workbench.analysts-only")
    @Command("releases.propose")
    String propose(Actor actor, Terms terms, Evidence evidence);

    /**
     * Approves a proposal and closes the draft. Without an effective date, the same record deploys it. The approver
     * needs the {@linkplain EngineConfig#approverCertificate certificate}, if one is configured, only at this moment.
     *
     * @throws EngineException.NotPermitted with the code from {@link #approvalBlocker}
     */
    @Permission(
            value = OBJECT,
            roles = {ANALYST, ADMINISTRATOR},
            denial = "workbench.analysts-only")
    @Command("releases.approve")
    void approve(Actor actor, String releaseId);

    /**
     * Returns a proposal to its authors. Restricted to users who could approve it.
     *
     * @param reason public, like the proposal's reason
     */
    @Permission(
            value = OBJECT,
            roles = {ANALYST, ADMINISTRATOR},
            denial = "workbench.analysts-only")
    @Command("releases.send-back")
    void sendBack(Actor actor, String releaseId, String reason);

    /** Withdraws a proposal before approval. Restricted to its proposer and the draft's editor. */
    @Permission(
            value = OBJECT,
            roles = {ANALYST, ADMINISTRATOR},
            denial = "workbench.analysts-only")
    @Command("releases.withdraw")
    void withdraw(Actor actor, String releaseId);

    /**
     * Revokes an approved release before its effective date and reopens the draft. One user is enough, because the
     * active version does not change.
     *
     * @param reason public, like the proposal's reason
     */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR},
            denial = "workbench.analysts-only")
    @Command("releases.revoke")
    void revoke(Actor actor, String releaseId, String reason);

    /** Returns the problems that currently prevent proposing the revision that the evidence covers. */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    List<Blocker> proposalBlockers(Actor actor, Evidence evidence);

    /** Returns the problem, if any, that currently prevents this user from approving the release. */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    Optional<Blocker> approvalBlocker(Actor actor, String releaseId);

    /**
     * Previews a migration from the draft's base. Returns a mapping for each element with active cases in any shard and
     * for each wait state that changes. Empty for a new service.
     *
     * @param renamed see {@link Terms#renamed}
     */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    List<Mapping> mappings(Actor actor, ModelRevisionRef.DraftRevision revision, Map<String, String> renamed);

    /** Returns the draft's releases, newest first. */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    List<Release> listByDraft(Actor actor, String draft);

    /** Returns releases awaiting approval or their date, and failed ones whose draft is open, oldest first. */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    List<Release> pending(Actor actor);

    /** Returns the progress of the release's case migration across all shards. */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    Progress progress(Actor actor, String releaseId);

    /** Returns the bundled services that were not deployed because they would replace the office's own release. */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    List<BundledService> skippedBundles(Actor actor);

    /** Returns each version of a process with the period in which it was active, newest first. */
    @Permission(PUBLIC)
    List<Period> periods(String service);

    /** Returns proof of the version active at a given time; empty before the first version or in the future. */
    @Permission(PUBLIC)
    Optional<Proof> proveActiveVersion(String service, Instant at);

    /**
     * Records a denied attempt to change the active models, at most once an hour per user and entry point and 100 times
     * an hour in total. This service, {@link DraftService#create}, {@link ModelService#deploy} and the REST API record
     * their own denials.
     */
    @Permission(SELF)
    @Command("releases.record-denied-attempt")
    void recordDeniedAttempt(Actor actor, EntryPoint entryPoint);

    /** Returns the latest 100 denied attempts. Restricted to auditors and administrators. */
    @Permission(
            roles = {AUDITOR, ADMINISTRATOR},
            denial = "audit.auditors-only")
    List<DeniedAttempt> deniedAttempts(Actor actor);

    /** Determines what happens to cases running under the replaced version. */
    enum MigrationPolicy {
        KEEP,
        /** Cases are migrated as soon as the new version is active. */
        MIGRATE,
        /** Cases still open on a later date are migrated on that date. */
        CUT_OVER
    }

    /**
     * The terms of a release. Dates are in the office's time zone.
     *
     * @param ground the reason, stored permanently in the ledger as plaintext; validated as in
     *     {@link CaseCertificationService#propose}, but may cite laws by number
     * @param effective must be after today; empty for immediately
     * @param cutOver must be after the effective date; only for {@link MigrationPolicy#CUT_OVER}
     * @param renamed maps elements of the old version to their replacements
     */
    record Terms(
            String ground,
            Optional<LocalDate> effective,
            MigrationPolicy rule,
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
     * @param errors the number of errors found by {@link ModelCheckService}; likewise {@code warnings}
     * @param changes the number of changes from the draft's base, by severity
     * @param scenarios whether each scenario file passed
     */
    record Evidence(
            ModelRevisionRef.DraftRevision revision,
            String files,
            int errors,
            int warnings,
            Map<Severity, Long> changes,
            Map<String, Boolean> scenarios,
            Optional<BacktestService.Summary> backtest) {

        public long changes(Severity severity) {
            return changes.getOrDefault(severity, 0L);
        }

        public long failedScenarios() {
            return scenarios.values().stream().filter(passed -> !passed).count();
        }
    }

    /** @param code the message bundle key */
    record Blocker(String code, Map<String, Object> details) {}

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
    record Release(
            String id,
            String service,
            String title,
            Optional<ModelRevisionRef.DeployedVersion> base,
            Terms terms,
            Evidence evidence,
            List<Step> steps,
            Optional<ModelRevisionRef.DeployedVersion> version) {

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

    /** @param batches ids of the {@linkplain ProcessAdminService#findBatch batches} that migrate the cases */
    record Progress(List<String> batches, long total, long done, long failed) {}

    /** @param files includes the scenarios */
    record BundledService(String service, ModelFiles files) {}

    /**
     * @param from the effective date, if any, otherwise the deployment time
     * @param until when the next version replaced it
     * @param release empty if the version was bundled with the product or deployed directly
     */
    record Period(
            ModelRevisionRef.DeployedVersion version,
            Instant from,
            Optional<Instant> until,
            Optional<PublicRelease> release) {}

    /**
     * The public ledger data of a release.
     *
     * @param proposal leaf index of the proposal record; likewise {@code approval}
     */
    record PublicRelease(String reason, Optional<Long> proposal, Optional<Long> approval) {}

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
    enum EntryPoint {
        /** Opening a workbench screen. */
        SCREEN,
        /** Creating a draft from files. */
        IMPORT,
        PROPOSAL,
        APPROVAL,
        /** {@link ModelService#deploy}. */
        DEPLOYMENT,
        /** Deploying, changing or deleting definitions through the REST API. */
        REST,
        /** Starting the node with model files that differ from the active ones. No user is recorded. */
        FILE
    }

    /** @param by person id; empty for {@link EntryPoint#FILE} */
    record DeniedAttempt(Optional<String> by, EntryPoint entryPoint, Instant at, Optional<Long> leaf) {}
}
