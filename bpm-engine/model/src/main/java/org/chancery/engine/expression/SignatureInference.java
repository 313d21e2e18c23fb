package org.chancery.engine.expression;

import static org.chancery.engine.expression.ExpressionSignature.combine;
import static org.chancery.engine.expression.ExpressionSignature.constant;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.expression.ExpressionSignature.Input;
import org.chancery.engine.spi.expression.StaticType;
import org.kie.dmn.feel.lang.ast.ASTNode;
import org.kie.dmn.feel.lang.ast.BooleanNode;
import org.kie.dmn.feel.lang.ast.ContextNode;
import org.kie.dmn.feel.lang.ast.FunctionInvocationNode;
import org.kie.dmn.feel.lang.ast.IfExpressionNode;
import org.kie.dmn.feel.lang.ast.InfixOpNode;
import org.kie.dmn.feel.lang.ast.ListNode;
import org.kie.dmn.feel.lang.ast.NameRefNode;
import org.kie.dmn.feel.lang.ast.NullNode;
import org.kie.dmn.feel.lang.ast.NumberNode;
import org.kie.dmn.feel.lang.ast.StringNode;
import org.operaton.bpm.impl.juel.AstBinary;
import org.operaton.bpm.impl.juel.AstBoolean;
import org.operaton.bpm.impl.juel.AstChoice;
import org.operaton.bpm.impl.juel.AstComposite;
import org.operaton.bpm.impl.juel.AstIdentifier;
import org.operaton.bpm.impl.juel.AstNode;
import org.operaton.bpm.impl.juel.AstNull;
import org.operaton.bpm.impl.juel.AstNumber;
import org.operaton.bpm.impl.juel.AstUnary;
import org.operaton.bpm.impl.juel.Node;
import org.w3c.dom.Element;

/**
 * Infers types from the operators and literals of an expression. Arguments and results of functions may have any type.
 * An invalid expression reads nothing; other rules report it.
 */
public final class SignatureInference {

    /** The null literal. Compared by identity. */
    private static final ExpressionSignature NULL = constant(StaticType.ANY);

    /** Unlike FEEL, JUEL fails on a variable that is not set. */
    private static final Input JUEL_NULL_TEST = new Input(StaticType.ANY, ExpressionSignature.Absence.TESTED);

    private SignatureInference() {}

    public static ExpressionSignature ofJuel(String text) {
        try {
            return infer(JuelTemplate.parse(text.strip()).root);
        } catch (IllegalArgumentException invalid) {
            return constant(StaticType.ANY);
        }
    }

    public static ExpressionSignature ofFeel(String text) {
        try {
            FeelExpression expression = FeelExpression.parse(text);
            ExpressionSignature inferred = infer(expression.syntax());
            Set<String> required = expression.requiredNames();
            Map<String, Input> inputs = new TreeMap<>();
            expression
                    .variableNames()
                    .forEach(name -> inputs.put(
                            name,
                            required.contains(name)
                                    ? inferred.inputs().getOrDefault(name, Input.ANY)
                                    : new Input(StaticType.ANY, ExpressionSignature.Absence.EXPECTED)));
            return new ExpressionSignature(inputs, inferred.result(), inferred.copies() && inputs.size() == 1);
        } catch (EngineException.NotPermitted invalid) {
            return constant(StaticType.ANY);
        }
    }

    /** Returns the decisions of a DMN file by id. The result is a context only if there are several outputs. */
    public static Map<String, ExpressionSignature> ofDecisions(Element definitions) {
        Map<String, ExpressionSignature> signatures = new HashMap<>();
        try {
            DmnModel.parse(definitions).decisions().forEach((id, decision) -> {
                Map<String, Input> inputs = new TreeMap<>();
                // a column converts any single value to a string
                decision.inputs()
                        .forEach((name, type) ->
                                inputs.put(name, type.equals("string") ? Input.ANY : Input.of(StaticType.named(type))));
                StaticType result = decision.outputs().size() > 1
                        ? StaticType.CONTEXT
                        : StaticType.named(String.join(",", decision.outputs().values()));
                signatures.put(
                        id,
                        new ExpressionSignature(
                                inputs, result == StaticType.STRING ? StaticType.CLASS : result, false));
            });
            return signatures;
        } catch (EngineException invalid) {
            return Map.of();
        }
    }

