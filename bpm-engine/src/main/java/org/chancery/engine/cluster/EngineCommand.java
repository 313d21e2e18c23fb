package org.chancery.engine.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.CaseCertificationService;
import org.chancery.engine.ErasureService;
import org.chancery.engine.ModelService;
import org.chancery.engine.RecordId;
import org.chancery.engine.RowRestoration;
import org.chancery.engine.shard.ShardCoordinator;
import org.chancery.ledger.MembershipChange;
import org.chancery.ledger.SignedApproval;

/** A state-changing command that one node can forward to another. */
sealed interface EngineCommand {

    /**
     * Executes the command.
     *
     * @return the result known only to the executing node; empty if there is none
     */
    String execute(EngineServices services);

    /** Returns the original result of a command whose record already exists under this id. */
    default String previousResult(EngineServices services, UUID id) {
        return "";
    }

    /** Returns whether the caller needs to read the command's changes on its own node afterwards. */
    default boolean requiresLocalVisibility() {
        return true;
    }

    /**
     * A call to a back-office, workbench or city service.
     *
     * @param arguments the method arguments
     */
    record ServiceCall(String service, String method, List<JsonNode> arguments) implements EngineCommand {
        @Override
        public String execute(EngineServices services) {
            return ServiceCallDispatcher.dispatch(this, services.backOffice(), services.workbench(), services.city());
        }

        @Override
        public String previousResult(EngineServices services, UUID id) {
            return RecordId.format(id);
        }
    }

    /** Starts a case. A retry with the same key returns the original case. */
    record Start(Actor actor, String service, Map<String, Object> form, String idempotencyKey)
            implements EngineCommand {
        @Override
        public String execute(EngineServices services) {
            return services.cases().start(actor, service, form, idempotencyKey);
        }

        @Override
        public String previousResult(EngineServices services, UUID id) {
            return execute(services);
        }
    }

    record Claim(Actor actor, String taskId) implements EngineCommand {
        @Override
        public String execute(EngineServices services) {
            services.tasks().claim(actor, taskId);
            return "";
        }
    }

    record Release(Actor actor, String taskId) implements EngineCommand {
        @Override
        public String execute(EngineServices services) {
            services.tasks().release(actor, taskId);
            return "";
        }
    }

    record Complete(Actor actor, String taskId, Map<String, Object> values) implements EngineCommand {
        @Override
        public String execute(EngineServices services) {
            services.tasks().complete(actor, taskId, values);
            return "";
        }
    }

    record Deploy(Actor actor, String name, Map<String, byte[]> resources) implements EngineCommand {
        @Override
        public String execute(EngineServices services) {
            return joinDefinitionIds(services.models().deploy(actor, name, resources).stream());
        }

        /** Looks up the versions without redeploying, which could replace another user's later deployment. */
        @Override
        public String previousResult(EngineServices services, UUID id) {
            Set<String> keys = new HashSet<>();
            return joinDefinitionIds(services.models().versions().stream()
                    .filter(version -> version.deployedBy().equals(actor.personId()))
                    .filter(version -> services.models()
                            .findByHash(version.sha256())
                            .filter(this::containsFile)
                            .isPresent())
                    .filter(newest -> keys.add(newest.key())));
        }

        private boolean containsFile(byte[] file) {
            return resources.values().stream().anyMatch(content -> Arrays.equals(content, file));
        }

        private static String joinDefinitionIds(Stream<ModelService.Version> versions) {
            return versions.map(ModelService.Version::definitionId).collect(Collectors.joining("\n"));
        }
    }

    record ProposeDeviation(
            Actor actor, String caseNumber, CaseCertificationService.FindingRef deviation, String reason)
            implements EngineCommand {
        @Override
        public String execute(EngineServices services) {
            services.certifications().propose(actor, caseNumber, deviation, reason);
            return "";
        }
    }

    record ConfirmDeviation(
            Actor actor, String caseNumber, CaseCertificationService.FindingRef deviation, long proposal)
            implements EngineCommand {
        @Override
        public String execute(EngineServices services) {
            services.certifications().confirm(actor, caseNumber, deviation, proposal);
            return "";
        }
    }

