package org.chancery.engine.spi.conformance;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.spi.record.ParsedTransition;

/**
 * A module with tables that several organisations write. Each member of a shared ledger runs its rule on every record,
 * whether or not the module is enabled. Its {@link ModuleChecker} compares events with the models, so this rule only has
 * to compare rows with events.
 */
public interface RowRuleExtension extends EngineModule {
    /** The verdict must depend on nothing but the argument. A runtime exception counts as a malformed record. */
    void checkRows(RecordedRows record) throws InvalidRecordException;

    /**
     * Returns the checks that need personal data, by the type of the event that a step records. Validation cannot read such
     * data, so each member's witness runs them before it attests the record. A check returns the deviation, in English.
     */
    default Map<String, Function<RecordedStep, Optional<String>>> personalDataChecks() {
        return Map.of();
    }

    /**
     * An event whose validity depends on who has acted. A user's organisation signs it only for this command.
     *
     * @param matches compares the command's arguments with the event
     */
    record PersonalAct(String command, BiPredicate<List<Object>, ParsedTransition> matches) {}

    /** Returns such events by type. */
    default Map<String, PersonalAct> personalActs() {
        return Map.of();
    }
}
