package org.chancery.engine.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.chancery.engine.Actor;
import org.chancery.engine.BackOfficeServices;
import org.chancery.engine.CaseCertificationService;
import org.chancery.engine.CaseService;
import org.chancery.engine.DecisionReevaluation;
import org.chancery.engine.EngineException;
import org.chancery.engine.ErasureService;
import org.chancery.engine.ModelService;
import org.chancery.engine.RowRestoration;
import org.chancery.engine.UserTaskService;
import org.chancery.engine.shard.ShardCoordinator;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.ConformanceFinding;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.proof.CaseProofPage;

/** Wraps an engine's services for a cluster: reads are served locally and commands go to the leader. */
public final class ClusteredServices {

    private ClusteredServices() {}

    /**
     * Wraps the local services and registers this node to execute forwarded commands while it is the leader.
     *
     * @param open whether this node can currently write
     */
    public static EngineServices join(
            EngineServices local, Ledger ledger, ClusterMessaging members, BooleanSupplier open, Replay replay) {
        IdempotentCommandExecutor executor = new IdempotentCommandExecutor(local, ledger, open);
        members.registerHandler(LeaderForwarder.TOPIC, executor::handleRequest);
        LeaderForwarder forwarder = new LeaderForwarder(members, executor, replay);
        return new EngineServices(
                new ForwardingModelService(local.models(), forwarder),
                new ForwardingCaseService(local.cases(), forwarder),
                new ForwardingUserTaskService(local.tasks(), forwarder),
                local.backOffice().decorate(new ForwardingDecorator(forwarder)),
                local.workbench().decorate(new ForwardingDecorator(forwarder)),
                local.city().decorate(new ForwardingDecorator(forwarder)),
                new ForwardingCertificationService(local.certifications(), forwarder),
                new ForwardingErasureService(local.erasures(), forwarder),
                new ForwardingRestorationService(forwarder),
                new ForwardingNodeService(local.requireMembershipApprovals(), members, forwarder),
                (administrator, name) -> forwarder.execute(new EngineCommand.AddLedger(administrator, name)),
                new ForwardingRegistry(forwarder),
                local.membershipApprovals());
    }

    /** The progress of applying the ledger to this node's state. */
    public interface Replay {

        /** Returns whether replay has stopped permanently. */
        boolean hasDiverged();

        /** Waits until the given number of leaves is applied; returns false on timeout. */
        boolean await(long size);
    }

    private record ForwardingDecorator(LeaderForwarder forwarder) implements BackOfficeServices.Decorator {
        @Override
        public <T> T wrap(Class<T> serviceType, T local) {
            return ServiceCallDispatcher.forwardingProxy(serviceType, local, forwarder::execute);
        }
    }

    private record ForwardingRestorationService(LeaderForwarder forwarder) implements RestorationService {
        @Override
        public void recordByAdministrator(Actor administrator, RowRestoration restoration) {
            forwarder.execute(new EngineCommand.Restore(administrator, restoration));
        }

        @Override
        public void recordByOperator(RowRestoration restoration) {
            forwarder.execute(new EngineCommand.RecordOfflineRestore(restoration));
        }
    }

    private record ForwardingRegistry(LeaderForwarder forwarder) implements ShardCoordinator {
        @Override
        public void addShard(Actor administrator, String name, Set<String> jurisdictions) {
            forwarder.execute(new EngineCommand.AddShard(administrator, name, jurisdictions));
        }

        @Override
        public boolean reserve(Holder holder, String register, String key, String value) {
            return Boolean.parseBoolean(forwarder.execute(new EngineCommand.Reserve(holder, register, key, value)));
        }

        @Override
        public long nextNumber(Holder holder, String counter, String ticket) {
            return Long.parseLong(forwarder.execute(new EngineCommand.NextNumber(holder, counter, ticket)));
        }
    }

    private record ForwardingCaseService(CaseService local, LeaderForwarder forwarder) implements CaseService {
        @Override
        public String start(Actor actor, String service, Map<String, Object> form, String idempotencyKey) {
            return forwarder.execute(new EngineCommand.Start(actor, service, form, idempotencyKey));
        }

        @Override
        public List<Summary> list(Actor actor, String query, int offset, int limit) {
            return local.list(actor, query, offset, limit);
        }

        @Override
        public View view(Actor actor, String caseNumber) {
            return local.view(actor, caseNumber);
        }

        @Override
        public View view(Actor actor, String caseNumber, long leaf) {
            return local.view(actor, caseNumber, leaf);
        }

        @Override
        public List<Step> auditTrail(Actor actor, String caseNumber) {
            return local.auditTrail(actor, caseNumber);
        }

        @Override
        public Receipt receipt(Actor actor, String caseNumber, long leaf) {
            return local.receipt(actor, caseNumber, leaf);
        }

        @Override
        public List<DecisionReevaluation> reevaluateDecisions(Actor actor, String caseNumber, long leaf) {
            return local.reevaluateDecisions(actor, caseNumber, leaf);
        }

