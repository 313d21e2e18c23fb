package org.chancery.engine.release;

import static org.chancery.engine.draft.WorkbenchPermissions.APPROVAL;

import java.sql.Connection;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.admin.TransitionalRule;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.admin.ProcessAdminService.Mapping;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.engine.api.workbench.DraftService.Draft;
import org.chancery.engine.api.workbench.ReleaseService.Blocker;
import org.chancery.engine.api.workbench.ReleaseService.Evidence;
import org.chancery.engine.api.workbench.ReleaseService.MigrationPolicy;
import org.chancery.engine.api.workbench.ReleaseService.Release;
import org.chancery.engine.api.workbench.ReleaseService.State;
import org.chancery.engine.api.workbench.ReleaseService.Terms;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.deployment.DeploymentHistory;
import org.chancery.engine.draft.DraftRepository;
import org.chancery.engine.draft.DraftRevisionRepository;
import org.chancery.engine.release.ReleaseRepository.StoredRelease;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.module.QualificationExtension;

/**
 * Checks the preconditions for proposing, approving and deploying a release. Must be used in a transaction.
 *
 * @param approverCertificate the register of the certificate that an approver needs, if any
 */
record ReleasePreconditions(
        DefaultModelService models,
        DeploymentHistory history,
        ShardContext shard,
        ReleaseDates dates,
        Optional<String> approverCertificate) {

    static final String NOT_CERTIFIED = "release.not-certified";

    /** Maximum total length of a mapping's ids. A batch can store twice as much. */
    private static final int MAX_MAPPING_LENGTH = 10_000;

    static void requireNone(Optional<Blocker> blocker) {
        blocker.ifPresent(found -> {
            throw new NotPermitted(found.code(), found.details());
        });
    }

    List<Blocker> checkProposal(ReleaseRepository repository, Evidence evidence, ScenarioService scenarios) {
        Draft draft = new DraftRepository(repository.connection())
                .get(evidence.revision().draft());
        ModelFiles files = new DraftRevisionRepository(repository.connection()).files(evidence.revision());
        List<Blocker> found = new ArrayList<>();
        checkDraft(draft, evidence).ifPresent(found::add);
        if (!files.hash().equals(evidence.files())) {
            found.add(blocker("release.other-files"));
        }
        Stream.of(State.PROPOSED, State.APPROVED)
                .flatMap(state -> repository.findByServiceAndState(draft.service(), state).stream())
                .forEach(other -> found.add(new Blocker(
                        "release.pending", Map.of("title", other.release().title()))));
        if (evidence.errors() > 0) {
            found.add(new Blocker("release.errors", Map.of("count", evidence.errors())));
        } else {
            checkFiles(repository.connection(), draft.service(), draft.base(), files)
                    .ifPresent(found::add);
        }
        Set<String> notPassed =
                new HashSet<>(files.filterBySuffix(ModelFiles.SCENARIO).keySet());
        notPassed.removeAll(scenarios.sharedFiles(files));
        notPassed.removeIf(file -> evidence.scenarios().getOrDefault(file, false));
        if (!notPassed.isEmpty() && evidence.errors() == 0) {
            found.add(new Blocker("release.scenarios", Map.of("count", notPassed.size())));
        }
        if (draft.base().map(models::files).map(ModelFiles::hash).equals(Optional.of(files.hash()))) {
            found.add(blocker("release.unchanged"));
        }
        return found;
    }

    Optional<Blocker> checkApproval(ReleaseRepository repository, Actor actor, Release proposed, Instant now) {
        Connection connection = repository.connection();
        Evidence evidence = proposed.evidence();
        return checkState(proposed, State.PROPOSED)
                .or(() -> checkIndependentApprover(connection, actor, proposed))
                .or(() -> checkCertificate(connection, actor, now))
                .or(() -> checkDraft(new DraftRepository(connection).get(proposed.draft()), evidence))
                .or(() -> blockUnless(!dates.havePassed(proposed.terms(), now), "release.date-passed"))
                .or(() -> checkFiles(
                        connection,
                        proposed.service(),
                        proposed.base(),
                        new DraftRevisionRepository(connection).files(evidence.revision())))
                .or(() -> checkMigrationPolicy(repository, evidence.revision(), proposed.terms(), now));
    }

    /** Denies everyone if no installed module knows the register. */
    private Optional<Blocker> checkCertificate(Connection connection, Actor approver, Instant now) {
        LocalDate today = LocalDate.ofInstant(now, dates.zone());
        return approverCertificate
                .filter(register -> EngineModules.implementing(QualificationExtension.class).stream()
                        .noneMatch(module -> module.isCertified(connection, register, approver.personId(), today)))
                .map(register -> new Blocker(NOT_CERTIFIED, Map.of("register", register)));
    }

    static Optional<Blocker> checkState(Release release, State expected) {
        return blockUnless(release.state() == expected, "release.decided");
    }

    /** Excludes the proposer and the author of any revision, even later ones. */
    static Optional<Blocker> checkIndependentApprover(Connection connection, Actor actor, Release proposed) {
        List<DraftService.Revision> revisions = new DraftRevisionRepository(connection).findAll(proposed.draft());
        boolean independent = APPROVAL.isSecondPerson(actor, proposed.proposer())
                && revisions.stream().allMatch(saved -> APPROVAL.isSecondPerson(actor, saved.by()));
        return blockUnless(independent, APPROVAL.samePersonCode());
    }

    private static Optional<Blocker> checkDraft(Draft draft, Evidence evidence) {
        return blockUnless(draft.state() == DraftService.State.OPEN, "release.draft-closed")
                .or(() -> blockUnless(draft.latestRevision().equals(evidence.revision()), "release.draft-changed"));
    }

    /** Checks that the files replace their base version and nothing else. */
    Optional<Blocker> checkFiles(
            Connection connection, String service, Optional<ModelRevisionRef.DeployedVersion> base, ModelFiles files) {
        return blockUnless(DeploymentHistory.findLatest(connection, service).equals(base), "release.base-replaced")
                .or(() -> blockUnless(DeploymentHistory.processKeys(files).contains(service), "release.no-process"))
                .or(() -> history.findConflictingKeys(connection, base, files).stream()
                        .findFirst()
                        .map(key -> new Blocker("release.other-service", Map.of("key", key))));
    }

    /**
     * Checks the migration policy. Cases move on before a cut-over, so any that cannot be migrated then are listed and
     * skipped.
     */
    Optional<Blocker> checkMigrationPolicy(
            ReleaseRepository repository, ModelRevisionRef.DraftRevision revision, Terms terms, Instant now) {
        Draft draft = new DraftRepository(repository.connection()).get(revision.draft());
        if (terms.rule() == MigrationPolicy.KEEP) {
            return blockUnless(terms.renamed().isEmpty(), "release.mapping-unused");
        }
        Instant migration = dates.migrationAt(terms, now).orElseThrow();
        boolean overtakes = repository.findByServiceAndState(draft.service(), State.IN_FORCE).stream()
                .map(StoredRelease::migration)
                .flatMap(Optional::stream)
                .anyMatch(earlier -> earlier.isAfter(now) && !earlier.isBefore(migration));
        return blockUnless(draft.base().isPresent(), "release.no-cases")
                .or(() -> blockUnless(!overtakes, "release.cut-over-pending"))
                .or(() -> blockUnless(terms.renamed().toString().length() < MAX_MAPPING_LENGTH, "release.mapping-long"))
                .or(() -> mappings(repository.connection(), revision, terms.renamed()).stream()
                        .filter(mapping -> terms.rule() == MigrationPolicy.MIGRATE && mapping.cases() > 0)
                        .filter(mapping -> mapping.obstacle().isPresent())
                        .findFirst()
                        .map(mapping -> new Blocker("release.mapping", Map.of("element", mapping.element()))));
    }

    List<Mapping> mappings(
            Connection connection, ModelRevisionRef.DraftRevision revision, Map<String, String> renamed) {
        Draft draft = new DraftRepository(connection).get(revision.draft());
        ModelFiles files = new DraftRevisionRepository(connection).files(revision);
        return draft.base()
                .map(base -> TransitionalRule.mappings(
                        structureOf(models.files(base), base.service()),
                        structureOf(files, base.service()),
                        renamed,
                        activeCasesByElement(connection, base)))
                .orElse(List.of());
    }

    private static ProcessMetadata structureOf(ModelFiles files, String service) {
        return ProcessMetadata.of(files, service).orElseThrow(() -> new NotPermitted("release.no-process", Map.of()));
    }

    private Map<String, Long> activeCasesByElement(Connection main, ModelRevisionRef.DeployedVersion version) {
        Map<String, Long> all = new TreeMap<>(TransitionalRule.countCasesByElement(main, version));
        shard.replicas().all().stream()
                .filter(replica -> !replica.name().equals(ShardRegistry.MAIN))
                .map(replica -> replica.read(rows -> TransitionalRule.countCasesByElement(rows, version)))
                .forEach(part -> part.forEach((element, cases) -> all.merge(element, cases, Long::sum)));
        return all;
    }

    static Optional<Blocker> blockUnless(boolean satisfied, String code) {
        return satisfied ? Optional.empty() : Optional.of(blocker(code));
    }

    private static Blocker blocker(String code) {
        return new Blocker(code, Map.of());
    }
}
