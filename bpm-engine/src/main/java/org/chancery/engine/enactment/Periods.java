package org.chancery.engine.enactment;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.chancery.engine.Edition;
import org.chancery.engine.Enactments.Enacted;
import org.chancery.engine.Enactments.Enactment;
import org.chancery.engine.Enactments.Period;
import org.chancery.engine.Enactments.Proof;
import org.chancery.engine.Enactments.State;
import org.chancery.engine.Enactments.Step;
import org.chancery.engine.EngineException;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.casefile.DeploymentLeaves;
import org.chancery.engine.enactment.EnactmentTable.Kept;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.model.Lineage;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Receipt;

/** Determines when each version of a process was active, and the records that prove it. */
record Periods(Ledger ledger, DeployedModels models, DeploymentLeaves leaves) {

    /** @param next when the next version was deployed */
    record Found(Period period, Instant deployed, Optional<Instant> next) {}

    /** Returns the periods, newest first. */
    List<Period> of(EnactmentTable table, String service) {
        return all(table, service).stream().map(Found::period).toList();
    }

    /** @throws EngineException.NotCurrent during the seconds in which a version is due but not yet deployed */
    Optional<Found> at(EnactmentTable table, String service, Instant at) {
        if (table.of(service, State.APPROVED).stream()
                .anyMatch(kept -> !kept.due().orElseThrow().isAfter(at))) {
            throw new EngineException.NotCurrent(null);
        }
        return all(table, service).stream()
                .filter(found -> !found.period().from().isAfter(at))
                .findFirst();
    }

    private List<Found> all(EnactmentTable table, String service) {
        Map<String, Kept> enacted = new HashMap<>(); // keyed by deployment, because a called process is deployed with its service
        table.in(State.IN_FORCE)
                .forEach(kept -> kept.enactment()
                        .version()
                        .flatMap(version -> Lineage.deployment(table.connection(), version))
                        .ifPresent(deployment -> enacted.put(deployment, kept)));
        List<Found> all = new ArrayList<>();
        for (Lineage.Deployment version : Lineage.versions(table.connection(), service)) {
            Optional<Kept> by = Optional.ofNullable(enacted.get(version.id()));
            Optional<Found> next = all.isEmpty() ? Optional.empty() : Optional.of(all.getLast());
            Period period = new Period(
                    version.version(),
                    by.flatMap(Kept::due).orElse(version.at()),
                    next.map(found -> found.period().from()),
                    by.map(kept -> enacted(kept.enactment())));
            all.add(new Found(period, version.at(), next.map(Found::deployed)));
        }
        return all;
    }

    private static Enacted enacted(Enactment enactment) {
        return new Enacted(
                enactment.terms().ground(),
                enactment.step(State.PROPOSED).flatMap(Step::leaf),
                enactment.step(State.APPROVED).flatMap(Step::leaf));
    }

    /** Builds the proof. Must be called outside a transaction, because a receipt may wait for its checkpoint. */
    Proof prove(Found found) {
        Edition.Deployed version = found.period().version();
        SortedMap<String, String> hashes = new TreeMap<>(models.files(version).texts());
        hashes.replaceAll((name, text) -> ModelFiles.hash(text));
        Edition.Deployed next = new Edition.Deployed(version.service(), version.version() + 1);
        return new Proof(
                found.period(),
                hashes,
                receipt(version, found.deployed()),
                found.next().flatMap(at -> receipt(next, at)));
    }

    private Optional<Receipt> receipt(Edition.Deployed version, Instant deployed) {
        return leaves.of(version, deployed).stream().mapToObj(ledger::receipt).findFirst();
    }
}
