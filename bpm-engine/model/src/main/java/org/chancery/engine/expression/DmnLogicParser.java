package org.chancery.engine.expression;

import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kie.dmn.feel.lang.Type;
import org.kie.dmn.feel.lang.ast.BaseNode;
import org.kie.dmn.feel.lang.ast.CTypeNode;
import org.kie.dmn.feel.lang.ast.ContextEntryNode;
import org.kie.dmn.feel.lang.ast.ContextNode;
import org.kie.dmn.feel.lang.ast.FilterExpressionNode;
import org.kie.dmn.feel.lang.ast.ForExpressionNode;
import org.kie.dmn.feel.lang.ast.FormalParameterNode;
import org.kie.dmn.feel.lang.ast.FunctionDefNode;
import org.kie.dmn.feel.lang.ast.FunctionInvocationNode;
import org.kie.dmn.feel.lang.ast.IfExpressionNode;
import org.kie.dmn.feel.lang.ast.IterationContextNode;
import org.kie.dmn.feel.lang.ast.ListNode;
import org.kie.dmn.feel.lang.ast.NameDefNode;
import org.kie.dmn.feel.lang.ast.NamedParameterNode;
import org.kie.dmn.feel.lang.ast.PathExpressionNode;
import org.kie.dmn.feel.lang.ast.QuantifiedExpressionNode;
import org.kie.dmn.feel.lang.ast.UnaryTestListNode;
import org.kie.dmn.feel.lang.types.BuiltInType;
import org.w3c.dom.Element;

/** Translates the types, tables and boxed expressions of one file to FEEL syntax trees (DMN 1.5 §10.2.1). */
final class DmnLogicParser {

    private static final String RESULT = "(result)";
    private static final int MAX_RESOLVED_TYPES = 100;
    private static final Set<String> DECLARATIONS = Set.of(
            "variable",
            "formalParameter",
            "itemDefinition",
            "itemComponent",
            "output",
            "column",
            "businessKnowledgeModel",
            "decisionService");

    final FeelParser feel;
    private final Map<String, DmnType> types = new HashMap<>();

    DmnLogicParser(Element definitions) {
        Set<String> names = new HashSet<>();
        collectNames(definitions, names);
        feel = new FeelParser(names, name -> types.containsKey(name) ? toFeel(name, new AtomicInteger()) : null);
        DmnDom.children(definitions, "itemDefinition")
                .forEach(item -> types.put(item.getAttribute("name"), parseType(item)));
    }

    /** Camunda's input data has only a label, which counts as a name unless it could be read as an expression. */
    private static void collectNames(Element element, Set<String> names) {
        String name = BoundedFeelGrammar.normalize(element.getAttribute("name"));
        boolean hidesPath = name.contains(".") && !element.getLocalName().equals("variable");
        if (DECLARATIONS.contains(element.getLocalName()) && !hidesPath
                || element.getLocalName().equals("inputData") && name.matches("(?!.* (and|or|in) )[\\p{L}\\d ]+")) {
            names.add(name);
        }
        names.add(element.getAttribute("iteratorVariable"));
        DmnDom.children(element).forEach(child -> collectNames(child, names));
    }

    private Type toFeel(String name, AtomicInteger resolved) {
        EvaluationBudget.require(
                resolved.addAndGet(1 + types.get(name).components().size()) <= MAX_RESOLVED_TYPES);
        return types.get(name).toFeel(next -> toFeel(next, resolved));
    }

    private DmnType parseType(Element item) {
        Map<String, DmnType> components = new HashMap<>();
        DmnDom.children(item, "itemComponent")
                .forEach(part -> components.put(part.getAttribute("name"), parseType(part)));
        return new DmnType(
                DmnDom.child(item, "typeRef")
                        .map(base -> base.getTextContent().strip())
                        .orElse(""),
                item.getAttribute("isCollection").equals("true"),
                components,
                DmnDom.child(item, "allowedValues").flatMap(this::parseTests),
                types);
    }

    DmnType typeOf(Element typed) {
        String name = DmnDom.child(typed, "variable").orElse(typed).getAttribute("typeRef");
        return new DmnType(name.replaceFirst("^feel:", ""), false, Map.of(), Optional.empty(), types);
    }

    /** Returns the name under which FEEL reads an element's value. */
    static String nameOf(Element element) {
        return BoundedFeelGrammar.normalize(
                DmnDom.displayName(DmnDom.child(element, "variable").orElse(element)));
    }

    static void require(boolean valid, Element element) {
        if (!valid) {
            throw FeelExpression.failure(
                    "model.dmn", (element.getLocalName() + " " + DmnDom.displayName(element)).strip());
        }
    }

    private static Element child(Element parent, String name) {
        require(DmnDom.child(parent, name).isPresent(), parent);
        return DmnDom.child(parent, name).get();
    }

    /** Parses the expression inside an element. */
    BaseNode parseContent(Element parent) {
        List<Element> content = DmnDom.expressions(parent);
        require(content.size() == 1, parent);
        return withType(parent, parse(content.getFirst()));
    }

