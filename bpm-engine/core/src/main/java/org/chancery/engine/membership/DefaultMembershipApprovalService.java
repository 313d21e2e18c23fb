package org.chancery.engine.membership;

import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.NotCurrent;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.identity.ApprovalPolicy;
import org.chancery.engine.api.node.ClusterNodeService.ChangeRequest;
import org.chancery.engine.api.node.ClusterNodeService.State;
import org.chancery.engine.api.node.ClusterNodeService.Step;
import org.chancery.engine.api.node.ClusterNodeService.Version;
import org.chancery.engine.resolution.ResolutionRepository;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.ClusterMembership;
import org.chancery.ledger.ClusterMembership.Rejection;
import org.chancery.ledger.MembershipChange;
import org.chancery.ledger.SignedApproval;

/**
 * Stores and decides membership changes on the leader. They are recorded as {@code nodes-proposed},
 * {@code nodes-declined} and {@link ClusterMembership#CHANGE_TYPE}. Records contain the affected {@code list}, the full
 * {@code changes} and, for each person, a per-change pseudonym, the attesting node and its signature.
 */
public final class DefaultMembershipApprovalService implements MembershipApprovalService {

    private static final ApprovalPolicy APPROVAL =
            new ApprovalPolicy(List.of(Role.ADMINISTRATOR), "nodes.administrators-only", "nodes.same-person");

    /** The maximum that a register accepts. A line with a certificate has about 500 characters. */
    private static final int MAX_LINE_LENGTH = 1_000;

    private final TransactionRunner transactions;
    private final Clock clock;
    private final ClusterMembership membership;
    private final SchemaUpgrader upgrader;

    public DefaultMembershipApprovalService(
            TransactionRunner transactions, Clock clock, ClusterMembership membership, SchemaUpgrader upgrader) {
        this.transactions = transactions;
        this.clock = clock;
        this.membership = membership;
        this.upgrader = upgrader;
    }

    @Override
    public Version version() {
        return upgrader.version();
    }

    @Override
    public List<ChangeRequest> listChanges() {
        return transactions.run(connection -> {
            MembershipChangeRepository repository = new MembershipChangeRepository(connection);
            return repository.findRecent().stream()
                    .map(proposal -> toChangeRequest(repository, proposal))
                    .toList();
        });
    }

    private ChangeRequest toChangeRequest(
            MembershipChangeRepository repository, MembershipChangeRepository.Proposal proposal) {
        Optional<MembershipChangeRepository.Decision> decision = repository.findDecision(proposal.number());
        State open = proposal.change().list() == membership.version() ? State.PROPOSED : State.STALE;
        return new ChangeRequest(
                proposal.number(),
                proposal.change().changes(),
                decision.map(one -> one.approved() ? State.ORDERED : State.DECLINED)
                        .orElse(open),
                proposal.step(),
                decision.map(MembershipChangeRepository.Decision::step));
    }

    @Override
    public SignedApproval signConfirmation(Actor actor, String number, List<String> changes) {
        MembershipChangeRepository.Proposal proposal =
                transactions.run(connection -> requireProposal(new MembershipChangeRepository(connection), number));
        if (!proposal.change().changes().equals(changes)) {
            throw new NotPermitted("nodes.other-changes", Map.of());
        }
        return membership.confirm(proposal.change(), proposal.approval(), actor.personId());
    }

    @Override
    public SignedApproval signProposal(Actor actor, MembershipChange change) {
        return membership.propose(change, actor.personId());
    }

    @Override
    public String propose(Actor actor, MembershipChange change, SignedApproval approval) {
        if (change.changes().stream().anyMatch(line -> line.length() > MAX_LINE_LENGTH)) {
            throw toException(
                    new Rejection("unreadable", Map.of("line", change.text().substring(0, MAX_LINE_LENGTH))));
        }
        rejectIfPresent(membership.validate(change));
        rejectIfPresent(change.upgrade().flatMap(upgrader::validate));
        return transactions.runAs(actor, connection -> {
            ResolutionRepository.describe(change).ifPresent(new ResolutionRepository(connection)::require);
            String number = new MembershipChangeRepository(connection)
                    .propose(change, step(actor, approval.member()), approval);
            CaseEventRecorder.annotate(
                    connection,
                    transition("nodes-proposed")
                            .with("list", String.valueOf(change.list()))
                            .with("changes", change.changes())
                            .with("proposed", approval.toFields()));
            return number;
        });
    }

