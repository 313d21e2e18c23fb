package org.chancery.engine.spi.conformance;

import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.ledger.SubjectKeyStore;

/**
 * A step of a task template that an organisation has executed on a shared ledger. It is untrusted input.
 *
 * @param connection to a database that has applied its record, and perhaps later ones
 * @param event the event that the step has recorded
 * @param process the key of the process that contains the task
 * @param values returns each value that a variable has had in the case up to this record, unless it is personal
 * @param rows returns the rows that the record inserts into a table
 * @param maxSkew how far the clocks of the organisations may differ
 */
public record RecordedStep(
        Connection connection,
        SubjectKeyStore keys,
        ParsedTransition event,
        String process,
        TemplateTask task,
        Function<String, List<Object>> values,
        Function<String, List<RowChange.Row>> rows,
        Duration maxSkew) {}
