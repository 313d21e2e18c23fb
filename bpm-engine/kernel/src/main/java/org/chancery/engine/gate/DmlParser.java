package org.chancery.engine.gate;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.sf.jsqlparser.expression.BooleanValue;
import net.sf.jsqlparser.expression.Expression;
import net.sf.jsqlparser.expression.JdbcParameter;
import net.sf.jsqlparser.expression.LongValue;
import net.sf.jsqlparser.expression.NullValue;
import net.sf.jsqlparser.expression.StringValue;
import net.sf.jsqlparser.expression.operators.conditional.AndExpression;
import net.sf.jsqlparser.expression.operators.relational.EqualsTo;
import net.sf.jsqlparser.expression.operators.relational.ExpressionList;
import net.sf.jsqlparser.expression.operators.relational.ParenthesedExpressionList;
import net.sf.jsqlparser.schema.Column;
import net.sf.jsqlparser.statement.delete.Delete;
import net.sf.jsqlparser.statement.insert.Insert;
import net.sf.jsqlparser.statement.select.Limit;
import net.sf.jsqlparser.statement.select.Values;
import net.sf.jsqlparser.statement.update.Update;
import net.sf.jsqlparser.statement.update.UpdateSet;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.TableDefinition;

/** Analyses a parsed DML statement to determine its table, columns and keys. */
final class DmlParser {

    private final GatedSchema schema;
    private final String sql;

    DmlParser(GatedSchema schema, String sql) {
        this.schema = schema;
        this.sql = sql;
    }

    ParsedSql parseInsert(Insert insert) throws SQLException {
        TableDefinition table = requireTable(insert.getTable());
        if (!(insert.getSelect() instanceof Values values) || insert.getColumns() == null) {
            throw unsupported(sql, "an insert must list its columns and use values, not a query");
        }
        if (insert.getConflictAction() != null || insert.getDuplicateUpdateSets() != null) {
            throw unsupported(sql, "an insert that may turn into an update is not allowed");
        }
        List<? extends Expression> row = row(values.getExpressions());
        if (row.size() != insert.getColumns().size()) {
            throw unsupported(sql, "an insert must add one row with one value for each column");
        }
        int[] columns = new int[row.size()];
        List<SqlOperand> operands = new ArrayList<>();
        for (int i = 0; i < columns.length; i++) {
            columns[i] = requireColumn(table, insert.getColumns().get(i));
            operands.add(operand(row.get(i)));
        }
        List<SqlOperand> key = new ArrayList<>();
        for (int keyColumn : table.key()) {
            int index = indexOf(columns, keyColumn);
            if (index < 0 || operands.get(index) instanceof SqlOperand.Computed) {
                throw unsupported(sql, "an insert must give the primary key as values");
            }
            key.add(operands.get(index));
        }
        return new ParsedSql.Insert(
                table, columns, List.copyOf(operands), key, needsReadBack(table, columns, operands));
    }

    private static boolean needsReadBack(TableDefinition table, int[] columns, List<SqlOperand> operands) {
        if (operands.stream().anyMatch(SqlOperand.Computed.class::isInstance)) {
            return true;
        }
        for (int i = 0; i < table.columns().size(); i++) {
            if (table.columns().get(i).hasDefault() && indexOf(columns, i) < 0) {
                return true;
            }
        }
        return false;
    }

    ParsedSql parseUpdate(Update update) throws SQLException {
        TableDefinition table = requireTable(update.getTable());
        if (update.getFromItem() != null || notEmpty(update.getJoins()) || notEmpty(update.getStartJoins())) {
            throw unsupported(sql, "an update must use only one table");
        }
        List<Integer> columns = new ArrayList<>();
        List<SqlOperand> operands = new ArrayList<>();
        for (UpdateSet set : update.getUpdateSets()) {
            if (set.getColumns().size() != 1 || set.getValues().size() != 1) {
                throw unsupported(sql, "an update must set one column at a time");
            }
            int column = requireColumn(table, set.getColumns().get(0));
            if (table.key().contains(column)) {
                throw unsupported(sql, "an update must not change the primary key");
            }
            columns.add(column);
            operands.add(operand(set.getValues().get(0)));
        }
        int[] columnArray = columns.stream().mapToInt(Integer::intValue).toArray();
        Optional<List<SqlOperand>> key = keyOperands(table, update.getWhere());
        if (key.isPresent() && update.getLimit() == null) {
            return new ParsedSql.KeyedUpdate(table, columnArray, operands, key.get());
        }
        String sets = String.join(
                ", ", update.getUpdateSets().stream().map(UpdateSet::toString).toList());
        int setParameters = countParameters(sets);
        return new ParsedSql.PredicateUpdate(
                table,
                columnArray,
                operands,
                selectKeys(table, update.getTable(), update.getWhere(), update.getLimit(), setParameters),
                "UPDATE " + update.getTable() + " SET " + sets + " WHERE " + table.keyPredicate(),
                setParameters,
                countParameters(sql));
    }