    BaseNode withType(Element typed, BaseNode node) {
        DmnType type = typeOf(typed);
        return type.base().isEmpty() || MeteredNode.unwrap(node) instanceof FunctionDefNode
                ? node
                : convert(node, type::convert);
    }

    private static BaseNode convert(BaseNode node, BiFunction<Object, FeelScope, Object> conversion) {
        return new BoxedNode(
                node.getText(), Set.of(), List.of(node), scope -> conversion.apply(node.evaluate(scope), scope));
    }

    BaseNode parse(Element box) {
        String source = nameOf((Element) box.getParentNode());
        Function<String, BaseNode> part = name -> parseContent(child(box, name));
        Supplier<List<IterationContextNode>> loop = () -> List.of(
                new IterationContextNode(define(box.getAttribute("iteratorVariable")), part.apply("in"), null, source));
        BaseNode node = switch (box.getLocalName()) {
            case "literalExpression" -> MeteredNode.unwrap(feel.parseExpression(DmnDom.text(box)).executable);
            case "decisionTable" -> parseTable(box).toNode();
            case "context" -> parseContext(DmnDom.children(box, "contextEntry"), source);
            case "list" ->
                new ListNode(DmnDom.expressions(box).stream().map(this::parse).toList(), source);
            case "relation" -> {
                List<Element> columns = DmnDom.children(box, "column");
                yield new ListNode(
                        DmnDom.children(box, "row").stream()
                                .map(row -> parseRow(row, columns))
                                .toList(),
                        source);
            }
            case "invocation" -> {
                require(DmnDom.expressions(box).size() == 1, box);
                List<BaseNode> arguments = DmnDom.children(box, "binding").stream()
                        .filter(binding -> !DmnDom.expressions(binding).isEmpty())
                        .<BaseNode>map(binding -> new NamedParameterNode(
                                define(nameOf(child(binding, "parameter"))), parseContent(binding), source))
                        .toList();
                yield new FunctionInvocationNode(
                        parse(DmnDom.expressions(box).getFirst()), new ListNode(arguments), null, source);
            }
            case "conditional" ->
                new IfExpressionNode(part.apply("if"), part.apply("then"), part.apply("else"), source);
            case "filter" -> new FilterExpressionNode(part.apply("in"), part.apply("match"), source);
            case "for" -> new ForExpressionNode(loop.get(), part.apply("return"), source);
            case "some", "every" ->
                new QuantifiedExpressionNode(
                        QuantifiedExpressionNode.Quantifier.resolve(box.getLocalName()),
                        loop.get(),
                        part.apply("satisfies"),
                        source);
            default -> {
                if (!box.getAttribute("kind").matches("|FEEL")) {
                    throw FeelExpression.failure(FeelExpression.FORBIDDEN, box.getAttribute("kind"));
                }
                yield function(source, DmnDom.children(box, "formalParameter"), parseContent(box));
            }
        };
        return withType(box, new MeteredNode(node));
    }

    /** Creates a function that converts its arguments to the types of the parameters. */
    BaseNode function(String name, List<Element> parameters, BaseNode body) {
        Map<String, DmnType> declared = new LinkedHashMap<>();
        parameters.forEach(parameter -> declared.put(nameOf(parameter), typeOf(parameter)));
        BaseNode converting = new BoxedNode(name, Set.of(), List.of(body), scope -> {
            declared.forEach(
                    (parameter, type) -> scope.setValue(parameter, type.convert(scope.read(parameter), scope)));
            return body.evaluate(scope);
        });
        return new FunctionDefNode(
                declared.keySet().stream()
                        .map(parameter -> new FormalParameterNode(
                                define(parameter), new CTypeNode(BuiltInType.UNKNOWN), parameter))
                        .toList(),
                false,
                converting,
                name);
    }

    private static NameDefNode define(String name) {
        return new NameDefNode(List.of(), name, name);
    }

    private BaseNode parseContext(List<Element> entries, String source) {
        List<String> names = entries.stream()
                .map(entry -> DmnDom.child(entry, "variable")
                        .map(DmnLogicParser::nameOf)
                        .orElse(RESULT))
                .toList();
        BaseNode context = new ContextNode(
                IntStream.range(0, names.size())
                        .mapToObj(i -> new ContextEntryNode(define(names.get(i)), parseContent(entries.get(i)), source))
                        .toList(),
                source);
        return names.contains(RESULT)
                ? new PathExpressionNode(new MeteredNode(context), define(RESULT), source)
                : context;
    }

    private BaseNode parseRow(Element row, List<Element> columns) {
        List<Element> cells = DmnDom.expressions(row);
        require(cells.size() == columns.size(), row);
        return new MeteredNode(new ContextNode(
                IntStream.range(0, cells.size())
                        .mapToObj(i -> new ContextEntryNode(define(nameOf(columns.get(i))), parse(cells.get(i)), ""))
                        .toList(),
                nameOf(row)));
    }

