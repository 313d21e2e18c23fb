package org.chancery.engine.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.chancery.engine.Actor;
import org.chancery.engine.Cases;
import org.chancery.engine.EngineException;
import org.chancery.engine.Erasures;
import org.chancery.engine.Models;
import org.chancery.engine.Rerun;
import org.chancery.engine.Restoration;
import org.chancery.engine.Seals;
import org.chancery.engine.Tasks;
import org.chancery.engine.Workplace;
import org.chancery.engine.shard.Registry;
import org.chancery.ledger.CasePage;
import org.chancery.ledger.Judgement;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Members;
import org.chancery.ledger.Receipt;

/** Wraps an engine's services for a cluster: reads are served locally and commands go to the leader. */
public final class Clustered {

    private Clustered() {}

    /**
     * Wraps the local services and registers this node to execute forwarded commands while it is the leader.
     *
     * @param open whether this node can currently write
     */
    public static Desks join(Desks own, Ledger ledger, Members members, BooleanSupplier open, Replay replay) {
        ActDesk desk = new ActDesk(own, ledger, open);
        members.answer(Errands.TOPIC, desk::answer);
        Errands errands = new Errands(members, desk, replay);
        return new Desks(
                new EveryModels(own.models(), errands),
                new EveryCases(own.cases(), errands),
                new EveryTasks(own.tasks(), errands),
                own.workplace().behind(new ToLeader(errands)),
                own.workbench().behind(new ToLeader(errands)),
                own.controlRoom().behind(new ToLeader(errands)),
                new EverySeals(own.seals(), errands),
                new EveryErasures(own.erasures(), errands),
                new EveryRestorations(errands),
                new EveryNodes(own.requiredOrders(), members, errands),
                (administrator, name) -> errands.perform(new Act.AddLedger(administrator, name)),
                new EveryRegistry(errands),
                own.orders());
    }

    /** The progress of applying the ledger to this node's state. */
    public interface Replay {

        /** Returns whether replay has stopped permanently. */
        boolean hasDiverged();

        /** Waits until the given number of leaves is applied; returns false on timeout. */
        boolean await(long size);
    }

    private record ToLeader(Errands errands) implements Workplace.Front {
        @Override
        public <T> T of(Class<T> face, T own) {
            return Calls.toLeader(face, own, errands::perform);
        }
    }

    private record EveryRestorations(Errands errands) implements Restorations {
        @Override
        public void ordered(Actor administrator, Restoration what) {
            errands.perform(new Act.Restore(administrator, what));
        }

        @Override
        public void byOperator(Restoration what) {
            errands.perform(new Act.Restored(what));
        }
    }

    private record EveryRegistry(Errands errands) implements Registry {
        @Override
        public void addShard(Actor administrator, String name, Set<String> jurisdictions) {
            errands.perform(new Act.AddShard(administrator, name, jurisdictions));
        }

        @Override
        public boolean reserve(Holder holder, String register, String key, String value) {
            return Boolean.parseBoolean(errands.perform(new Act.Reserve(holder, register, key, value)));
        }

        @Override
        public long draw(Holder holder, String counter, String ticket) {
            return Long.parseLong(errands.perform(new Act.Draw(holder, counter, ticket)));
        }
    }

    private record EveryCases(Cases own, Errands errands) implements Cases {
        @Override
        public String start(Actor actor, String service, Map<String, Object> form, String idempotencyKey) {
            return errands.perform(new Act.Start(actor, service, form, idempotencyKey));
        }

        @Override
        public List<Summary> list(Actor actor, String query, int offset, int limit) {
            return own.list(actor, query, offset, limit);
        }

        @Override
        public View view(Actor actor, String caseNumber) {
            return own.view(actor, caseNumber);
        }

        @Override
        public View view(Actor actor, String caseNumber, long leaf) {
            return own.view(actor, caseNumber, leaf);
        }

        @Override
        public List<Step> trail(Actor actor, String caseNumber) {
            return own.trail(actor, caseNumber);
        }

        @Override
        public Receipt receipt(Actor actor, String caseNumber, long leaf) {
            return own.receipt(actor, caseNumber, leaf);
        }

        @Override
        public List<Rerun> rerun(Actor actor, String caseNumber, long leaf) {
            return own.rerun(actor, caseNumber, leaf);
        }

        @Override
        public CasePage page(Actor actor, String caseNumber) {
            return own.page(actor, caseNumber);
        }

