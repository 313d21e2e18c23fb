package org.chancery.features.city.importer;

import java.io.BufferedReader;
import java.io.FilterReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.util.Optional;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.apache.commons.csv.DuplicateHeaderMode;
import org.chancery.engine.api.value.SpreadsheetText;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.locationtech.jts.geom.Coordinate;

/** Reads devices from CSV (RFC 4180, see {@link SpreadsheetText}). Rows are numbered as in a spreadsheet. */
record DeviceCsvReader(CityFile file, ImportRows rows) {

    private static final CSVFormat FORMAT = CSVFormat.DEFAULT
            .builder()
            .setHeader()
            .setIgnoreHeaderCase(true)
            .setTrim(true)
            .setDuplicateHeaderMode(DuplicateHeaderMode.DISALLOW)
            .get();

    void read() throws IOException {
        try (BufferedReader text = SpreadsheetText.open(file::open)) {
            RowLimitReader limited = new RowLimitReader(text);
            CSVParser parser = FORMAT.parse(limited);
            for (CSVRecord row : parser) {
                limited.rowLength = 0;
                ColumnMapper columns = new ColumnMapper(name -> row.isSet(name) ? row.get(name) : "");
                rows.add(columns.toSource(parser.getCurrentLineNumber()), () -> toEntity(row, columns));
            }
        } catch (CharacterCodingException | UncheckedIOException e) {
            if (e instanceof CharacterCodingException || e.getCause() instanceof CharacterCodingException) {
                throw new CityImportException("csv-encoding", "");
            }
            throw e;
        }
    }

    private CityEntity toEntity(CSVRecord row, ColumnMapper columns) {
        if (!row.isConsistent()) {
            throw new CityImportException("columns", row.size());
        }
        row.stream().filter(SpreadsheetText::isDamaged).findFirst().ifPresent(cell -> {
            throw new CityImportException("damaged", cell);
        });
        CityEntity entity = columns.toEntity(file.defaultType());
        Optional<Double> x = columns.number(CityVocabulary.LONGITUDE);
        Optional<Double> y = columns.number(CityVocabulary.LATITUDE);
        if (x.isPresent() != y.isPresent()) {
            throw new CityImportException("missing", x.isEmpty() ? CityVocabulary.LONGITUDE : CityVocabulary.LATITUDE);
        }
        return x.isEmpty()
                ? entity
                : entity.withLocation(ImportRows.GEOMETRIES.createPoint(new Coordinate(x.get(), y.get())));
    }

    /** Fails on a row that could exhaust the heap, and on a last row that may be cut off inside a value. */
    private static final class RowLimitReader extends FilterReader {
        private static final int MAX_ROW_LENGTH = 64 << 10;

        private int rowLength;
        private char last = '\n';

        RowLimitReader(BufferedReader text) {
            super(text);
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            int count = super.read(buffer, offset, length);
            if (count > 0) {
                rowLength += count;
                last = buffer[offset + count - 1];
            }
            if (rowLength > MAX_ROW_LENGTH) {
                throw new CityImportException("long-row", MAX_ROW_LENGTH);
            }
            if (count < 0 && last != '\n' && last != '\r') {
                throw new CityImportException("unfinished-row", "");
            }
            return count;
        }
    }
}
