package org.chancery.engine.release;

import static org.chancery.engine.draft.WorkbenchPermissions.APPROVAL;
import static org.chancery.engine.release.ReleasePreconditions.blockUnless;
import static org.chancery.engine.release.ReleasePreconditions.requireNone;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.engine.admin.TransitionalRule;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.admin.ProcessAdminService.Mapping;
import org.chancery.engine.api.erasure.ErasureService.State;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.engine.api.workbench.DraftService.Draft;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.engine.api.workbench.ReleaseService;
import org.chancery.engine.api.workbench.ReleaseService.Blocker;
import org.chancery.engine.api.workbench.ReleaseService.BundledService;
import org.chancery.engine.api.workbench.ReleaseService.DeniedAttempt;
import org.chancery.engine.api.workbench.ReleaseService.Evidence;
import org.chancery.engine.api.workbench.ReleaseService.Proof;
import org.chancery.engine.api.workbench.ReleaseService.Release;
import org.chancery.engine.api.workbench.ReleaseService.Terms;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.draft.DraftRepository;
import org.chancery.engine.draft.DraftRevisionRepository;
import org.chancery.engine.release.ReleaseRepository.StoredRelease;

/** Implements the release service. */
public final class DefaultReleaseService implements ReleaseService {

    private final ScheduledDeployer deployer;
    private final ReleasePreconditions preconditions;
    private final DeniedDeploymentLog deniedAttempts;
    private final BundledServiceDeployer bundled;
    private final VersionPeriodReader periods;
    private final ModelCheckService checks;
    private final ScenarioService scenarios;
    private final UnaryOperator<String> reasonValidator;

    /** @param reasonValidator validates and normalises text for the public ledger */
    public DefaultReleaseService(
            ScheduledDeployer deployer,
            ModelCheckService checks,
            ScenarioService scenarios,
            UnaryOperator<String> reasonValidator) {
        this.deployer = deployer;
        this.preconditions = deployer.preconditions();
        this.deniedAttempts = deployer.deniedAttempts();
        this.bundled = deployer.bundled();
        this.periods = deployer.periods();
        this.checks = checks;
        this.scenarios = scenarios;
        this.reasonValidator = reasonValidator;
    }

    @Override
    public String propose(Actor actor, Terms requested, Evidence evidence) {
        Terms terms = new Terms(
                reasonValidator.apply(requested.ground()),
                requested.effective(),
                requested.rule(),
                requested.cutOver(),
                requested.renamed());
        ModelFiles files = requireValidFiles(actor, evidence.revision());
        return deployer.execute(actor, tx -> {
            Draft draft = new DraftRepository(tx.connection())
                    .lockOpen(evidence.revision().draft());
            requireNone(preconditions.checkProposal(tx.repository(), evidence, scenarios).stream()
                    .findFirst());
            preconditions.dates().validate(terms, tx.now());
            requireNone(preconditions.checkMigrationPolicy(tx.repository(), evidence.revision(), terms, tx.now()));
            tx.repository().insert(tx.recordId(), draft.service(), terms, evidence);
            Optional<ModelFiles> base = draft.base().map(preconditions.models()::files);
            tx.recordStep(
                    tx.recordId(),
                    draft.service(),
                    State.PROPOSED,
                    "",
                    ReleaseTransitions.proposal(terms, evidence, base, files));
        });
    }

    /** Validates the files again, because the leader's rules are the ones that apply at deployment. */
    private ModelFiles requireValidFiles(Actor actor, ModelRevisionRef.DraftRevision revision) {
        ModelFiles files =
                deployer.read(repository -> new DraftRevisionRepository(repository.connection()).files(revision));
        int errors = checks.check(actor, files).errors().size();
        if (errors > 0) {
            throw new EngineException.NotPermitted("release.errors", Map.of("count", errors));
        }
        return files;
    }

    @Override
    public void approve(Actor actor, String id) {
        requireNone(approvalBlocker(actor, id));
        requireValidFiles(
                actor,
                deployer.read(repository -> repository.get(id))
                        .release()
                        .evidence()
                        .revision());
        deployer.execute(actor, tx -> {
            Release proposed = tx.repository().get(id).release();
            new DraftRepository(tx.connection()).lockOpen(proposed.draft());
            requireNone(preconditions.checkApproval(tx.repository(), actor, proposed, tx.now()));
            deployer.requireJointApproval(tx, proposed);
            Instant due = preconditions.dates().effectiveAt(proposed.terms(), tx.now());
            Optional<Instant> migration = preconditions.dates().migrationAt(proposed.terms(), tx.now());
            tx.repository().setDates(id, due, migration);
            tx.recordStep(
                    id, proposed.service(), State.APPROVED, "", ReleaseTransitions.approval(proposed, due, migration));
            tx.setDraftState(proposed, DraftService.State.RELEASED);
            if (proposed.terms().effective().isEmpty()) {
                deployer.deploy(tx, proposed, due);
            }
        });
    }

    @Override
    public void sendBack(Actor actor, String id, String reason) {
        update(actor, id, State.PROPOSED, (tx, stored) -> {
            requireNone(ReleasePreconditions.checkIndependentApprover(tx.connection(), actor, stored.release()));
            tx.recordStep(stored.release(), State.RETURNED, reasonValidator.apply(reason));
        });
    }

