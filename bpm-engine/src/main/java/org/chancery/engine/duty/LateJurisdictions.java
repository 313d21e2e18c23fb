package org.chancery.engine.duty;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.EngineException;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.gate.VersionInForce;
import org.chancery.engine.image.SchemaVersions;
import org.chancery.engine.model.DeployedFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notes the jurisdiction of the cases that were filed before version 2 of the schema, from what their applications said.
 * It goes through all cases once, a stretch in each of the leader's rounds. For one thread.
 */
public final class LateJurisdictions implements Runnable {

    /** So many cases fit into one record with room to spare. */
    public static final int AT_A_TIME = 500;

    private static final Logger LOG = LoggerFactory.getLogger(LateJurisdictions.class);
    private static final String REGISTER = "chancery.caught-up";
    private static final String KEY = "jurisdictions";

    /** For each case that may be written, so many may be looked at. */
    private static final int LOOKED_AT = 10;

    private record Filed(String number, String root, String definition, boolean noted) {}

    /** @param upTo number of the last case that was seen to */
    private record Stretch(String upTo, boolean last) {}

    private final Transactions transactions;
    private final DeployedFiles files;
    private final InstantSource clock;
    private final int atATime;
    private Stretch seen = new Stretch("", false);

    /** @param atATime so many cases are written in one round and record at most */
    public LateJurisdictions(Transactions transactions, DeployedFiles files, InstantSource clock, int atATime) {
        this.transactions = transactions;
        this.files = files;
        this.clock = clock;
        this.atATime = atATime;
    }

    @Override
    public void run() {
        if (!seen.last()) {
            seen = transactions.run(this::next);
        }
    }

    private Stretch next(Connection connection) {
        if (VersionInForce.of(connection) == SchemaVersions.FIRST) {
            return seen;
        }
        if (isOver(connection)) {
            return new Stretch("", true);
        }
        List<Filed> cases = after(connection, seen.upTo());
        String upTo = seen.upTo();
        int looked = 0;
        int noted = 0;
        while (looked < cases.size() && noted < atATime) {
            Filed filed = cases.get(looked++);
            noted += !filed.noted() && note(connection, filed) ? 1 : 0;
            upTo = filed.number();
        }
        boolean last = looked == cases.size() && looked < atATime * LOOKED_AT;
        // What takes one round may be looked through again at each start; it is not worth a record.
        boolean remembered = last && !seen.upTo().isEmpty();
        if (remembered) {
            Sql.change(
                    connection,
                    "insert into CH_REGISTER (REGISTER_, KEY_, VALUE_) values (?, ?, ?)",
                    REGISTER,
                    KEY,
                    upTo);
        }
        if (noted > 0 || remembered) {
            CaseTransitions.annotate(
                    connection, new Transition("jurisdictions-noted", clock.instant()).with("count", noted));
        }
        return new Stretch(upTo, last);
    }

    private static boolean isOver(Connection connection) {
        String query = "select KEY_ from CH_REGISTER where REGISTER_ = ? and KEY_ = ?";
        return !Sql.ask(connection, query, row -> row.getString(1), REGISTER, KEY)
                .isEmpty();
    }

    private List<Filed> after(Connection connection, String number) {
        return Sql.ask(
                connection,
                "select NUMBER_, ROOT_ID_, DEFINITION_ID_, JURISDICTION_ from CH_CASE where NUMBER_ > ?"
                        + " order by NUMBER_ fetch next ? rows only",
                row -> new Filed(row.getString(1), row.getString(2), row.getString(3), row.getString(4) != null),
                number,
                atATime * LOOKED_AT);
    }

    /** @return false if its service knows of no jurisdictions, or its application named none */
    private boolean note(Connection connection, Filed filed) {
        Optional<String> code = field(filed).flatMap(field -> asFiled(connection, filed, field));
        code.ifPresent(found -> new CaseTable(connection).jurisdiction(filed.number(), found));
        return code.isPresent();
    }

    private Optional<String> field(Filed filed) {
        try {
            return files.process(filed.definition()).jurisdiction();
        } catch (EngineException.Failed e) { // it must not keep the others waiting
            LOG.error("The jurisdiction of the case {} cannot be told; it stays everybody's", filed.number(), e);
            return Optional.empty();
        }
    }

    /** The first value, as for cases that are filed today: a supplement may have changed it since. */
    private static Optional<String> asFiled(Connection connection, Filed filed, String field) {
        return Sql.ask(
                        connection,
                        "select TEXT_ from ACT_HI_DETAIL where PROC_INST_ID_ = ? and NAME_ = ?"
                                + " order by TIME_, SEQUENCE_COUNTER_ fetch next 1 rows only",
                        row -> Optional.ofNullable(row.getString(1)),
                        filed.root(),
                        field)
                .stream()
                .flatMap(Optional::stream)
                .filter(code -> !code.isEmpty())
                .findFirst();
    }
}