    /** Requests an erasure, which is identified by the id of this command's record. */
    record RequestErasure(
            Actor actor,
            String caseNumber,
            String personId,
            ErasureService.LegalBasis legalBasis,
            boolean overrideHolds)
            implements EngineCommand {
        @Override
        public String execute(EngineServices services) {
            return services.erasures().request(actor, caseNumber, personId, legalBasis, overrideHolds);
        }

        @Override
        public String previousResult(EngineServices services, UUID id) {
            return RecordId.format(id);
        }
    }

    record DeclineErasure(Actor actor, String erasureId) implements EngineCommand {
        @Override
        public String execute(EngineServices services) {
            services.erasures().decline(actor, erasureId);
            return "";
        }
    }

    /** Records a restoration of another node's rows. That node restores them once the record is committed. */
    record Restore(Actor actor, RowRestoration restoration) implements EngineCommand {
        @Override
        public String execute(EngineServices services) {
            services.restorations().recordByAdministrator(actor, restoration);
            return "";
        }
    }

    record RecordOfflineRestore(RowRestoration restoration) implements EngineCommand {
        @Override
        public String execute(EngineServices services) {
            services.restorations().recordByOperator(restoration);
            return "";
        }
    }

    /** Adds a side ledger. Idempotent. */
    record AddLedger(Actor actor, String name) implements EngineCommand {
        @Override
        public String execute(EngineServices services) {
            services.ledgers().add(actor, name);
            return "";
        }
    }

    record AddShard(Actor actor, String name, Set<String> jurisdictions) implements EngineCommand {
        @Override
        public String execute(EngineServices services) {
            services.registry().addShard(actor, name, jurisdictions);
            return "";
        }
    }

    /** Reserves a register key. A record is written only on success. */
    record Reserve(ShardCoordinator.Holder holder, String register, String key, String value) implements EngineCommand {
        @Override
        public String execute(EngineServices services) {
            return String.valueOf(services.registry().reserve(holder, register, key, value));
        }

        @Override
        public String previousResult(EngineServices services, UUID id) {
            return String.valueOf(true);
        }

        @Override
        public boolean requiresLocalVisibility() {
            return false;
        }
    }

    /** Issues a counter's next number. A retry with the same ticket returns the same number. */
    record NextNumber(ShardCoordinator.Holder holder, String counter, String ticket) implements EngineCommand {
        @Override
        public String execute(EngineServices services) {
            return String.valueOf(services.registry().nextNumber(holder, counter, ticket));
        }

        @Override
        public boolean requiresLocalVisibility() {
            return false;
        }

        @Override
        public String previousResult(EngineServices services, UUID id) {
            return execute(services);
        }
    }

    /** Confirms an erasure. The leader finishes any remaining steps automatically. */
    record ConfirmErasure(Actor actor, String erasureId) implements EngineCommand {
        @Override
        public String execute(EngineServices services) {
            services.erasures().confirm(actor, erasureId);
            return "";
        }
    }

    /** Proposes a membership change, which is identified by its unique signed approval. */
    record ProposeNodes(Actor actor, MembershipChange order, SignedApproval approval) implements EngineCommand {
        @Override
        public String execute(EngineServices services) {
            return services.requireMembershipApprovals().propose(actor, order, approval);
        }

        @Override
        public String previousResult(EngineServices services, UUID id) {
            return services.requireMembershipApprovals().findNumberByApproval(approval);
        }
    }

    record DeclineNodes(Actor actor, String order, String node) implements EngineCommand {
        @Override
        public String execute(EngineServices services) {
            services.requireMembershipApprovals().decline(actor, order, node);
            return "";
        }
    }

    record ConfirmNodes(Actor actor, String order, SignedApproval approval) implements EngineCommand {
        @Override
        public String execute(EngineServices services) {
            services.requireMembershipApprovals().confirm(actor, order, approval);
            return "";
        }
    }
}