    ParsedSql parseDelete(Delete delete) throws SQLException {
        TableDefinition table = requireTable(delete.getTable());
        if (notEmpty(delete.getJoins()) || notEmpty(delete.getUsingFromItemList()) || notEmpty(delete.getTables())) {
            throw unsupported(sql, "a delete must use only one table");
        }
        Optional<List<SqlOperand>> key = keyOperands(table, delete.getWhere());
        if (key.isPresent() && delete.getLimit() == null) {
            return new ParsedSql.KeyedDelete(table, key.get());
        }
        return new ParsedSql.PredicateDelete(
                table,
                selectKeys(table, delete.getTable(), delete.getWhere(), delete.getLimit(), 0),
                "DELETE FROM " + table.name() + " WHERE " + table.keyPredicate(),
                countParameters(sql));
    }

    private String selectKeys(
            TableDefinition table, net.sf.jsqlparser.schema.Table tableRef, Expression where, Limit limit, int before)
            throws SQLException {
        String select = "SELECT " + table.keyColumns() + " FROM " + tableRef + (where == null ? "" : " WHERE " + where)
                + (limit == null ? "" : limit) + " FOR UPDATE";
        if (countParameters(select) + before != countParameters(sql)) {
            throw unsupported(sql, "its parameters cannot be mapped to its clauses");
        }
        return select;
    }

    /** Returns the key's values if the predicate is a conjunction that fixes every key column. */
    private static Optional<List<SqlOperand>> keyOperands(TableDefinition table, Expression where) {
        List<Expression> conjuncts = new ArrayList<>();
        collectConjuncts(where, conjuncts);
        List<SqlOperand> key = new ArrayList<>();
        for (int keyColumn : table.key()) {
            Optional<SqlOperand> fixed = conjuncts.stream()
                    .flatMap(c -> equalityOperand(table, keyColumn, c).stream())
                    .findFirst();
            if (fixed.isEmpty()) {
                return Optional.empty();
            }
            key.add(fixed.get());
        }
        return Optional.of(key);
    }

    private static void collectConjuncts(Expression expression, List<Expression> into) {
        if (expression instanceof AndExpression and) {
            collectConjuncts(and.getLeftExpression(), into);
            collectConjuncts(and.getRightExpression(), into);
        } else if (expression instanceof ParenthesedExpressionList<?> list && list.size() == 1) {
            collectConjuncts(list.get(0), into);
        } else if (expression != null) {
            into.add(expression);
        }
    }

    private static Optional<SqlOperand> equalityOperand(TableDefinition table, int keyColumn, Expression condition) {
        if (condition instanceof EqualsTo equals
                && equals.getLeftExpression() instanceof Column column
                && table.indexOf(unquote(column.getColumnName())) == keyColumn) {
            SqlOperand operand = operand(equals.getRightExpression());
            return operand instanceof SqlOperand.Computed ? Optional.empty() : Optional.of(operand);
        }
        return Optional.empty();
    }

    private static SqlOperand operand(Expression expression) {
        return switch (expression) {
            case JdbcParameter parameter -> new SqlOperand.Parameter(parameter.getIndex());
            case LongValue number -> new SqlOperand.Constant(number.getValue());
            case StringValue text -> new SqlOperand.Constant(text.getNotExcapedValue());
            case NullValue none -> new SqlOperand.Constant(null);
            case BooleanValue bool -> new SqlOperand.Constant(bool.getValue());
            default -> new SqlOperand.Computed();
        };
    }

    private static List<? extends Expression> row(ExpressionList<?> values) {
        return values.size() == 1 && values.get(0) instanceof ExpressionList<?> inner ? inner : values;
    }

    private TableDefinition requireTable(net.sf.jsqlparser.schema.Table tableRef) throws SQLException {
        String name = unquote(tableRef.getName());
        return schema.find(name).orElseThrow(() -> unsupported(sql, "the table " + name + " is not gated"));
    }

    private int requireColumn(TableDefinition table, Column column) throws SQLException {
        int index = table.indexOf(unquote(column.getColumnName()));
        if (index < 0) {
            throw unsupported(sql, "the table " + table.name() + " has no column " + column.getColumnName());
        }
        return index;
    }

    /** Counts a statement's parameters: the question marks outside quotes. */
    private static int countParameters(String text) {
        int count = 0;
        char quote = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (quote != 0) {
                quote = c == quote ? 0 : quote;
            } else if (c == '\'' || c == '"') {
                quote = c;
            } else if (c == '?') {
                count++;
            }
        }
        return count;
    }

    private static int indexOf(int[] columns, int column) {
        for (int i = 0; i < columns.length; i++) {
            if (columns[i] == column) {
                return i;
            }
        }
        return -1;
    }

    private static boolean notEmpty(List<?> list) {
        return list != null && !list.isEmpty();
    }

    private static String unquote(String name) {
        return name.replace("\"", "");
    }

    static SQLException unsupported(String sql, String reason) {
        return new SQLFeatureNotSupportedException(
                "The commit gate rejects this statement because " + reason + ": " + sql);
    }
}
