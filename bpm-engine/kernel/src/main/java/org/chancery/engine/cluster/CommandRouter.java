package org.chancery.engine.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.Command;
import org.chancery.engine.command.ServiceCall;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.MemberScope;

/**
 * Decides which organisation of a shared ledger executes a command. A command about a case goes to the owner of its
 * service, and any other stays with its user's organisation. Thread-safe.
 *
 * @param services returns the service whose case a command opens or concerns
 * @param departments returns the department in which this node knows a person, if it does
 */
public record CommandRouter(
        Ledger ledger,
        Function<ServiceCall, Optional<String>> services,
        Function<String, Optional<String>> departments) {
    /** An organisation asserts its users' roles itself. Any other role would give it power over all cases of another. */
    private static final Set<Role> GUEST_ROLES = Set.of(Role.APPLICANT, Role.CLERK, Role.SUPERVISOR);

    /**
     * Returns the node that must execute a command of this node; empty for the leader.
     *
     * @throws EngineException.NotPermitted if its user belongs to another organisation
     */
    Optional<String> findExecutor(ServiceCall call) {
        MemberScope scope = ledger.memberScope();
        if (!scope.isShared() || executorOf(call) == Command.Executor.LEADER) {
            return Optional.empty();
        }
        if (call.actor()
                .filter(user -> !scope.ownsDepartment(user.organisation()))
                .isPresent()) {
            throw CommandSigner.otherMember();
        }
        return call.actor()
                .flatMap(_ -> findService(call))
                .map(service ->
                        scope.shared().orElseThrow().ownerOfService(service).node())
                .or(() -> Optional.of(scope.node()));
    }

    /**
     * Returns a forwarded command as this node may execute it. Call it in the request's handler.
     *
     * @throws EngineException.NotPermitted if this node is not its executor, or the sender does not answer for its user
     */
    ServiceCall admit(ServiceCall call) {
        MemberScope scope = ledger.memberScope();
        if (!scope.isShared()) {
            return call;
        }
        boolean needsLeader = executorOf(call) == Command.Executor.LEADER;
        if (needsLeader && call.actor().isEmpty()) {
            return call;
        }
        Actor user =
                call.actor().filter(actor -> belongsToSender(actor, scope)).orElseThrow(CommandSigner::otherMember);
        if (needsLeader) {
            return call;
        }
        if (findService(call).filter(scope::ownsService).isEmpty()) {
            throw CommandSigner.otherMember();
        }
        List<Object> arguments = new ArrayList<>(call.arguments());
        arguments.set(arguments.indexOf(user), toGuest(user));
        return new ServiceCall(call.service(), call.method(), arguments);
    }

    private static Command.Executor executorOf(ServiceCall call) {
        return call.command().orElseThrow().executor();
    }

    private Optional<String> findService(ServiceCall call) {
        return executorOf(call) == Command.Executor.CASE_OWNER ? services.apply(call) : Optional.empty();
    }

    private boolean belongsToSender(Actor user, MemberScope scope) {
        MemberScope sender = new MemberScope(scope.shared(), ClusterMessaging.SENDER.orElse(""));
        return sender.ownsDepartment(user.organisation())
                && departments
                        .apply(user.personId())
                        .map(sender::ownsDepartment)
                        .orElse(true);
    }

    private static Actor toGuest(Actor user) {
        return new Actor(
                user.personId(),
                user.organisation(),
                user.roles().stream().filter(GUEST_ROLES::contains).collect(Collectors.toSet()),
                user.groups().stream()
                        .filter(group -> (group + "-").startsWith(user.organisation() + "-"))
                        .collect(Collectors.toSet()),
                user.secondFactorAt());
    }
}
