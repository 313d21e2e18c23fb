package org.chancery.features.registers;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.apache.commons.csv.CSVException;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.engine.api.value.SpreadsheetText;
import org.chancery.engine.api.value.SpreadsheetText.Source;
import org.chancery.engine.api.value.TypedText;
import org.chancery.engine.spi.form.FormField;
import org.chancery.features.registers.RegisterLoadService.Problem;
import org.chancery.features.registers.RegisterLoadService.Report;
import org.chancery.features.registers.RegisterLoadService.Row;
import org.chancery.ledger.Sha256;

/**
 * Checks and proposes a CSV file (RFC 4180, see {@link SpreadsheetText}) whose first row names the fields. It streams the
 * file, and keeps only a hash of each key. Rows are numbered as in a spreadsheet. The caller limits the file's size.
 *
 * @param update whether a row may change an entry that exists
 * @param progress receives the number of rows handled so far
 */
public record CsvLoader(EngineServices services, Actor actor, String register, boolean update, LongConsumer progress) {

    /** @param load the proposed load; empty if the report has problems, and nothing was saved */
    public record Outcome(Report report, Optional<String> load) {}

    /** Reports what the file would do. Changes nothing. */
    public Report check(Source file) throws IOException {
        return read(file, rows -> loads().check(actor, register, update, rows));
    }

    /** Checks the file and, unless it has problems, proposes it for approval. */
    public Outcome propose(String fileName, Source file) throws IOException {
        return addPart(Optional.empty(), fileName, file, true);
    }

    /**
     * Like {@link #propose}, for a part of a file that is too large for one request. Each part names the fields. A part with
     * problems is not added, and the earlier ones stay. Of two parts that change one entry, only the first is written.
     *
     * @param earlier the load that the first part has created
     */
    public Outcome addPart(Optional<String> earlier, String fileName, Source file, boolean last) throws IOException {
        if (earlier.map(id -> loads().get(actor, id))
                .filter(load -> load.state() != RegisterLoadService.State.STAGING
                        || !load.register().equals(register)
                        || !load.proposer().equals(actor.personId()))
                .isPresent()) {
            throw new EngineException.NotFound(
                    "load", earlier.get()); // checked first, because a failure below cancels the load
        }
        Report report = check(file);
        if (report.invalid() > 0) {
            return new Outcome(report, Optional.empty());
        }
        String load = earlier.orElseGet(() -> loads().create(actor, register, fileName, update));
        try {
            read(file, rows -> {
                loads().stage(actor, load, rows);
                return Report.EMPTY;
            });
            if (last) {
                loads().propose(actor, load);
            }
        } catch (IOException | RuntimeException failure) {
            try {
                loads().cancel(actor, load);
            } catch (RuntimeException alsoFailed) {
                failure.addSuppressed(alsoFailed);
            }
            throw failure;
        }
        return new Outcome(report, Optional.of(load));
    }

    private RegisterLoadService loads() {
        return services.service(RegisterLoadService.class);
    }

    private Report read(Source file, Function<List<Row>, Report> handler) throws IOException {
        RegisterDeclaration declaration =
                services.service(RegisterService.class).get(actor, register).declaration();
        Batches batches = new Batches(declaration, handler, progress);
        try (Reader text = SpreadsheetText.open(file)) {
            CSVParser parser = CSVFormat.RFC4180.parse(text);
            try {
                return read(declaration, parser.iterator(), batches);
            } catch (UncheckedIOException e) {
                if (e.getCause() instanceof CSVException) {
                    return Report.of(problem(parser.getRecordNumber() + 1, "", "load.malformed"));
                }
                throw e.getCause();
            }
        } catch (CharacterCodingException e) {
            return Report.of(problem(0, "", "load.encoding"));
        }
    }

    private static Report read(RegisterDeclaration declaration, Iterator<CSVRecord> records, Batches batches) {
        List<String> columns =
                records.hasNext() ? records.next().stream().map(TypedText::trim).toList() : List.of();
        Optional<Problem> header = checkHeader(declaration, columns);
        if (header.isPresent()) {
            return Report.of(header.get());
        }
        while (records.hasNext()) {
            CSVRecord record = records.next();
            if (record.getRecordNumber() > RegisterLoadService.MAX_ROWS + 1) {
                return Report.of(new Problem(0, "", "load.too-many", Map.of("max", RegisterLoadService.MAX_ROWS)));
            }
            if (!record.stream().allMatch(String::isBlank)) {
                batches.add(columns, record);
            }
        }
        Report report = batches.finish();
        return batches.rows == 0 ? Report.of(problem(0, "", "load.empty")) : report;
    }

