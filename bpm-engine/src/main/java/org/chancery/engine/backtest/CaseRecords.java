package org.chancery.engine.backtest;

import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.casefile.CaseLeaves;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;

/** The ledger indexes of a case's records. Only these come from the database; the rest is read from leaves. */
public record CaseRecords(byte[] salt, String pseudonym, List<Long> leaves) {

    /** @param rootId id of the case's root process instance */
    public static CaseRecords of(Connection connection, String number, String rootId) {
        CaseLeaves leaves = new CaseLeaves(connection);
        return new CaseRecords(
                leaves.salt(rootId).orElseThrow(), leaves.pseudonym(rootId).orElseThrow(), leaves.of(number));
    }

    /** Reads the case's transitions, oldest first. */
    List<Told> read(Ledger ledger, Function<Leaf, Optional<PrivatePart>> opening) {
        return leaves.stream()
                .map(ledger::leaf)
                .flatMap(leaf -> Told.in(leaf, opening, salt, pseudonym).stream())
                .toList();
    }
}
