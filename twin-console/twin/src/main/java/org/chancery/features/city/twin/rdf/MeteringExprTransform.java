package org.chancery.features.city.twin.rdf;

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
final class MeteringExprTransform extends ExprTransformCopy {

    /** Strings up to this length are covered by the row limit. */
    private static final int FREE_STRING_LENGTH = 100;

    private static final int MAX_DIGITS = 1000;

    private final SparqlQueryBudget budget;

    MeteringExprTransform(SparqlQueryBudget budget) {
        this.budget = budget;
    }

    Op rewrite(Op query) {
        TransformCopy groups = new TransformCopy() {
            @Override
            public Op transform(OpGroup group, Op subOp) {
                List<ExprAggregator> all =
                        group.getAggregators().stream().map(it -> meter(it)).toList();
                return OpGroup.create(subOp, group.getGroupVars(), all);
            }
        };
        return Transformer.transform(groups, this, query);
    }

    private ExprAggregator meter(ExprAggregator aggregate) {
        return switch (aggregate.getAggregator()) {
            case AggGroupConcat all -> meterGroupConcat(aggregate, all.getSeparator());
            case AggGroupConcatDistinct all -> meterGroupConcat(aggregate, all.getSeparator());
            default -> aggregate;
        };
    }

    private ExprAggregator meterGroupConcat(ExprAggregator aggregate, String separator) {
        Expr part = new MeteredExpr(
                aggregate.getAggregator().getExprList().get(0), separator == null ? 1 : separator.length());
        return new ExprAggregator(aggregate.getVar(), aggregate.getAggregator().copy(new ExprList(part)));
    }

    @Override
    public Expr transform(ExprFunction1 function, Expr one) {
        return meter(super.transform(function, one));
    }

    @Override
    public Expr transform(ExprFunction2 function, Expr one, Expr two) {
        return meter(super.transform(function, one, two));
    }

    @Override
    public Expr transform(ExprFunction3 function, Expr one, Expr two, Expr three) {
        return meter(super.transform(function, one, two, three));
    }

    @Override
    public Expr transform(ExprFunctionN function, ExprList arguments) {
        return meter(
                switch (function) {
                    case E_Regex slow -> new SparqlRegexFunction(false, arguments, budget);
                    case E_StrReplace slow -> new SparqlRegexFunction(true, arguments, budget);
                    case E_StrConcat all ->
                        all.copy(ExprList.create(
                                arguments.getList().stream().map(this::meter).toList()));
                    default -> super.transform(function, arguments);
                });
    }

    /** Wraps a step, except for conditions: the optimiser must see them unchanged, and they create no data. */
    private Expr meter(Expr step) {
        boolean exempt = step instanceof E_LogicalAnd
                || step instanceof E_LogicalOr
                || step instanceof E_Equals
                || step instanceof E_SameTerm
                || step instanceof E_OneOf
                || step instanceof MeteredExpr;
        return exempt ? step : new MeteredExpr(step, -FREE_STRING_LENGTH);
    }

    /** Charges its argument to the budget and returns it. */
    private final class MeteredExpr extends ExprFunction1 {

        private final int surcharge;

        MeteredExpr(Expr step, int surcharge) {
            super(step, "metered");
            this.surcharge = surcharge;
        }

        @Override
        public NodeValue eval(NodeValue value) {
            if (value.isDecimal() && digits(value.getDecimal()) > MAX_DIGITS) {
                throw new SparqlQueryBudget.ExceededException(
                        "The query produces a number of more than " + MAX_DIGITS + " digits.");
            }
            int length =
                    value.isNumber() || value.isBoolean() ? 1 : value.asString().length();
            SparqlQueryBudget.checkStringLength(length);
            budget.chargeCharacters(Math.max(0, length + surcharge));
            return value;
        }

        private static long digits(BigDecimal number) {
            return number.precision() + Math.abs((long) number.scale());
        }

        @Override
        public Expr copy(Expr step) {
            return new MeteredExpr(step, surcharge);
        }
    }
}
