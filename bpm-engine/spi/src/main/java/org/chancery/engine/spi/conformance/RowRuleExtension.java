package org.chancery.engine.spi.conformance;

import org.chancery.engine.api.module.EngineModule;

/**
 * A module with tables that several organisations write. Each member of a shared ledger runs its rule on every record,
 * whether or not the module is enabled. Its {@link ModuleChecker} compares events with the models, so this rule only has
 * to compare rows with events.
 */
public interface RowRuleExtension extends EngineModule {
    /** The verdict must depend on nothing but the argument. A runtime exception counts as a malformed record. */
    void checkRows(RecordedRows record) throws InvalidRecordException;
}