        @Override
        public CaseProofPage proofPage(Actor actor, String caseNumber) {
            return local.proofPage(actor, caseNumber);
        }

        @Override
        public Optional<Receipt> latestStatus(long leaf) {
            return local.latestStatus(leaf);
        }
    }

    private record ForwardingUserTaskService(UserTaskService local, LeaderForwarder forwarder)
            implements UserTaskService {
        @Override
        public List<Task> inbox(Actor actor) {
            return local.inbox(actor);
        }

        @Override
        public List<Task> inbox(Actor actor, String caseNumber) {
            return local.inbox(actor, caseNumber);
        }

        @Override
        public Detail open(Actor actor, String taskId) {
            return local.open(actor, taskId);
        }

        @Override
        public void claim(Actor actor, String taskId) {
            forwarder.execute(new EngineCommand.Claim(actor, taskId));
        }

        @Override
        public void release(Actor actor, String taskId) {
            forwarder.execute(new EngineCommand.Release(actor, taskId));
        }

        @Override
        public void complete(Actor actor, String taskId, Map<String, Object> values) {
            forwarder.execute(new EngineCommand.Complete(actor, taskId, values));
        }
    }

    private record ForwardingModelService(ModelService local, LeaderForwarder forwarder) implements ModelService {
        @Override
        public List<Service> services() {
            return local.services();
        }

        @Override
        public List<Version> versions() {
            return local.versions();
        }

        @Override
        public List<Version> deploy(Actor actor, String name, Map<String, byte[]> resources) {
            Set<String> deployed = Set.of(forwarder
                    .execute(new EngineCommand.Deploy(actor, name, resources))
                    .split("\n"));
            return local.versions().stream()
                    .filter(version -> deployed.contains(version.definitionId()))
                    .toList();
        }

        @Override
        public String diagram(String definitionId) {
            return local.diagram(definitionId);
        }

        @Override
        public Optional<byte[]> findByHash(String sha256) {
            return local.findByHash(sha256);
        }

        @Override
        public Optional<byte[]> findPublicByHash(String sha256) {
            return local.findPublicByHash(sha256);
        }

        @Override
        public String form(String definitionId, String formKey) {
            return local.form(definitionId, formKey);
        }

        @Override
        public Map<String, String> texts(String definitionId, String languageTag) {
            return local.texts(definitionId, languageTag);
        }
    }

    private record ForwardingCertificationService(CaseCertificationService local, LeaderForwarder forwarder)
            implements CaseCertificationService {
        @Override
        public Certification get(Actor actor, String caseNumber) {
            return local.get(actor, caseNumber);
        }

        @Override
        public void propose(Actor actor, String caseNumber, FindingRef deviation, String reason) {
            forwarder.execute(new EngineCommand.ProposeDeviation(actor, caseNumber, deviation, reason));
        }

        @Override
        public void confirm(Actor actor, String caseNumber, FindingRef deviation, long proposal) {
            forwarder.execute(new EngineCommand.ConfirmDeviation(actor, caseNumber, deviation, proposal));
        }

        @Override
        public Optional<String> certificates(Actor actor, String caseNumber) {
            return local.certificates(actor, caseNumber);
        }

        @Override
        public Optional<FindingDescription> describe(ConformanceFinding finding) {
            return local.describe(finding);
        }
    }

    private record ForwardingErasureService(ErasureService local, LeaderForwarder forwarder) implements ErasureService {
        @Override
        public List<DataSubject> dataSubjects(Actor actor, String caseNumber) {
            return local.dataSubjects(actor, caseNumber);
        }

        @Override
        public List<Hold> holds(Actor actor, String caseNumber, String personId) {
            return local.holds(actor, caseNumber, personId);
        }

        @Override
        public List<AffectedDocument> affectedDocuments(Actor actor, String caseNumber, String personId) {
            return local.affectedDocuments(actor, caseNumber, personId);
        }

        @Override
        public String request(
                Actor actor, String caseNumber, String personId, LegalBasis legalBasis, boolean overrideHolds) {
            return forwarder.execute(
                    new EngineCommand.RequestErasure(actor, caseNumber, personId, legalBasis, overrideHolds));
        }

        @Override
        public void decline(Actor actor, String erasureId) {
            forwarder.execute(new EngineCommand.DeclineErasure(actor, erasureId));
        }

        @Override
        public Erasure confirm(Actor actor, String erasureId) {
            forwarder.execute(new EngineCommand.ConfirmErasure(actor, erasureId));
            return local.list(actor).stream()
                    .filter(erasure -> erasure.id().equals(erasureId))
                    .findFirst()
                    .orElseThrow(() -> new EngineException.NotFound("erasure", erasureId));
        }

        @Override
        public List<Erasure> list(Actor actor) {
            return local.list(actor);
        }

        @Override
        public Receipt certificate(Actor actor, String erasureId) {
            return local.certificate(actor, erasureId);
        }
    }
}
