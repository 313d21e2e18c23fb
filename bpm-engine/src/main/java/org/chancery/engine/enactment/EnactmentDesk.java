package org.chancery.engine.enactment;

import static org.chancery.engine.enactment.Conditions.require;
import static org.chancery.engine.enactment.Conditions.unless;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Checks;
import org.chancery.engine.Drafts;
import org.chancery.engine.Drafts.Draft;
import org.chancery.engine.Edition;
import org.chancery.engine.Enactments;
import org.chancery.engine.Enactments.Attempt;
import org.chancery.engine.Enactments.Enactment;
import org.chancery.engine.Enactments.Evidence;
import org.chancery.engine.Enactments.Obstacle;
import org.chancery.engine.Enactments.Proof;
import org.chancery.engine.Enactments.Shipped;
import org.chancery.engine.Enactments.Terms;
import org.chancery.engine.EngineException;
import org.chancery.engine.Erasures.State;
import org.chancery.engine.Logins.Way;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.Operations;
import org.chancery.engine.Operations.Mapping;
import org.chancery.engine.Scenarios;
import org.chancery.engine.Statistics.Period;
import org.chancery.engine.draft.Analysts;
import org.chancery.engine.draft.DraftTable;
import org.chancery.engine.draft.RevisionTable;
import org.chancery.engine.enactment.EnactmentTable.Kept;
import org.chancery.engine.operation.TransitionalRule;

/** Implements the release service. */
public final class EnactmentDesk implements Enactments {

    private final Commencement commencement;
    private final Conditions conditions;
    private final Attempts attempts;
    private final ShippedServices shipped;
    private final Periods periods;
    private final Checks checks;
    private final Scenarios scenarios;
    private final UnaryOperator<String> publicText;

    /** @param publicText validates and normalises text for the public ledger */
    public EnactmentDesk(
            Commencement commencement, Checks checks, Scenarios scenarios, UnaryOperator<String> publicText) {
        this.commencement = commencement;
        this.conditions = commencement.conditions();
        this.attempts = commencement.attempts();
        this.shipped = commencement.shipped();
        this.periods = commencement.periods();
        this.checks = checks;
        this.scenarios = scenarios;
        this.publicText = publicText;
    }

    @Override
    public String propose(Actor actor, Terms given, Evidence evidence) {
        Analysts.mayWrite(actor);
        Terms terms = new Terms(
                publicText.apply(given.ground()), given.effective(), given.rule(), given.cutOver(), given.renamed());
        ModelFiles files = requireSound(actor, evidence.revision());
        return commencement.act(actor, act -> {
            Draft draft = new DraftTable(act.connection())
                    .lockOpen(evidence.revision().draft());
            require(conditions.ofProposal(act.table(), evidence, scenarios).stream()
                    .findFirst());
            conditions.dates().require(terms, act.now());
            require(conditions.ofRule(act.table(), evidence.revision(), terms, act.now()));
            act.table().insert(act.record(), draft.service(), terms, evidence);
            Optional<ModelFiles> base = draft.base().map(conditions.models()::files);
            act.step(act.record(), draft.service(), State.PROPOSED, "", Told.proposal(terms, evidence, base, files));
        });
    }

    /** Validates the files again, because the leader's rules are the ones that apply at deployment. */
    private ModelFiles requireSound(Actor actor, Edition.Drafted revision) {
        ModelFiles files = read(actor, table -> new RevisionTable(table.connection()).files(revision));
        int errors = checks.of(actor, files).errors().size();
        if (errors > 0) {
            throw new EngineException.NotPermitted("enactment.errors", Map.of("count", errors));
        }
        return files;
    }

    @Override
    public void approve(Actor actor, String id) {
        Analysts.mayWrite(actor);
        require(bar(actor, id));
        requireSound(
                actor,
                read(actor, table -> table.get(id)).enactment().evidence().revision());
        commencement.act(actor, act -> {
            Enactment proposed = act.table().get(id).enactment();
            new DraftTable(act.connection()).lockOpen(proposed.draft());
            require(conditions.ofApproval(act.table(), actor, proposed, act.now()));
            Instant due = conditions.dates().due(proposed.terms(), act.now());
            Optional<Instant> migration = conditions.dates().migration(proposed.terms(), act.now());
            act.table().setDates(id, due, migration);
            act.step(id, proposed.service(), State.APPROVED, "", Told.approval(proposed, due, migration));
            act.setDraft(proposed, Drafts.State.ENACTED);
            if (proposed.terms().effective().isEmpty()) {
                commencement.deploy(act, proposed, due);
            }
        });
    }

