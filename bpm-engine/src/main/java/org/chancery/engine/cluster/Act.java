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
import org.chancery.engine.Erasures;
import org.chancery.engine.Models;
import org.chancery.engine.RecordId;
import org.chancery.engine.Restoration;
import org.chancery.engine.Seals;
import org.chancery.engine.shard.Registry;
import org.chancery.ledger.NodeOrder;
import org.chancery.ledger.Voucher;

/** A state-changing command that one node can forward to another. */
sealed interface Act {

    /**
     * Executes the command.
     *
     * @return the result known only to the executing node; empty if there is none
     */
    String on(Desks desks);

    /** Returns the original result of a command whose record already exists under this id. */
    default String done(Desks desks, UUID id) {
        return "";
    }

    /** Returns whether the caller needs to read the command's changes on its own node afterwards. */
    default boolean needsOwnState() {
        return true;
    }

    /**
     * A call to a back-office, workbench or city service.
     *
     * @param with the method arguments
     */
    record Call(String face, String method, List<JsonNode> with) implements Act {
        @Override
        public String on(Desks desks) {
            return Calls.make(this, desks.workplace(), desks.workbench(), desks.controlRoom());
        }

        @Override
        public String done(Desks desks, UUID id) {
            return RecordId.text(id);
        }
    }

    /** Starts a case. A retry with the same key returns the original case. */
    record Start(Actor actor, String service, Map<String, Object> form, String idempotencyKey) implements Act {
        @Override
        public String on(Desks desks) {
            return desks.cases().start(actor, service, form, idempotencyKey);
        }

        @Override
        public String done(Desks desks, UUID id) {
            return on(desks);
        }
    }

    record Claim(Actor actor, String taskId) implements Act {
        @Override
        public String on(Desks desks) {
            desks.tasks().claim(actor, taskId);
            return "";
        }
    }

    record Release(Actor actor, String taskId) implements Act {
        @Override
        public String on(Desks desks) {
            desks.tasks().release(actor, taskId);
            return "";
        }
    }

    record Complete(Actor actor, String taskId, Map<String, Object> values) implements Act {
        @Override
        public String on(Desks desks) {
            desks.tasks().complete(actor, taskId, values);
            return "";
        }
    }

    record Deploy(Actor actor, String name, Map<String, byte[]> resources) implements Act {
        @Override
        public String on(Desks desks) {
            return told(desks.models().deploy(actor, name, resources).stream());
        }

        /** Looks up the versions without redeploying, which could replace another user's later deployment. */
        @Override
        public String done(Desks desks, UUID id) {
            Set<String> keys = new HashSet<>();
            return told(desks.models().versions().stream()
                    .filter(version -> version.deployedBy().equals(actor.personId()))
                    .filter(version -> desks.models()
                            .byHash(version.sha256())
                            .filter(this::holds)
                            .isPresent())
                    .filter(newest -> keys.add(newest.key())));
        }

        private boolean holds(byte[] file) {
            return resources.values().stream().anyMatch(own -> Arrays.equals(own, file));
        }

        private static String told(Stream<Models.Version> versions) {
            return versions.map(Models.Version::definitionId).collect(Collectors.joining("\n"));
        }
    }

    record ProposeGround(Actor actor, String caseNumber, Seals.Place deviation, String ground) implements Act {
        @Override
        public String on(Desks desks) {
            desks.seals().propose(actor, caseNumber, deviation, ground);
            return "";
        }
    }

    record ConfirmGround(Actor actor, String caseNumber, Seals.Place deviation, long proposal) implements Act {
        @Override
        public String on(Desks desks) {
            desks.seals().confirm(actor, caseNumber, deviation, proposal);
            return "";
        }
    }

    /** Requests an erasure, which is identified by the id of this command's record. */
    record RequestErasure(Actor actor, String caseNumber, String personId, Erasures.Ground ground, boolean despiteHolds)
            implements Act {
        @Override
        public String on(Desks desks) {
            return desks.erasures().request(actor, caseNumber, personId, ground, despiteHolds);
        }

        @Override
        public String done(Desks desks, UUID id) {
            return RecordId.text(id);
        }
    }

    record DeclineErasure(Actor actor, String erasureId) implements Act {
        @Override
        public String on(Desks desks) {
            desks.erasures().decline(actor, erasureId);
            return "";
        }
    }

    /** Records a restoration of another node's rows. That node restores them once the record is committed. */
    record Restore(Actor actor, Restoration what) implements Act {
        @Override
        public String on(Desks desks) {
            desks.restorations().ordered(actor, what);
            return "";
        }
    }

    record Restored(Restoration what) implements Act {
        @Override
        public String on(Desks desks) {
            desks.restorations().byOperator(what);
            return "";
        }
    }

    /** Adds a side ledger. Idempotent. */
    record AddLedger(Actor actor, String name) implements Act {
        @Override
        public String on(Desks desks) {
            desks.ledgers().add(actor, name);
            return "";
        }
    }

    record AddShard(Actor actor, String name, Set<String> jurisdictions) implements Act {
        @Override
        public String on(Desks desks) {
            desks.registry().addShard(actor, name, jurisdictions);
            return "";
        }
    }

    /** Reserves a register key. A record is written only on success. */
    record Reserve(Registry.Holder holder, String register, String key, String value) implements Act {
        @Override
        public String on(Desks desks) {
            return String.valueOf(desks.registry().reserve(holder, register, key, value));
        }

        @Override
        public String done(Desks desks, UUID id) {
            return String.valueOf(true);
        }

        @Override
        public boolean needsOwnState() {
            return false;
        }
    }

    /** Issues a counter's next number. A retry with the same ticket returns the same number. */
    record Draw(Registry.Holder holder, String counter, String ticket) implements Act {
        @Override
        public String on(Desks desks) {
            return String.valueOf(desks.registry().draw(holder, counter, ticket));
        }

        @Override
        public boolean needsOwnState() {
            return false;
        }

        @Override
        public String done(Desks desks, UUID id) {
            return on(desks);
        }
    }

    /** Confirms an erasure. The leader finishes any remaining steps automatically. */
    record ConfirmErasure(Actor actor, String erasureId) implements Act {
        @Override
        public String on(Desks desks) {
            desks.erasures().confirm(actor, erasureId);
            return "";
        }
    }

    /** Proposes a membership change, which is identified by its unique signed approval. */
    record ProposeNodes(Actor actor, NodeOrder order, Voucher voucher) implements Act {
        @Override
        public String on(Desks desks) {
            return desks.requiredOrders().propose(actor, order, voucher);
        }

        @Override
        public String done(Desks desks, UUID id) {
            return desks.requiredOrders().proposed(voucher);
        }
    }

    record DeclineNodes(Actor actor, String order, String node) implements Act {
        @Override
        public String on(Desks desks) {
            desks.requiredOrders().decline(actor, order, node);
            return "";
        }
    }

    record ConfirmNodes(Actor actor, String order, Voucher voucher) implements Act {
        @Override
        public String on(Desks desks) {
            desks.requiredOrders().confirm(actor, order, voucher);
            return "";
        }
    }
}
