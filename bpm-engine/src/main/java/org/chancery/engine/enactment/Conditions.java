package org.chancery.engine.enactment;

import java.sql.Connection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Drafts;
import org.chancery.engine.Drafts.Draft;
import org.chancery.engine.Edition;
import org.chancery.engine.Enactments.Enactment;
import org.chancery.engine.Enactments.Evidence;
import org.chancery.engine.Enactments.Obstacle;
import org.chancery.engine.Enactments.Rule;
import org.chancery.engine.Enactments.State;
import org.chancery.engine.Enactments.Terms;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.Operations.Mapping;
import org.chancery.engine.Scenarios;
import org.chancery.engine.Shards;
import org.chancery.engine.draft.DraftTable;
import org.chancery.engine.draft.RevisionTable;
import org.chancery.engine.enactment.EnactmentTable.Kept;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.model.DrawnProcess;
import org.chancery.engine.model.Lineage;
import org.chancery.engine.operation.TransitionalRule;
import org.chancery.engine.shard.OwnShard;

/** Checks the preconditions for proposing, approving and deploying a release. Must be used in a transaction. */
record Conditions(DeployedModels models, Lineage lineage, OwnShard shard, Dates dates) {

    /** Maximum total length of a mapping's ids. A batch can store twice as much. */
    private static final int LONGEST_MAPPING = 10_000;

    static void require(Optional<Obstacle> obstacle) {
        obstacle.ifPresent(found -> {
            throw new NotPermitted(found.code(), found.details());
        });
    }

    List<Obstacle> ofProposal(EnactmentTable table, Evidence evidence, Scenarios scenarios) {
        Draft draft = new DraftTable(table.connection()).get(evidence.revision().draft());
        ModelFiles files = new RevisionTable(table.connection()).files(evidence.revision());
        List<Obstacle> found = new ArrayList<>();
        ofDraft(draft, evidence).ifPresent(found::add);
        if (!files.hash().equals(evidence.files())) {
            found.add(obstacle("enactment.other-files"));
        }
        Stream.of(State.PROPOSED, State.APPROVED)
                .flatMap(state -> table.of(draft.service(), state).stream())
                .forEach(other -> found.add(new Obstacle(
                        "enactment.pending", Map.of("title", other.enactment().title()))));
        if (evidence.errors() > 0) {
            found.add(new Obstacle("enactment.errors", Map.of("count", evidence.errors())));
        } else {
            ofFiles(table.connection(), draft.service(), draft.base(), files).ifPresent(found::add);
        }
        Set<String> unproven = new HashSet<>(files.ending(ModelFiles.SCENARIO).keySet());
        unproven.removeAll(scenarios.shared(files));
        unproven.removeIf(file -> evidence.scenarios().getOrDefault(file, false));
        if (!unproven.isEmpty() && evidence.errors() == 0) {
            found.add(new Obstacle("enactment.scenarios", Map.of("count", unproven.size())));
        }
        if (draft.base().map(models::files).map(ModelFiles::hash).equals(Optional.of(files.hash()))) {
            found.add(obstacle("enactment.unchanged"));
        }
        return found;
    }

    Optional<Obstacle> ofApproval(EnactmentTable table, Actor actor, Enactment proposed, Instant now) {
        Connection connection = table.connection();
        Evidence evidence = proposed.evidence();
        return ofState(proposed, State.PROPOSED)
                .or(() -> ofPerson(connection, actor, proposed))
                .or(() -> ofDraft(new DraftTable(connection).get(proposed.draft()), evidence))
                .or(() -> unless(!dates.havePassed(proposed.terms(), now), "enactment.date-passed"))
                .or(() -> ofFiles(
                        connection,
                        proposed.service(),
                        proposed.base(),
                        new RevisionTable(connection).files(evidence.revision())))
                .or(() -> ofRule(table, evidence.revision(), proposed.terms(), now));
    }

    static Optional<Obstacle> ofState(Enactment enactment, State wanted) {
        return unless(enactment.state() == wanted, "enactment.decided");
    }