    DmnTable parseTable(Element table) {
        String name = nameOf((Element) table.getParentNode());
        String policy = table.hasAttribute("hitPolicy") ? table.getAttribute("hitPolicy") : "UNIQUE";
        String aggregation = table.getAttribute("aggregation");
        List<Element> inputs = DmnDom.children(table, "input");
        List<Element> results = DmnDom.children(table, "output");
        List<DmnTable.Output> outputs = results.stream()
                .map(output -> parseOutput(output, name, policy))
                .toList();
        require(
                (policy + aggregation)
                                .matches("UNIQUE|FIRST|ANY|PRIORITY|(RULE|OUTPUT) ORDER|COLLECT(SUM|MIN|MAX|COUNT)?")
                        && (outputs.size() == 1 || outputs.size() > 1 && aggregation.isEmpty())
                        && outputs.stream()
                                        .map(DmnTable.Output::name)
                                        .distinct()
                                        .count()
                                == outputs.size(),
                table);
        DmnDom.children(table)
                .forEach(part -> require(
                        part.getLocalName().matches("input|output|rule|annotation|description|extensionElements"),
                        part));
        List<DmnTable.Rule> rules = new ArrayList<>();
        for (Element rule : DmnDom.children(table, "rule")) {
            List<Element> tests = DmnDom.children(rule, "inputEntry");
            List<Element> values = DmnDom.children(rule, "outputEntry");
            require(tests.size() == inputs.size() && values.size() == outputs.size(), rule);
            DmnTable.Rule parsed = new DmnTable.Rule(idOf(rule, rules.size()), new TreeMap<>(), new LinkedHashMap<>());
            IntStream.range(0, tests.size())
                    .forEach(i -> parseTests(tests.get(i))
                            .ifPresent(test -> parsed.conditions().put(i, test)));
            IntStream.range(0, values.size())
                    .forEach(i -> parseResult(values.get(i), results.get(i))
                            .ifPresent(
                                    value -> parsed.results().put(outputs.get(i).name(), value)));
            rules.add(parsed);
        }
        Map<String, Long> labels = inputs.stream()
                .collect(Collectors.groupingBy(input -> input.getAttribute("label"), Collectors.counting()));
        return new DmnTable(
                name,
                policy,
                aggregation,
                IntStream.range(0, inputs.size())
                        .mapToObj(i -> parseInput(inputs.get(i), i, labels, rules))
                        .toList(),
                outputs,
                rules);
    }

    private static String idOf(Element element, int index) {
        return element.hasAttribute("id") ? element.getAttribute("id") : String.valueOf(index + 1);
    }

    /** A column of type date drops the time of its input if its cells name days only. */
    private DmnTable.Input parseInput(Element input, int column, Map<String, Long> labels, List<DmnTable.Rule> rules) {
        Element expression = child(input, "inputExpression");
        String alias = input.getAttributeNS(DmnDom.CAMUNDA, "inputVariable");
        String text = !DmnDom.text(expression).isEmpty()
                ? DmnDom.text(expression)
                : alias.isEmpty() ? "null" : "`" + alias + "`";
        String cells = rules.stream()
                .flatMap(rule -> Stream.ofNullable(rule.conditions().get(column)))
                .map(BaseNode::getText)
                .collect(Collectors.joining());
        DmnType type = typeOf(expression);
        boolean days = type.builtIn() == BuiltInType.DATE && cells.matches("(?s)(?!.*\\dT\\d).*-\\d\\d\".*");
        String label = input.getAttribute("label");
        return new DmnTable.Input(
                label.isEmpty() || labels.get(label) > 1 ? idOf(input, column) : label,
                alias.isEmpty() ? "cellInput" : alias,
                type.base(),
                convert(feel.parseExpression(text).executable, (value, scope) -> {
                    Object converted = type.convertCell(value, scope);
                    return days && FeelValues.atZone(converted, scope.zone()) instanceof ZonedDateTime moment
                            ? LocalDate.ofInstant(moment.toInstant(), scope.zone())
                            : converted;
                }));
    }

    private DmnTable.Output parseOutput(Element output, String table, String policy) {
        List<BaseNode> priorities = DmnDom.child(output, "outputValues")
                .filter(values -> policy.equals("PRIORITY") || policy.equals("OUTPUT ORDER"))
                .flatMap(this::parseTests)
                .map(tests -> ((UnaryTestListNode) MeteredNode.unwrap(tests)).getElements())
                .orElse(List.of());
        return new DmnTable.Output(
                output.getAttribute("name").isBlank() ? table : nameOf(output),
                typeOf(output).base(),
                priorities,
                DmnDom.child(output, "defaultOutputEntry").flatMap(entry -> parseResult(entry, output)));
    }

    private Optional<BaseNode> parseTests(Element cell) {
        return Optional.of(DmnDom.text(cell))
                .filter(text -> !text.isEmpty() && !text.equals("-"))
                .map(text -> feel.parseTests(text).executable);
    }

    private Optional<BaseNode> parseResult(Element cell, Element output) {
        return Optional.of(DmnDom.text(cell))
                .filter(text -> !text.isEmpty())
                .map(text -> convert(feel.parseExpression(text).executable, typeOf(output)::convertCell));
    }
}
