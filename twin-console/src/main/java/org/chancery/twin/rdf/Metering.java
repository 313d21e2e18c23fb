package org.chancery.twin.rdf;

import java.math.BigDecimal;
import java.util.List;
import org.apache.jena.sparql.algebra.Op;
import org.apache.jena.sparql.algebra.TransformCopy;
import org.apache.jena.sparql.algebra.Transformer;
import org.apache.jena.sparql.algebra.op.OpGroup;
import org.apache.jena.sparql.expr.E_Equals;
import org.apache.jena.sparql.expr.E_LogicalAnd;
import org.apache.jena.sparql.expr.E_LogicalOr;
import org.apache.jena.sparql.expr.E_OneOf;
import org.apache.jena.sparql.expr.E_Regex;
import org.apache.jena.sparql.expr.E_SameTerm;
import org.apache.jena.sparql.expr.E_StrConcat;
import org.apache.jena.sparql.expr.E_StrReplace;
import org.apache.jena.sparql.expr.Expr;
import org.apache.jena.sparql.expr.ExprAggregator;
import org.apache.jena.sparql.expr.ExprFunction1;
import org.apache.jena.sparql.expr.ExprFunction2;
import org.apache.jena.sparql.expr.ExprFunction3;
import org.apache.jena.sparql.expr.ExprFunctionN;
import org.apache.jena.sparql.expr.ExprList;
import org.apache.jena.sparql.expr.ExprTransformCopy;
import org.apache.jena.sparql.expr.NodeValue;
import org.apache.jena.sparql.expr.aggregate.AggGroupConcat;
import org.apache.jena.sparql.expr.aggregate.AggGroupConcatDistinct;

/**
 * Rewrites expressions so that each step is charged to the budget. A single expression could otherwise exhaust memory
 * or never finish.
 */
final class Metering extends ExprTransformCopy {

    /** Strings up to this length are covered by the row limit. */
    private static final int SHORT = 100;

    private static final int MOST_DIGITS = 1000;

    private final Budget budget;

    Metering(Budget budget) {
        this.budget = budget;
    }

    Op of(Op query) {
        TransformCopy groups = new TransformCopy() {
            @Override
            public Op transform(OpGroup group, Op below) {
                List<ExprAggregator> all =
                        group.getAggregators().stream().map(it -> metered(it)).toList();
                return OpGroup.create(below, group.getGroupVars(), all);
            }
        };
        return Transformer.transform(groups, this, query);
    }

    private ExprAggregator metered(ExprAggregator aggregate) {
        return switch (aggregate.getAggregator()) {
            case AggGroupConcat all -> joined(aggregate, all.getSeparator());
            case AggGroupConcatDistinct all -> joined(aggregate, all.getSeparator());
            default -> aggregate;
        };
    }

    private ExprAggregator joined(ExprAggregator aggregate, String separator) {
        Expr part =
                new Meter(aggregate.getAggregator().getExprList().get(0), separator == null ? 1 : separator.length());
        return new ExprAggregator(aggregate.getVar(), aggregate.getAggregator().copy(new ExprList(part)));
    }

    @Override
    public Expr transform(ExprFunction1 function, Expr one) {
        return metered(super.transform(function, one));
    }

    @Override
    public Expr transform(ExprFunction2 function, Expr one, Expr two) {
        return metered(super.transform(function, one, two));
    }

    @Override
    public Expr transform(ExprFunction3 function, Expr one, Expr two, Expr three) {
        return metered(super.transform(function, one, two, three));
    }

    @Override
    public Expr transform(ExprFunctionN function, ExprList arguments) {
        return metered(
                switch (function) {
                    case E_Regex slow -> new Matching(false, arguments, budget);
                    case E_StrReplace slow -> new Matching(true, arguments, budget);
                    case E_StrConcat all ->
                        all.copy(ExprList.create(
                                arguments.getList().stream().map(this::metered).toList()));
                    default -> super.transform(function, arguments);
                });
    }

    /** Wraps a step, except for conditions: the optimiser must see them unchanged, and they create no data. */
    private Expr metered(Expr step) {
        boolean left = step instanceof E_LogicalAnd
                || step instanceof E_LogicalOr
                || step instanceof E_Equals
                || step instanceof E_SameTerm
                || step instanceof E_OneOf
                || step instanceof Meter;
        return left ? step : new Meter(step, -SHORT);
    }

    /** Charges its argument to the budget and returns it. */
    private final class Meter extends ExprFunction1 {

        private final int surcharge;

        Meter(Expr step, int surcharge) {
            super(step, "metered");
            this.surcharge = surcharge;
        }

        @Override
        public NodeValue eval(NodeValue value) {
            if (value.isDecimal() && digits(value.getDecimal()) > MOST_DIGITS) {
                throw new Budget.Exceeded("The query produces a number of more than " + MOST_DIGITS + " digits.");
            }
            int length =
                    value.isNumber() || value.isBoolean() ? 1 : value.asString().length();
            Budget.text(length);
            budget.characters(Math.max(0, length + surcharge));
            return value;
        }

        private static long digits(BigDecimal number) {
            return number.precision() + Math.abs((long) number.scale());
        }

        @Override
        public Expr copy(Expr step) {
            return new Meter(step, surcharge);
        }
    }
}