    @Override
    public void sendBack(Actor actor, String id, String reason) {
        change(actor, id, State.PROPOSED, (act, kept) -> {
            require(Conditions.ofPerson(act.connection(), actor, kept.enactment()));
            act.step(kept.enactment(), State.RETURNED, publicText.apply(reason));
        });
    }

    @Override
    public void withdraw(Actor actor, String id) {
        change(actor, id, State.PROPOSED, (act, kept) -> {
            Enactment proposed = kept.enactment();
            String editor =
                    new DraftTable(act.connection()).get(proposed.draft()).editor();
            require(unless(List.of(proposed.proposer(), editor).contains(actor.personId()), "enactment.not-yours"));
            act.step(proposed, State.WITHDRAWN, "");
        });
    }

    @Override
    public void revoke(Actor actor, String id, String reason) {
        change(actor, id, State.APPROVED, (act, kept) -> {
            require(unless(kept.due().orElseThrow().isAfter(act.now()), "enactment.date-come"));
            act.step(kept.enactment(), State.REVOKED, publicText.apply(reason));
            act.setDraft(kept.enactment(), Drafts.State.OPEN);
        });
    }

    private void change(Actor actor, String id, State from, BiConsumer<Act, Kept> change) {
        Analysts.mayWrite(actor);
        commencement.act(actor, act -> {
            Kept kept = act.table().get(id);
            require(Conditions.ofState(kept.enactment(), from));
            change.accept(act, kept);
        });
    }

    @Override
    public List<Obstacle> obstacles(Actor actor, Evidence evidence) {
        return read(actor, table -> conditions.ofProposal(table, evidence, scenarios));
    }

    @Override
    public Optional<Obstacle> bar(Actor actor, String id) {
        return read(
                actor,
                table -> unless(
                                actor.is(Actor.Role.ANALYST) || actor.is(Actor.Role.ADMINISTRATOR),
                                "workbench.analysts-only")
                        .or(() -> conditions.ofApproval(
                                table, actor, table.get(id).enactment(), commencement.now())));
    }

    @Override
    public List<Mapping> mappings(Actor actor, Edition.Drafted revision, Map<String, String> renamed) {
        return read(actor, table -> conditions.mappings(table.connection(), revision, renamed));
    }

    @Override
    public List<Enactment> ofDraft(Actor actor, String draft) {
        return read(actor, table -> table.ofDraft(draft)).reversed().stream()
                .map(Kept::enactment)
                .toList();
    }

    @Override
    public List<Enactment> pending(Actor actor) {
        return read(
                actor,
                table -> Stream.of(State.FAILED, State.PROPOSED, State.APPROVED)
                        .flatMap(state -> table.in(state).stream())
                        .map(Kept::enactment)
                        .filter(one -> one.state() != State.FAILED || isUnmended(table, one))
                        .sorted(Comparator.comparing(
                                one -> one.steps().getFirst().at()))
                        .toList());
    }

    private static boolean isUnmended(EnactmentTable table, Enactment failed) {
        return new DraftTable(table.connection()).get(failed.draft()).state() == Drafts.State.OPEN
                && table.ofDraft(failed.draft()).getLast().enactment().id().equals(failed.id());
    }

    @Override
    public Progress progress(Actor actor, String id) {
        Analysts.mayRead(actor);
        List<Operations.Batch> parts = conditions.shard().copies().all().stream()
                .flatMap(copy -> copy.read(rows -> TransitionalRule.batches(rows, id)).stream())
                .toList();
        return new Progress(
                parts.stream().map(Operations.Batch::id).distinct().toList(),
                parts.stream().mapToLong(Operations.Batch::total).sum(),
                parts.stream().mapToLong(Operations.Batch::done).sum(),
                parts.stream().mapToLong(Operations.Batch::failed).sum());
    }

    @Override
    public List<Shipped> heldBack(Actor actor) {
        return read(actor, shipped::heldBack);
    }

    @Override
    public List<Period> periods(String service) {
        return commencement.read(table -> periods.of(table, service));
    }

    @Override
    public Optional<Proof> inForce(String service, Instant at) {
        if (at.isAfter(commencement.now())) {
            return Optional.empty();
        }
        return commencement.read(table -> periods.at(table, service, at)).map(periods::prove);
    }

    @Override
    public void refused(Actor actor, Way way) {
        attempts.record(actor, way);
    }

    @Override
    public List<Attempt> attempts(Actor actor) {
        return attempts.newest(actor);
    }

    private <T> T read(Actor actor, Function<EnactmentTable, T> question) {
        Analysts.mayRead(actor);
        return commencement.read(question);
    }
}
