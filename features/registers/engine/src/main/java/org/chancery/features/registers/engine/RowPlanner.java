package org.chancery.features.registers.engine;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.form.FormField;
import org.chancery.engine.value.CaseValueCodec;
import org.chancery.features.registers.RegisterLoadService;
import org.chancery.features.registers.RegisterLoadService.Problem;
import org.chancery.features.registers.RegisterLoadService.Report;
import org.chancery.features.registers.RegisterLoadService.Row;
import org.chancery.features.registers.RegisterService.Change;

/**
 * Decides what a row of a load does to the register as it is now. The dry run and the real load both use it.
 *
 * @param update whether a row may change an entry that exists
 * @param staysEmpty whether the register has no entries and gets none from this planner, which saves a query per row
 * @param hasHolds whether any entry is held; if not, that saves another
 */
record RowPlanner(EntryFactory factory, EntryRepository entries, boolean update, boolean staysEmpty, boolean hasHolds) {

    /** @param next the version to write; empty if the row is invalid or changes nothing */
    record Plan(Report report, Optional<EntryVersion> latest, Optional<EntryVersion> next) {}

    Plan plan(Row row) {
        String keyField = factory.declaration().key();
        String key = row.cells().getOrDefault(keyField, "");
        Optional<EntryVersion> latest = staysEmpty ? Optional.empty() : entries.findLatest(key);
        Optional<EntryVersion> active = latest.filter(entry -> !entry.closed());
        try {
            Optional<LocalDate> validFrom = Optional.ofNullable(row.cells().get(RegisterLoadService.VALID_FROM))
                    .filter(text -> !text.isEmpty())
                    .map(text -> RegisterStepExecutor.parseDay(RegisterLoadService.VALID_FROM, text));
            EntryVersion next = factory.next(key, latest, Change.LOAD, toValues(row), validFrom);
            if (active.filter(entry -> entry.values().equals(next.values())).isPresent()) {
                return new Plan(new Report(0, 0, 1, 0, List.of()), latest, Optional.empty());
            }
            if (active.isPresent() && !update) {
                throw new InvalidInput(keyField, "load.exists", Map.of());
            }
            if (hasHolds && entries.findHolder(key).isPresent()) {
                throw new InvalidInput(keyField, "load.held", Map.of());
            }
            int updated = active.isPresent() ? 1 : 0;
            return new Plan(new Report(1 - updated, updated, 0, 0, List.of()), latest, Optional.of(next));
        } catch (InvalidInput invalid) {
            List<Problem> problems = invalid.problems().stream()
                    .map(problem -> new Problem(row.line(), problem.field(), problem.code(), problem.details()))
                    .toList();
            return new Plan(new Report(0, 0, 0, 1, problems), latest, Optional.empty());
        }
    }

    private Map<String, Object> toValues(Row row) {
        Map<String, Object> values = new HashMap<>();
        row.cells().forEach((column, text) -> {
            if (!column.equals(RegisterLoadService.VALID_FROM)) {
                FormField field = factory.declaration()
                        .field(column)
                        .orElseThrow(() -> new InvalidInput("", "load.column", Map.of()));
                if (field.personal()) {
                    throw new InvalidInput(column, "load.personal", Map.of());
                }
                values.put(column, text.isEmpty() ? null : toValue(field, text));
            }
        });
        return values;
    }

    /** Text that cannot be converted is passed on, so that the field's validation reports it. */
    private static Object toValue(FormField field, String text) {
        try {
            return switch (field.kind()) {
                case BOOLEAN -> CaseValueCodec.read(text.toLowerCase(Locale.ROOT));
                case LIST, CHOICES -> CaseValueCodec.read(text);
                default -> text;
            };
        } catch (InvalidInput notJson) {
            return text;
        }
    }
}