        @Override
        public Optional<Receipt> latestStatus(long leaf) {
            return own.latestStatus(leaf);
        }
    }

    private record EveryTasks(Tasks own, Errands errands) implements Tasks {
        @Override
        public List<Task> inbox(Actor actor) {
            return own.inbox(actor);
        }

        @Override
        public List<Task> inbox(Actor actor, String caseNumber) {
            return own.inbox(actor, caseNumber);
        }

        @Override
        public Detail open(Actor actor, String taskId) {
            return own.open(actor, taskId);
        }

        @Override
        public void claim(Actor actor, String taskId) {
            errands.perform(new Act.Claim(actor, taskId));
        }

        @Override
        public void release(Actor actor, String taskId) {
            errands.perform(new Act.Release(actor, taskId));
        }

        @Override
        public void complete(Actor actor, String taskId, Map<String, Object> values) {
            errands.perform(new Act.Complete(actor, taskId, values));
        }
    }

    private record EveryModels(Models own, Errands errands) implements Models {
        @Override
        public List<Service> services() {
            return own.services();
        }

        @Override
        public List<Version> versions() {
            return own.versions();
        }

        @Override
        public List<Version> deploy(Actor actor, String name, Map<String, byte[]> resources) {
            Set<String> deployed = Set.of(
                    errands.perform(new Act.Deploy(actor, name, resources)).split("\n"));
            return own.versions().stream()
                    .filter(version -> deployed.contains(version.definitionId()))
                    .toList();
        }

        @Override
        public String diagram(String definitionId) {
            return own.diagram(definitionId);
        }

        @Override
        public Optional<byte[]> byHash(String sha256) {
            return own.byHash(sha256);
        }

        @Override
        public Optional<byte[]> publicByHash(String sha256) {
            return own.publicByHash(sha256);
        }

        @Override
        public String form(String definitionId, String formKey) {
            return own.form(definitionId, formKey);
        }

        @Override
        public Map<String, String> texts(String definitionId, String languageTag) {
            return own.texts(definitionId, languageTag);
        }
    }

    private record EverySeals(Seals own, Errands errands) implements Seals {
        @Override
        public Seal of(Actor actor, String caseNumber) {
            return own.of(actor, caseNumber);
        }

        @Override
        public void propose(Actor actor, String caseNumber, Place deviation, String ground) {
            errands.perform(new Act.ProposeGround(actor, caseNumber, deviation, ground));
        }

        @Override
        public void confirm(Actor actor, String caseNumber, Place deviation, long proposal) {
            errands.perform(new Act.ConfirmGround(actor, caseNumber, deviation, proposal));
        }

        @Override
        public Optional<String> certificates(Actor actor, String caseNumber) {
            return own.certificates(actor, caseNumber);
        }

        @Override
        public Optional<Told> told(Judgement listed) {
            return own.told(listed);
        }
    }

    private record EveryErasures(Erasures own, Errands errands) implements Erasures {
        @Override
        public List<Person> persons(Actor actor, String caseNumber) {
            return own.persons(actor, caseNumber);
        }

        @Override
        public List<Hold> holds(Actor actor, String caseNumber, String personId) {
            return own.holds(actor, caseNumber, personId);
        }

        @Override
        public List<Paper> papers(Actor actor, String caseNumber, String personId) {
            return own.papers(actor, caseNumber, personId);
        }

        @Override
        public String request(Actor actor, String caseNumber, String personId, Ground ground, boolean despiteHolds) {
            return errands.perform(new Act.RequestErasure(actor, caseNumber, personId, ground, despiteHolds));
        }

        @Override
        public void decline(Actor actor, String erasureId) {
            errands.perform(new Act.DeclineErasure(actor, erasureId));
        }

        @Override
        public Erasure confirm(Actor actor, String erasureId) {
            errands.perform(new Act.ConfirmErasure(actor, erasureId));
            return own.list(actor).stream()
                    .filter(erasure -> erasure.id().equals(erasureId))
                    .findFirst()
                    .orElseThrow(() -> new EngineException.NotFound("erasure", erasureId));
        }

        @Override
        public List<Erasure> list(Actor actor) {
            return own.list(actor);
        }

        @Override
        public Receipt certificate(Actor actor, String erasureId) {
            return own.certificate(actor, erasureId);
        }
    }
}