    @Override
    public void withdraw(Actor actor, String id) {
        update(actor, id, State.PROPOSED, (tx, stored) -> {
            Release proposed = stored.release();
            String editor =
                    new DraftRepository(tx.connection()).get(proposed.draft()).editor();
            requireNone(blockUnless(
                    List.of(proposed.proposer(), editor).contains(actor.personId()), "release.not-proposer"));
            tx.recordStep(proposed, State.WITHDRAWN, "");
        });
    }

    @Override
    public void revoke(Actor actor, String id, String reason) {
        String validReason = reasonValidator.apply(reason);
        // The record does not carry the command's id, so a retry after a lost response is recognised here.
        boolean repeated = deployer.read(repository -> repository.get(id))
                .release()
                .step(State.REVOKED)
                .filter(step ->
                        step.by().equals(actor.personId()) && step.reason().equals(validReason))
                .isPresent();
        if (repeated) {
            return;
        }
        CommandIdContext.runWith(
                ReleaseTransitions.revocationId(id),
                () -> update(actor, id, State.APPROVED, (tx, stored) -> {
                    requireNone(blockUnless(!ReleaseTransitions.isRevoked(tx.ledger(), id), "release.not-in-ledger"));
                    requireNone(blockUnless(stored.due().orElseThrow().isAfter(tx.now()), "release.date-reached"));
                    tx.recordStep(stored.release(), State.REVOKED, validReason);
                    tx.setDraftState(stored.release(), DraftService.State.OPEN);
                }));
    }

    private String update(Actor actor, String id, State from, BiConsumer<ReleaseTransaction, StoredRelease> change) {
        return deployer.execute(actor, tx -> {
            StoredRelease stored = tx.repository().get(id);
            requireNone(ReleasePreconditions.checkState(stored.release(), from));
            change.accept(tx, stored);
        });
    }

    @Override
    public List<Blocker> proposalBlockers(Actor actor, Evidence evidence) {
        return deployer.read(repository -> preconditions.checkProposal(repository, evidence, scenarios));
    }

    @Override
    public Optional<Blocker> approvalBlocker(Actor actor, String id) {
        return deployer.read(repository -> blockUnless(
                        APPROVAL.roles().stream().anyMatch(actor::hasRole), APPROVAL.roleCode())
                .or(() -> preconditions.checkApproval(
                        repository, actor, repository.get(id).release(), deployer.now())));
    }

    @Override
    public List<Mapping> mappings(Actor actor, ModelRevisionRef.DraftRevision revision, Map<String, String> renamed) {
        return deployer.read(repository -> preconditions.mappings(repository.connection(), revision, renamed));
    }

    @Override
    public List<Release> listByDraft(Actor actor, String draft) {
        return deployer.read(repository -> repository.findByDraft(draft)).reversed().stream()
                .map(StoredRelease::release)
                .toList();
    }

    @Override
    public List<Release> pending(Actor actor) {
        return deployer.read(repository -> Stream.of(State.FAILED, State.PROPOSED, State.APPROVED)
                .flatMap(state -> repository.findByState(state).stream())
                .map(StoredRelease::release)
                .filter(release -> release.state() != State.FAILED || isUnresolved(repository, release))
                .sorted(Comparator.comparing(
                        release -> release.steps().getFirst().at()))
                .toList());
    }

    private static boolean isUnresolved(ReleaseRepository repository, Release failed) {
        return new DraftRepository(repository.connection()).get(failed.draft()).state() == DraftService.State.OPEN
                && repository
                        .findByDraft(failed.draft())
                        .getLast()
                        .release()
                        .id()
                        .equals(failed.id());
    }

    @Override
    public Progress progress(Actor actor, String id) {
        List<ProcessAdminService.Batch> parts = preconditions.shard().replicas().all().stream()
                .flatMap(replica -> replica.read(rows -> TransitionalRule.batches(rows, id)).stream())
                .toList();
        return new Progress(
                parts.stream().map(ProcessAdminService.Batch::id).distinct().toList(),
                parts.stream().mapToLong(ProcessAdminService.Batch::total).sum(),
                parts.stream().mapToLong(ProcessAdminService.Batch::done).sum(),
                parts.stream().mapToLong(ProcessAdminService.Batch::failed).sum());
    }

    @Override
    public List<BundledService> skippedBundles(Actor actor) {
        return deployer.read(bundled::skipped);
    }

    @Override
    public List<Period> periods(String service) {
        return deployer.read(repository -> periods.list(repository, service));
    }

    @Override
    public Optional<Proof> proveActiveVersion(String service, Instant at) {
        if (at.isAfter(deployer.now())) {
            return Optional.empty();
        }
        return deployer.read(repository -> periods.findAt(repository, service, at))
                .map(periods::prove);
    }

    @Override
    public void recordDeniedAttempt(Actor actor, EntryPoint entryPoint) {
        deniedAttempts.record(actor, entryPoint);
    }

    @Override
    public List<DeniedAttempt> deniedAttempts(Actor actor) {
        return deniedAttempts.latest();
    }
}
