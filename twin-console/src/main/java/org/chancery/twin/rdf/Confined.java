package org.chancery.twin.rdf;

import java.util.concurrent.TimeUnit;
import org.apache.jena.graph.Graph;
import org.apache.jena.graph.Triple;
import org.apache.jena.graph.impl.GraphBase;
import org.apache.jena.query.ARQ;
import org.apache.jena.query.Query;
import org.apache.jena.sparql.ARQConstants;
import org.apache.jena.sparql.algebra.Op;
import org.apache.jena.sparql.algebra.op.OpExtend;
import org.apache.jena.sparql.algebra.op.OpGroup;
import org.apache.jena.sparql.algebra.op.OpPath;
import org.apache.jena.sparql.algebra.op.OpService;
import org.apache.jena.sparql.algebra.optimize.Optimize;
import org.apache.jena.sparql.algebra.optimize.RewriteFactory;
import org.apache.jena.sparql.core.DatasetGraph;
import org.apache.jena.sparql.core.Var;
import org.apache.jena.sparql.engine.ExecutionContext;
import org.apache.jena.sparql.engine.QueryIterator;
import org.apache.jena.sparql.engine.binding.Binding;
import org.apache.jena.sparql.engine.iterator.QueryIterAssign;
import org.apache.jena.sparql.engine.iterator.QueryIterConvert;
import org.apache.jena.sparql.engine.iterator.QueryIterPath;
import org.apache.jena.sparql.engine.iterator.QueryIteratorWrapper;
import org.apache.jena.sparql.engine.main.OpExecutor;
import org.apache.jena.sparql.engine.main.OpExecutorFactory;
import org.apache.jena.sparql.exec.QueryExec;
import org.apache.jena.sparql.exec.QueryExecBuilder;
import org.apache.jena.sparql.pfunction.PropertyFunctionRegistry;
import org.apache.jena.util.iterator.ExtendedIterator;

/** Executes a query in a sandbox: no remote services, no class loading, and limited time and memory. */
final class Confined extends OpExecutor {

    private static final Functions FUNCTIONS = new Functions();

    private final Budget budget;

    private Confined(ExecutionContext context, Budget budget) {
        super(context);
        this.budget = budget;
    }

    static QueryExecBuilder on(DatasetGraph data, Query query) {
        Budget budget = new Budget();
        RewriteFactory metered =
                context -> op -> Optimize.stdOptimizationFactory.create(context).rewrite(new Metering(budget).of(op));
        return QueryExec.dataset(data)
                .query(query)
                .set(ARQ.httpServiceAllowed, false)
                .set(ARQ.enablePropertyFunctions, false)
                .set(ARQ.propertyFunctions, false)
                .set(ARQConstants.registryPropertyFunctions, new PropertyFunctionRegistry() {
                    @Override
                    public boolean manages(String iri) {
                        return false; // property paths consult this registry regardless of the settings
                    }
                })
                .set(ARQConstants.registryFunctions, FUNCTIONS)
                .set(ARQConstants.sysOpExecutorFactory, (OpExecutorFactory) context -> new Confined(context, budget))
                .set(ARQConstants.sysOptimizerFactory, metered)
                .timeout(Budget.LONGEST_RUN.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    protected QueryIterator execute(OpService service, QueryIterator input) {
        throw new Budget.Exceeded("SERVICE is not supported: this endpoint does not query others.");
    }

    /** Counts each step of a path as a row, because a path is fully evaluated before it yields one. */
    @Override
    protected QueryIterator execute(OpPath path, QueryIterator input) {
        Graph counted = new GraphBase() {
            @Override
            protected ExtendedIterator<Triple> graphBaseFind(Triple wanted) {
                budget.goOn();
                return execCxt.getActiveGraph().find(wanted).mapWith(step -> {
                    budget.row();
                    return step;
                });
            }
        };
        return new QueryIterPath(path.getTriplePath(), input, ExecutionContext.copyChangeActiveGraph(execCxt, counted));
    }

    /** Applies the string length limit to {@code GROUP_CONCAT} results. */
    @Override
    protected QueryIterator execute(OpGroup group, QueryIterator input) {
        return new QueryIterConvert(
                super.execute(group, input),
                row -> {
                    row.forEach((name, value) -> Budget.text(
                            value.isLiteral() ? value.getLiteralLexicalForm().length() : 0));
                    return row;
                },
                execCxt);
    }

    /** Counts each computed value as a row. */
    @Override
    protected QueryIterator execute(OpExtend extension, QueryIterator input) {
        QueryIterator rows = exec(extension.getSubOp(), input);
        for (Var made : extension.getVarExprList().getVars()) {
            rows = counted(
                    new QueryIterAssign(rows, made, extension.getVarExprList().getExpr(made), execCxt));
        }
        return rows;
    }

    @Override
    protected QueryIterator exec(Op operator, QueryIterator input) {
        return counted(super.exec(operator, input));
    }

    private QueryIterator counted(QueryIterator rows) {
        return new QueryIteratorWrapper(rows) {
            @Override
            protected Binding moveToNextBinding() {
                budget.row();
                return super.moveToNextBinding();
            }
        };
    }
}
