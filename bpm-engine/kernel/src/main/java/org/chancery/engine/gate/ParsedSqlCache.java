package org.chancery.engine.gate;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import net.sf.jsqlparser.parser.CCJSqlParser;
import net.sf.jsqlparser.parser.ParseException;
import net.sf.jsqlparser.parser.StringProvider;
import net.sf.jsqlparser.statement.Statement;
import net.sf.jsqlparser.statement.delete.Delete;
import net.sf.jsqlparser.statement.insert.Insert;
import net.sf.jsqlparser.statement.update.Update;
import org.chancery.engine.rowimage.GatedSchema;

/**
 * Parses and caches SQL statements. Statements that cannot be captured as row images are rejected before they run: DDL,
 * procedure calls, upserts, inserts from queries, queries that write, and multi-table writes.
 */
final class ParsedSqlCache {

    /** SQL texts vary only by the length of IN lists, so more entries would indicate a leak. */
    private static final int MAX_CACHED = 4096;

    private static final ParsedSql READ = new ParsedSql.Read();

    private final GatedSchema schema;
    private final Map<String, ParsedSql> cache = new ConcurrentHashMap<>();

    ParsedSqlCache(GatedSchema schema) {
        this.schema = schema;
    }

    /** @throws SQLException if the gate does not support the statement */
    ParsedSql get(String sql) throws SQLException {
        ParsedSql cached = cache.get(sql);
        if (cached != null) {
            return cached;
        }
        ParsedSql parsed = parse(StorableTextValidator.require(sql));
        if (cache.size() >= MAX_CACHED) {
            cache.clear();
        }
        cache.put(sql, parsed);
        return parsed;
    }

    private ParsedSql parse(String sql) throws SQLException {
        if (SqlQueryClassifier.isReadOnly(sql)) {
            return READ;
        }
        if (SqlQueryClassifier.returnsRows(sql)) {
            throw DmlParser.unsupported(sql, "a statement must either read or write rows");
        }
        DmlParser dml = new DmlParser(schema, sql);
        return switch (parseStatement(sql)) {
            case Insert insert -> dml.parseInsert(insert);
            case Update update -> dml.parseUpdate(update);
            case Delete delete -> dml.parseDelete(delete);
            default -> throw DmlParser.unsupported(sql, "only select, insert, update and delete are supported");
        };
    }

    private static Statement parseStatement(String sql) throws SQLFeatureNotSupportedException {
        try {
            return new CCJSqlParser(new StringProvider(sql)).Statement();
        } catch (ParseException | RuntimeException e) {
            throw new SQLFeatureNotSupportedException("The gate cannot parse this statement: " + sql, e);
        }
    }
}