    private static Optional<Problem> checkHeader(RegisterDeclaration declaration, List<String> columns) {
        Set<String> seen = new HashSet<>();
        for (String column : columns) {
            boolean known = declaration.field(column).isPresent() || RegisterLoadService.isBuiltIn(declaration, column);
            if (!column.isEmpty() && !(known && seen.add(column))) { // spreadsheets add empty columns
                return Optional.of(problem(1, column.substring(0, Math.min(column.length(), 64)), "load.column"));
            }
        }
        return seen.contains(declaration.key())
                ? Optional.empty()
                : Optional.of(problem(1, declaration.key(), "load.no-key"));
    }

    private static Problem problem(long line, String field, String code) {
        return new Problem(line, field, code, Map.of());
    }

    /** Groups rows into batches of the permitted size, and finds duplicate keys. */
    private static final class Batches {

        private final RegisterDeclaration register;
        private final Function<List<Row>, Report> handler;
        private final LongConsumer progress;
        private final Map<Long, Integer> lineByKeyHash = new HashMap<>();
        private List<Row> batch = new ArrayList<>();
        private int bytes;
        private long rows;
        private Report report = Report.EMPTY;

        Batches(RegisterDeclaration register, Function<List<Row>, Report> handler, LongConsumer progress) {
            this.register = register;
            this.handler = handler;
            this.progress = progress;
        }

        void add(List<String> columns, CSVRecord record) {
            rows++;
            long line = record.getRecordNumber();
            if (record.size() != columns.size()) {
                reject(new Problem(line, "", "load.cells", Map.of("expected", columns.size(), "found", record.size())));
                return;
            }
            Map<String, String> cells = new HashMap<>();
            for (int i = 0; i < columns.size(); i++) {
                String column = columns.get(i);
                String cell = column.equals(register.key())
                        ? toKey(record.get(i))
                        : record.get(i).strip();
                if (column.isEmpty() && !cell.isEmpty()) {
                    reject(new Problem(line, "", "load.unnamed-column", Map.of("column", i + 1)));
                    return;
                } else if (SpreadsheetText.isDamaged(cell)) {
                    reject(problem(line, column, "load.damaged"));
                    return;
                } else if (!column.isEmpty()) {
                    cells.put(column, isDate(column) ? SpreadsheetText.toIsoDate(cell) : cell);
                }
            }
            Row row = new Row(line, cells);
            int size = row.size();
            String key = cells.get(register.key());
            Integer earlier = lineByKeyHash.putIfAbsent(hash(key), (int) line);
            if (earlier != null && !key.isEmpty()) {
                reject(new Problem(line, register.key(), "load.duplicate", Map.of("line", earlier)));
            } else if (size > RegisterLoadService.MAX_BATCH_BYTES) {
                reject(problem(line, "", "register.too-large"));
            } else {
                if (batch.size() == RegisterLoadService.MAX_BATCH_ROWS
                        || bytes + size > RegisterLoadService.MAX_BATCH_BYTES) {
                    finish();
                }
                batch.add(row);
                bytes += size;
            }
        }

        /** Gives a key the spelling that its field's pattern asks for, so that duplicates are found. */
        private String toKey(String cell) {
            String key = TypedText.trim(cell);
            return register.field(register.key())
                    .filter(field -> field.check().isEmpty())
                    .flatMap(field -> field.limits().pattern())
                    .flatMap(pattern ->
                            TypedText.resolve(key, text -> pattern.matcher(text).find()))
                    .orElse(key);
        }

        private boolean isDate(String column) {
            return register.field(column)
                    .map(field -> field.kind() == FormField.Kind.DATE)
                    .orElse(column.equals(RegisterLoadService.VALID_FROM));
        }

        /** A field's check may change the case of a key and remove its separators, as for an identity number. */
        private long hash(String key) {
            String compared = register.field(register.key())
                    .filter(field -> field.check().isPresent())
                    .map(field -> field.identifies() ? TypedText.toCode(key) : key.toUpperCase(Locale.ROOT))
                    .orElse(key);
            return ByteBuffer.wrap(Sha256.of(compared)).getLong();
        }

        /** Hands over earlier rows first while problems are still listed, so that they appear in the file's order. */
        private void reject(Problem problem) {
            report = (report.problems().size() < Report.MAX_PROBLEMS ? finish() : report).plus(Report.of(problem));
        }

        Report finish() {
            if (!batch.isEmpty()) {
                report = report.plus(handler.apply(batch));
                progress.accept(rows);
                batch = new ArrayList<>();
                bytes = 0;
            }
            return report;
        }
    }
}
