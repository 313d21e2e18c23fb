package org.chancery.engine.enactment;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.Actor;
import org.chancery.engine.Enactments.Enactment;
import org.chancery.engine.Operations.Request;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.operation.TransitionalRule;
import org.chancery.engine.register.RegisterTables;
import org.chancery.engine.shard.OwnShard;
import org.chancery.engine.shard.ShardCopy;
import org.chancery.ledger.Ledger;

/**
 * A background task on each shard's leader that submits the case migrations required by releases. Progress is stored in
 * the batches and a register, so the next leader submits only the rest.
 *
 * @param ledger this shard's ledger
 */
public record CasesInFlight(OwnShard shard, Ledger ledger, Transactions transactions, InstantSource clock)
        implements Runnable {

    private static final String ORDERED = "chancery.transitional-rules";

    @Override
    public void run() {
        for (String id : main(table -> EnactmentTable.migrating(table.connection(), clock.instant()))) {
            if (transactions
                    .run(connection -> new RegisterTables(connection).find(ORDERED, id))
                    .isEmpty()) {
                main(table -> approved(table, id))
                        .ifPresent(enacted -> order(enacted, main(table -> table.approver(id))));
            }
        }
    }

    /**
     * Returns the release only if the ledger confirms its approval, since the migration records will name both users. A
     * row without such a record is reported by the audit.
     */
    private static Optional<Enactment> approved(EnactmentTable table, String id) {
        EnactmentTable.Kept kept = table.get(id);
        return kept.migration()
                .filter(moment -> Told.isApproved(table.ledger(), kept.enactment(), moment))
                .map(moment -> kept.enactment());
    }

    private void order(Enactment enacted, Actor approver) {
        shard.adoptModels();
        TransitionalRule rule = new TransitionalRule(
                enacted.id(),
                enacted.proposer(),
                approver,
                Request.migration(
                        enacted.service(),
                        enacted.base().orElseThrow().version(),
                        enacted.version().orElseThrow().version(),
                        enacted.terms().renamed()));
        shard.betweenFilings(() -> true); // cases submitted after this point use the new version
        boolean more = true;
        while (more) {
            more = Acting.as(approver, () -> transactions.run(connection -> orderNext(connection, rule, enacted)));
        }
    }

    private boolean orderNext(Connection connection, TransitionalRule rule, Enactment enacted) {
        if (rule.orderNext(connection, shard.name(), clock.instant())) {
            return true;
        }
        new RegisterTables(connection).enter(ORDERED, enacted.id(), "ordered");
        CaseTransitions.annotate(
                connection,
                new Transition("enactment-rule-applied", clock.instant())
                        .with("enactment", enacted.id())
                        .with("service", enacted.service()));
        return false;
    }

    private <T> T main(Function<EnactmentTable, T> question) {
        if (shard.isMain()) {
            return transactions.run(rows -> question.apply(new EnactmentTable(rows, ledger)));
        }
        ShardCopy main = shard.copies().main();
        return main.read(rows -> question.apply(new EnactmentTable(rows, main.ledger())));
    }
}