    /**
     * Excludes the proposer and the author of any revision, even later ones. A user has one id for all sign-in methods
     * (ADR 0034).
     */
    static Optional<Obstacle> ofPerson(Connection connection, Actor actor, Enactment proposed) {
        boolean author = new RevisionTable(connection)
                .all(proposed.draft()).stream().anyMatch(saved -> saved.by().equals(actor.personId()));
        return unless(!author && !proposed.proposer().equals(actor.personId()), "enactment.same-person");
    }

    private static Optional<Obstacle> ofDraft(Draft draft, Evidence evidence) {
        return unless(draft.state() == Drafts.State.OPEN, "enactment.draft-closed")
                .or(() -> unless(draft.last().equals(evidence.revision()), "enactment.draft-changed"));
    }

    /** Checks that the files replace their base version and nothing else. */
    Optional<Obstacle> ofFiles(
            Connection connection, String service, Optional<Edition.Deployed> base, ModelFiles files) {
        return unless(Lineage.newest(connection, service).equals(base), "enactment.base-replaced")
                .or(() -> unless(Lineage.processes(files).contains(service), "enactment.no-process"))
                .or(() -> lineage.foreign(connection, base, files).stream()
                        .findFirst()
                        .map(key -> new Obstacle("enactment.foreign", Map.of("key", key))));
    }

    /**
     * Checks the migration policy. Cases move on before a cut-over, so any that cannot be migrated then are listed and
     * skipped.
     */
    Optional<Obstacle> ofRule(EnactmentTable table, Edition.Drafted revision, Terms terms, Instant now) {
        Draft draft = new DraftTable(table.connection()).get(revision.draft());
        if (terms.rule() == Rule.KEEP) {
            return unless(terms.renamed().isEmpty(), "enactment.mapping-unused");
        }
        Instant migration = dates.migration(terms, now).orElseThrow();
        boolean overtakes = table.of(draft.service(), State.IN_FORCE).stream()
                .map(Kept::migration)
                .flatMap(Optional::stream)
                .anyMatch(earlier -> earlier.isAfter(now) && !earlier.isBefore(migration));
        return unless(draft.base().isPresent(), "enactment.no-cases")
                .or(() -> unless(!overtakes, "enactment.cut-over-pending"))
                .or(() -> unless(terms.renamed().toString().length() < LONGEST_MAPPING, "enactment.mapping-long"))
                .or(() -> mappings(table.connection(), revision, terms.renamed()).stream()
                        .filter(mapping -> terms.rule() == Rule.MIGRATE && mapping.cases() > 0)
                        .filter(mapping -> mapping.obstacle().isPresent())
                        .findFirst()
                        .map(mapping -> new Obstacle("enactment.mapping", Map.of("element", mapping.element()))));
    }

    List<Mapping> mappings(Connection connection, Edition.Drafted revision, Map<String, String> renamed) {
        Draft draft = new DraftTable(connection).get(revision.draft());
        ModelFiles files = new RevisionTable(connection).files(revision);
        return draft.base()
                .map(base -> TransitionalRule.mappings(
                        drawn(models.files(base), base.service()),
                        drawn(files, base.service()),
                        renamed,
                        standing(connection, base)))
                .orElse(List.of());
    }

    private static DrawnProcess drawn(ModelFiles files, String service) {
        return DrawnProcess.of(files, service).orElseThrow(() -> new NotPermitted("enactment.no-process", Map.of()));
    }

    private Map<String, Long> standing(Connection main, Edition.Deployed version) {
        Map<String, Long> all = new TreeMap<>(TransitionalRule.standing(main, version));
        shard.copies().all().stream()
                .filter(copy -> !copy.name().equals(Shards.MAIN))
                .map(copy -> copy.read(rows -> TransitionalRule.standing(rows, version)))
                .forEach(part -> part.forEach((element, cases) -> all.merge(element, cases, Long::sum)));
        return all;
    }

    static Optional<Obstacle> unless(boolean holds, String code) {
        return holds ? Optional.empty() : Optional.of(obstacle(code));
    }

    private static Obstacle obstacle(String code) {
        return new Obstacle(code, Map.of());
    }
}
