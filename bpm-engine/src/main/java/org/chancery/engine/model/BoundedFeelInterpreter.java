package org.chancery.engine.model;

import static camundajar.impl.scala.jdk.javaapi.CollectionConverters.asJava;
import static camundajar.impl.scala.jdk.javaapi.CollectionConverters.asScala;

import camundajar.impl.scala.Option;
import camundajar.impl.scala.Tuple2;
import camundajar.impl.scala.collection.Iterable;
import java.util.List;
import java.util.function.Function;
import org.camunda.feel.api.EvaluationFailureType;
import org.camunda.feel.context.VariableProvider;
import org.camunda.feel.impl.interpreter.EvalContext;
import org.camunda.feel.impl.interpreter.EvaluationFailureCollector;
import org.camunda.feel.impl.interpreter.FeelInterpreter;
import org.camunda.feel.syntaxtree.EveryItem;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.For;
import org.camunda.feel.syntaxtree.IterationContext;
import org.camunda.feel.syntaxtree.SomeItem;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValError;
import org.camunda.feel.syntaxtree.ValFatalError;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.valuemapper.ValueMapper;
import org.operaton.bpm.engine.ScriptEvaluationException;

/** The library's interpreter for one evaluation, which charges every step to a {@link FeelBudget}. */
final class BoundedFeelInterpreter extends FeelInterpreter {

    private static final ValueMapper VALUES = ValueMapper.defaultValueMapper();

    private final FeelBudget budget;

    BoundedFeelInterpreter(FeelBudget budget) {
        super(VALUES);
        this.budget = budget;
    }

    Val evaluate(Exp root, Function<String, Option<Object>> variables) {
        VariableProvider provider = new VariableProvider() {
            @Override
            public Option<Object> getVariable(String name) {
                return variables.apply(name).map(value -> budget.charge(VALUES.toVal(value)));
            }

            @Override
            public Iterable<String> keys() {
                return asScala(List.<String>of()); // no expression can list the variables
            }
        };
        // The library would keep a message for every null that a loop produces.
        EvaluationFailureCollector assertions = new EvaluationFailureCollector() {
            @Override
            public void addFailure(EvaluationFailureType type, String message) {
                if (type == EvaluationFailureType.ASSERT_FAILURE$.MODULE$
                        && failures().isEmpty()) {
                    super.addFailure(type, message);
                }
            }
        };
        Val result = eval(root, new EvalContext(VALUES, provider, new BoundedFeelFunctions(budget), assertions));
        if (assertions.failures().nonEmpty()) {
            throw new ScriptEvaluationException("FEEL assertion failed: " + assertions);
        }
        if (result instanceof ValError || result instanceof ValFatalError) {
            throw new ScriptEvaluationException("FEEL evaluation failed: " + result);
        }
        return result;
    }

    /** The library builds all iterations of a loop before it evaluates the first, so they are counted in advance. */
    @Override
    public Val eval(Exp expression, EvalContext context) {
        double iterations = switch (expression) {
            case For loop -> countCombinations(asJava(loop.iterators()), context);
            case SomeItem loop -> countCombinations(asJava(loop.iterators()), context);
            case EveryItem loop -> countCombinations(asJava(loop.iterators()), context);
            case IterationContext range
            when eval(range.start(), context) instanceof ValNumber first
                    && eval(range.end(), context) instanceof ValNumber last ->
                last.value()
                        .bigDecimal()
                        .subtract(first.value().bigDecimal())
                        .abs()
                        .doubleValue();
            default -> 0;
        };
        budget.require(iterations <= FeelBudget.MAX_ITEMS);
        return budget.charge(super.eval(expression, context));
    }

    private double countCombinations(List<Tuple2<String, Exp>> iterators, EvalContext context) {
        double combinations = 1;
        for (Tuple2<String, Exp> iterator : iterators) {
            combinations *= eval(iterator._2(), context) instanceof ValList list
                    ? Math.max(1, list.items().size())
                    : 1;
        }
        return combinations;
    }
}