    /** Returns {@link StaticType#ANY} for a string that JUEL can convert to a number or boolean. */
    public static StaticType typeOfText(String text) {
        return text.matches("true|false|[-\\d.]*") ? StaticType.ANY : StaticType.CLASS;
    }

    private static ExpressionSignature infer(Node node) {
        List<ExpressionSignature> operands = IntStream.range(0, node.getCardinality())
                .mapToObj(index -> infer(node.getChild(index)))
                .toList();
        return switch (node) {
            case AstIdentifier variable -> ExpressionSignature.variable(variable.getName());
            case AstNull literal -> NULL;
            case AstNumber literal -> constant(StaticType.NUMBER);
            case AstBoolean literal -> constant(StaticType.BOOLEAN);
            case AstComposite text -> combine(StaticType.STRING, operands.stream());
            case AstChoice choice -> choose(operands);
            case AstUnary unary -> apply(unary.getOperator().toString(), operands, JUEL_NULL_TEST);
            case AstBinary binary -> apply(binary.getOperator().toString(), operands, JUEL_NULL_TEST);
            default ->
                operands.isEmpty()
                        ? constant(typeOfText(((AstNode) node).eval(null, null).toString()))
                        : operands.getFirst();
        };
    }

    private static ExpressionSignature infer(ASTNode node) {
        List<ExpressionSignature> operands = Stream.of(node.getChildrenNode())
                .filter(Objects::nonNull)
                .map(SignatureInference::infer)
                .toList();
        return switch (node) {
            case NameRefNode variable -> ExpressionSignature.variable(variable.getText());
            case NullNode literal -> NULL;
            case NumberNode literal -> constant(StaticType.NUMBER);
            case BooleanNode literal -> constant(StaticType.BOOLEAN);
            case StringNode literal -> constant(StaticType.CLASS);
            case ListNode list -> combine(StaticType.LIST, operands.stream());
            case ContextNode context -> combine(StaticType.CONTEXT, operands.stream());
            case IfExpressionNode choice -> choose(operands);
            case InfixOpNode infix -> applyFeel(infix.getOperator().getSymbol(), operands);
            case FunctionInvocationNode call
            when call.getName().getText().matches("is defined|get or else") ->
                combine(StaticType.ANY, operands.stream()).requiring(Input.OPTIONAL);
            default -> combine(StaticType.ANY, operands.stream());
        };
    }

    /** FEEL also adds strings and dates, and multiplies durations. */
    private static ExpressionSignature applyFeel(String operator, List<ExpressionSignature> operands) {
        StaticType known = knownType(operands).widen();
        return switch (operator) {
            case "+", "-" -> require(known, Input.required(known), operands);
            case "*", "/" -> require(StaticType.QUANTITY, Input.required(StaticType.QUANTITY), operands);
            default -> apply(operator, operands, Input.OPTIONAL);
        };
    }

    private static ExpressionSignature apply(String operator, List<ExpressionSignature> operands, Input nullTest) {
        return switch (operator) {
            case "!", "&&", "||", "and", "or" -> require(StaticType.BOOLEAN, Input.of(StaticType.BOOLEAN), operands);
            case "empty" -> require(StaticType.BOOLEAN, nullTest, operands);
            case "=", "==", "!=" ->
                require(
                        StaticType.BOOLEAN,
                        operands.stream().anyMatch(operand -> operand == NULL)
                                ? nullTest
                                : Input.of(knownType(operands)),
                        operands);
            case "<", "<=", ">", ">=" -> require(StaticType.BOOLEAN, Input.required(knownType(operands)), operands);
            default -> require(StaticType.NUMBER, Input.required(StaticType.NUMBER), operands);
        };
    }

    private static ExpressionSignature choose(List<ExpressionSignature> operands) {
        StaticType type = operands.get(1).result() == operands.get(2).result()
                ? operands.get(1).result()
                : StaticType.ANY;
        return combine(
                type,
                Stream.of(operands.get(0).usedAs(Input.of(StaticType.BOOLEAN)), operands.get(1), operands.get(2)));
    }

    private static ExpressionSignature require(StaticType result, Input each, List<ExpressionSignature> operands) {
        return combine(result, operands.stream().map(operand -> operand.usedAs(each)));
    }

    private static StaticType knownType(List<ExpressionSignature> operands) {
        return operands.stream()
                .map(ExpressionSignature::result)
                .filter(type -> type != StaticType.ANY && type != StaticType.QUANTITY)
                .findFirst()
                .orElse(StaticType.ANY);
    }
}
