package org.chancery.engine.cases;

import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.keyvalue.KeyValueRepository;

/**
 * Limits how many cases a case may open. The limit falls with each generation, so that cycles end (I10).
 *
 * @param generation 0 for a case that no other case has opened
 */
public record OpeningAllowance(int generation, int used) {

    private static final List<Integer> BY_GENERATION = List.of(100, 10, 2, 1, 1);
    private static final String REGISTER = "case-openings";

    public static OpeningAllowance find(Connection connection, String caseNumber) {
        Optional<String[]> row =
                new KeyValueRepository(connection).find(REGISTER, caseNumber).map(text -> text.split(" "));
        return row.map(parts -> new OpeningAllowance(Integer.parseInt(parts[0]), Integer.parseInt(parts[1])))
                .orElse(new OpeningAllowance(0, 0));
    }

    public boolean isSpent() {
        return generation >= BY_GENERATION.size() || used >= BY_GENERATION.get(generation);
    }

    public void save(Connection connection, String caseNumber) {
        KeyValueRepository rows = new KeyValueRepository(connection);
        if (!rows.putIfAbsent(REGISTER, caseNumber, generation + " " + used)) {
            rows.replace(REGISTER, caseNumber, generation + " " + used);
        }
    }
}