    @Override
    public String findProposal(Actor actor, MembershipChange change, SignedApproval approval) {
        return transactions.run(connection -> new MembershipChangeRepository(connection)
                .findRecent().stream()
                        .filter(proposal -> proposal.approval().equals(approval))
                        .map(MembershipChangeRepository.Proposal::number)
                        .findFirst()
                        .orElseThrow(() -> new NotFound("order", approval.member())));
    }

    @Override
    public void decline(Actor actor, String number, String node) {
        transactions.execute(actor, connection -> {
            MembershipChangeRepository repository = new MembershipChangeRepository(connection);
            MembershipChangeRepository.Proposal proposal = requireUndecided(repository, number);
            decide(repository, proposal, false, step(actor, node));
            CaseEventRecorder.annotate(
                    connection,
                    transition("nodes-declined")
                            .with("list", String.valueOf(proposal.change().list()))
                            .with("proposed", proposal.approval().toFields()));
        });
    }

    @Override
    public void confirm(Actor actor, String number, SignedApproval approval) {
        transactions.execute(actor, connection -> {
            MembershipChangeRepository repository = new MembershipChangeRepository(connection);
            MembershipChangeRepository.Proposal proposal = requireUndecided(repository, number);
            APPROVAL.requireSecondPerson(actor, proposal.step().by());
            rejectIfPresent(membership.validate(proposal.change(), proposal.approval(), approval));
            rejectIfPresent(proposal.change().upgrade().flatMap(upgrader::validate)); // no row is locked yet
            ResolutionRepository.describe(proposal.change()).ifPresent(new ResolutionRepository(connection)::use);
            decide(repository, proposal, true, step(actor, approval.member()));
            Map<String, Object> members = membership.transitionFields(proposal.change(), proposal.approval(), approval);
            if (members.get("generation") instanceof String generation) {
                new GroupKeyRepository(connection).add(generation, clock.instant()); // covered by this record
            }
            BusinessTransition approved = transition(ClusterMembership.CHANGE_TYPE);
            members.forEach(approved::with);
            CaseEventRecorder.annotate(connection, approved);
            proposal.change().upgrade().ifPresent(upgrade -> upgrader.activate(connection, upgrade));
        });
    }

    private static void decide(
            MembershipChangeRepository repository,
            MembershipChangeRepository.Proposal proposal,
            boolean approved,
            Step step) {
        if (!repository.decide(proposal, approved, step)) {
            throw new NotCurrent(null); // decided concurrently
        }
    }

    private static MembershipChangeRepository.Proposal requireProposal(
            MembershipChangeRepository repository, String number) {
        return repository.find(number).orElseThrow(() -> new NotFound("order", number));
    }

    private static MembershipChangeRepository.Proposal requireUndecided(
            MembershipChangeRepository repository, String number) {
        MembershipChangeRepository.Proposal proposal = requireProposal(repository, number);
        repository.findDecision(number).ifPresent(before -> {
            throw new AlreadyDone("nodes.decided", Map.of("by", before.step().by()));
        });
        return proposal;
    }

    private Step step(Actor actor, String node) {
        return new Step(actor.personId(), node, clock.instant().truncatedTo(ChronoUnit.MILLIS));
    }

    private BusinessTransition transition(String type) {
        return new BusinessTransition(type, clock.instant()).publish().with("role", Role.ADMINISTRATOR.name());
    }

    private static void rejectIfPresent(Optional<Rejection> rejection) {
        rejection.ifPresent(reason -> {
            throw toException(reason);
        });
    }

    private static NotPermitted toException(Rejection reason) {
        return new NotPermitted("nodes." + reason.code(), Map.copyOf(reason.details()));
    }
}
