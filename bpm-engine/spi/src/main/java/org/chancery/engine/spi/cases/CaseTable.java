package org.chancery.engine.spi.cases;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.module.EngineModules;

/**
 * A table whose rows belong to a case and are archived with it. Read them only after
 * {@linkplain CaseStore#findByNumber finding the case} in the same transaction, and query across cases through
 * {@link ProjectionReader#query}.
 *
 * @param column holds the case number, or the root process instance id if {@code byRoot}; it must be indexed
 * @param pending an SQL condition for rows that a background task still needs, which delay archiving
 */
public record CaseTable(String name, String column, boolean byRoot, Optional<String> pending) {

    private static final List<CaseTable> CORE = List.of(
            byNumber("CH_CASE", "NUMBER_"),
            byRoot("CH_CASE_SALT", "ROOT_"),
            byNumber("CH_LEAF_CASE", "CASE_"),
            byRoot("CH_CASE_GROUP", "ROOT_ID_"),
            byRoot("CH_TERM", "ROOT_ID_"),
            byNumber("CH_FIELD", "CASE_NUMBER_"),
            byNumber("CH_DOCUMENT", "CASE_NUMBER_"),
            byNumber("CH_CONTENT", "CASE_NUMBER_"),
            byNumber("CH_COMMENT", "CASE_NUMBER_"),
            byNumber("CH_MENTION", "CASE_NUMBER_"),
            byNumber("CH_TASK_REQUEST", "CASE_NUMBER_"),
            byNumber("CH_INTERNAL_STATUS", "CASE_NUMBER_"),
            byNumber("CH_CLOCK", "CASE_NUMBER_").pendingWhile("NEXT_AT_ is not null"),
            byNumber("CH_PARTY", "CASE_NUMBER_"),
            byNumber("CH_STEP_PARTICIPANT", "CASE_"),
            byNumber("CH_CORRECTION_NOTICE", "CASE_"));

    public static CaseTable byNumber(String name, String column) {
        return new CaseTable(name, column, false, Optional.empty());
    }

    private static CaseTable byRoot(String name, String column) {
        return new CaseTable(name, column, true, Optional.empty());
    }

    /** Returns a copy with a {@link #pending} condition. */
    public CaseTable pendingWhile(String condition) {
        return new CaseTable(name, column, byRoot, Optional.of(condition));
    }

    /** Returns the tables of the core and of all modules, {@code CH_CASE} first. */
    public static List<CaseTable> all() {
        return Stream.concat(
                        CORE.stream(),
                        EngineModules.implementing(CaseExtension.class).stream()
                                .flatMap(module -> module.caseTables().stream()))
                .toList();
    }
}
