package org.chancery.features.city.twin.rdf;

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
final class SandboxedQueryExecutor extends OpExecutor {

    private static final SparqlFunctionRegistry FUNCTIONS = new SparqlFunctionRegistry();

    private final SparqlQueryBudget budget;

    private SandboxedQueryExecutor(ExecutionContext context, SparqlQueryBudget budget) {
        super(context);
        this.budget = budget;
    }

    static QueryExecBuilder builder(DatasetGraph data, Query query) {
        SparqlQueryBudget budget = new SparqlQueryBudget();
        RewriteFactory metered = context -> op ->
                Optimize.stdOptimizationFactory.create(context).rewrite(new MeteringExprTransform(budget).rewrite(op));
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
                .set(ARQConstants.sysOpExecutorFactory, (OpExecutorFactory)
                        context -> new SandboxedQueryExecutor(context, budget))
                .set(ARQConstants.sysOptimizerFactory, metered)
                .timeout(SparqlQueryBudget.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    protected QueryIterator execute(OpService service, QueryIterator input) {
        throw new SparqlQueryBudget.ExceededException("SERVICE is not supported: this endpoint does not query others.");
    }

    /** Counts each step of a path as a row, because a path is fully evaluated before it yields one. */
    @Override
    protected QueryIterator execute(OpPath path, QueryIterator input) {
        Graph counted = new GraphBase() {
            @Override
            protected ExtendedIterator<Triple> graphBaseFind(Triple pattern) {
                budget.checkTimeout();
                return execCxt.getActiveGraph().find(pattern).mapWith(step -> {
                    budget.chargeRow();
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
                    row.forEach((name, value) -> SparqlQueryBudget.checkStringLength(
                            value.isLiteral() ? value.getLiteralLexicalForm().length() : 0));
                    return row;
                },
                execCxt);
    }

    /** Counts each computed value as a row. */
    @Override
    protected QueryIterator execute(OpExtend extension, QueryIterator input) {
        QueryIterator rows = exec(extension.getSubOp(), input);
        for (Var variable : extension.getVarExprList().getVars()) {
            rows = countRows(new QueryIterAssign(
                    rows, variable, extension.getVarExprList().getExpr(variable), execCxt));
        }
        return rows;
    }

    @Override
    protected QueryIterator exec(Op operator, QueryIterator input) {
        return countRows(super.exec(operator, input));
    }

    private QueryIterator countRows(QueryIterator rows) {
        return new QueryIteratorWrapper(rows) {
            @Override
            protected Binding moveToNextBinding() {
                budget.chargeRow();
                return super.moveToNextBinding();
            }
        };
    }
}
