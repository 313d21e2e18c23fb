package org.chancery.engine.model;

import static camundajar.impl.scala.jdk.javaapi.CollectionConverters.asScala;

import camundajar.impl.scala.Option;
import camundajar.impl.scala.Some;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.camunda.feel.impl.JavaValueMapper;
import org.camunda.feel.impl.SpiServiceLoader;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.valuemapper.CustomValueMapper;
import org.camunda.feel.valuemapper.ValueMapper;
import org.chancery.engine.EngineException;
import org.chancery.engine.conformance.BoundedFeelParser;
import org.chancery.engine.gate.CommandBudget;
import org.operaton.bpm.dmn.feel.impl.FeelEngine;
import org.operaton.bpm.engine.ProcessEngineException;
import org.operaton.bpm.engine.ScriptEvaluationException;
import org.operaton.bpm.engine.variable.context.VariableContext;

/**
 * Evaluates all FEEL in decisions, conditions and mappings, within a budget. An exceeded budget fails the command; in
 * an asynchronous step that raises an incident. Thread-safe.
 */
public final class BoundedFeelEngine implements FeelEngine {

    private static final String INPUT = "cellInput";
    private static final int MAX_CACHED = 2_000;

    /** For all expressions of a command, since a table or a loop in the model can evaluate any number of them. */
    private static final CommandBudget COMMAND_UNITS = new CommandBudget(50_000_000);

    /** Operaton converts the results of decisions and of scripts differently. */
    private final ValueMapper decisionResults = new ValueMapper.CompositeValueMapper(
            asScala(List.<CustomValueMapper>of(new JavaValueMapper())).toList());

    private final ValueMapper scriptResults = SpiServiceLoader.loadValueMapper();
    private final Map<Source, Exp> parsed = new ConcurrentHashMap<>();

    private record Source(BoundedFeelParser parser, String text) {}

    @Override
    @SuppressWarnings("unchecked") // the caller chooses the type
    public <T> T evaluateSimpleExpression(String text, VariableContext variables) {
        return (T) decisionResults.unpackVal(
                evaluate(new Source(BoundedFeelParser.EXPRESSION, text), name -> find(variables, name)));
    }

    @Override
    public boolean evaluateSimpleUnaryTests(String text, String inputName, VariableContext variables) {
        Option<Object> input = find(variables, inputName).orElse(() -> new Some<>(null));
        Val result = evaluate(
                new Source(BoundedFeelParser.UNARY_TESTS, text),
                name -> name.equals(INPUT) ? input : find(variables, name));
        return Boolean.TRUE.equals(decisionResults.unpackVal(result));
    }

    Object evaluateScript(String text, Map<String, Object> variables) {
        return scriptResults.unpackVal(evaluate(
                new Source(BoundedFeelParser.EXPRESSION, text),
                name -> variables.containsKey(name) ? new Some<>(variables.get(name)) : Option.empty()));
    }

    private static Option<Object> find(VariableContext variables, String name) {
        return variables.containsVariable(name)
                ? new Some<>(variables.resolve(name).getValue())
                : Option.empty();
    }

    private Val evaluate(Source source, Function<String, Option<Object>> variables) {
        if (parsed.size() > MAX_CACHED) {
            parsed.clear();
        }
        try {
            Exp root = parsed.computeIfAbsent(source, BoundedFeelEngine::parse);
            FeelBudget budget = new FeelBudget();
            Val result = new BoundedFeelInterpreter(budget).evaluate(root, variables);
            COMMAND_UNITS.spend(budget.spent());
            return result;
        } catch (BoundedFeelParser.TooComplexException | StackOverflowError e) {
            throw FeelBudget.exceeded();
        } catch (EngineException | ProcessEngineException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new ScriptEvaluationException("FEEL evaluation failed: " + source.text(), e);
        }
    }

    private static Exp parse(Source source) {
        BoundedFeelParser.SyntaxTree tree = source.parser()
                .parse(source.text())
                .orElseThrow(() -> new ScriptEvaluationException("Invalid FEEL: " + source.text()));
        FeelValidator.findForbidden(tree).ifPresent(part -> {
            throw FeelBudget.forbidden(part);
        });
        return tree.root();
    }
}
