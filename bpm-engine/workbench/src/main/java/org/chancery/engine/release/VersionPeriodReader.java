package org.chancery.engine.release;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.workbench.ReleaseService.Period;
import org.chancery.engine.api.workbench.ReleaseService.Proof;
import org.chancery.engine.api.workbench.ReleaseService.PublicRelease;
import org.chancery.engine.api.workbench.ReleaseService.Release;
import org.chancery.engine.api.workbench.ReleaseService.State;
import org.chancery.engine.api.workbench.ReleaseService.Step;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.deployment.DeploymentHistory;
import org.chancery.engine.persistence.DeploymentLeafFinder;
import org.chancery.engine.release.ReleaseRepository.StoredRelease;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Receipt;

/** Determines when each version of a process was active, and the records that prove it. */
record VersionPeriodReader(Ledger ledger, DefaultModelService models, DeploymentLeafFinder leaves) {

    /** @param next when the next version was deployed */
    record Match(Period period, Instant deployed, Optional<Instant> next) {}

    /** Returns the periods, newest first. */
    List<Period> list(ReleaseRepository repository, String service) {
        return findAll(repository, service).stream().map(Match::period).toList();
    }

    /** @throws EngineException.NotCurrent during the seconds in which a version is due but not yet deployed */
    Optional<Match> findAt(ReleaseRepository repository, String service, Instant at) {
        if (repository.findByServiceAndState(service, State.APPROVED).stream()
                .anyMatch(stored -> !stored.due().orElseThrow().isAfter(at))) {
            throw new EngineException.NotCurrent(null);
        }
        return findAll(repository, service).stream()
                .filter(found -> !found.period().from().isAfter(at))
                .findFirst();
    }

    private List<Match> findAll(ReleaseRepository repository, String service) {
        Map<String, StoredRelease> releases =
                new HashMap<>(); // keyed by deployment, because a called process is deployed with its service
        repository
                .findByState(State.IN_FORCE)
                .forEach(stored -> stored.release()
                        .version()
                        .flatMap(version -> DeploymentHistory.findDeploymentId(repository.connection(), version))
                        .ifPresent(deployment -> releases.put(deployment, stored)));
        List<Match> all = new ArrayList<>();
        for (DeploymentHistory.Deployment version : DeploymentHistory.findVersions(repository.connection(), service)) {
            Optional<StoredRelease> release = Optional.ofNullable(releases.get(version.id()));
            Optional<Match> next = all.isEmpty() ? Optional.empty() : Optional.of(all.getLast());
            Period period = new Period(
                    version.version(),
                    release.flatMap(StoredRelease::due).orElse(version.at()),
                    next.map(found -> found.period().from()),
                    release.map(stored -> toPublicRelease(stored.release())));
            all.add(new Match(period, version.at(), next.map(Match::deployed)));
        }
        return all;
    }

    private static PublicRelease toPublicRelease(Release release) {
        return new PublicRelease(
                release.terms().ground(),
                release.step(State.PROPOSED).flatMap(Step::leaf),
                release.step(State.APPROVED).flatMap(Step::leaf));
    }

    /** Builds the proof. Must be called outside a transaction, because a receipt may wait for its checkpoint. */
    Proof prove(Match found) {
        ModelRevisionRef.DeployedVersion version = found.period().version();
        SortedMap<String, String> hashes = new TreeMap<>(models.files(version).texts());
        hashes.replaceAll((name, text) -> ModelFiles.hash(text));
        ModelRevisionRef.DeployedVersion next =
                new ModelRevisionRef.DeployedVersion(version.service(), version.version() + 1);
        return new Proof(
                found.period(),
                hashes,
                receipt(version, found.deployed()),
                found.next().flatMap(at -> receipt(next, at)));
    }

    private Optional<Receipt> receipt(ModelRevisionRef.DeployedVersion version, Instant deployed) {
        try {
            return leaves.find(version, deployed).stream()
                    .mapToObj(ledger::receipt)
                    .findFirst();
        } catch (LedgerException.Unavailable notWitnessed) {
            throw new EngineException.NotCurrent(notWitnessed);
        }
    }
}
