package org.chancery.engine.expression;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.kie.dmn.feel.lang.ast.ASTNode;
import org.kie.dmn.feel.lang.ast.BaseNode;
import org.kie.dmn.feel.lang.ast.ContextEntryNode;
import org.kie.dmn.feel.lang.ast.FilterExpressionNode;
import org.kie.dmn.feel.lang.ast.ForExpressionNode;
import org.kie.dmn.feel.lang.ast.FormalParameterNode;
import org.kie.dmn.feel.lang.ast.FunctionInvocationNode;
import org.kie.dmn.feel.lang.ast.IterationContextNode;
import org.kie.dmn.feel.lang.ast.NameRefNode;
import org.kie.dmn.feel.lang.ast.PathExpressionNode;
import org.kie.dmn.feel.lang.ast.QualifiedNameNode;
import org.kie.dmn.feel.lang.ast.StringNode;

/** Finds the free variables of a syntax tree. */
final class FeelVariableFinder {

    private FeelVariableFinder() {}

    /** @param inFilters whether to include names in filters, which may be fields of the items instead */
    static Set<String> find(ASTNode root, boolean inFilters) {
        Set<String> names = new LinkedHashSet<>();
        Set<String> bound = new HashSet<>(Set.of(UnaryTestMatcher.INPUT));
        Consumer<ASTNode> visit = child -> find(child, inFilters).stream()
                .filter(name -> !bound.contains(name))
                .forEach(names::add);
        BaseNode node = MeteredNode.unwrap(root);
        switch (node) {
            case NameRefNode name -> names.add(name.getText());
            case QualifiedNameNode path -> visit.accept(path.getParts().getFirst());
            case PathExpressionNode path -> visit.accept(path.getExpression());
            case FunctionInvocationNode call
            when MeteredNode.unwrap(call.getName()) instanceof NameRefNode -> visit.accept(call.getParams());
            case FilterExpressionNode filter -> {
                visit.accept(filter.getExpression());
                bound.add("item");
                if (inFilters) {
                    visit.accept(filter.getFilter());
                }
            }
            default -> {
                bound.addAll(
                        node instanceof BoxedNode boxed
                                ? boxed.boundNames
                                : node instanceof ForExpressionNode ? Set.of("partial") : Set.of());
                for (ASTNode child : node.getChildrenNode()) {
                    visit.accept(child);
                    switch (child) {
                        case ContextEntryNode entry ->
                            bound.add(
                                    MeteredNode.unwrap(entry.getName()) instanceof StringNode key
                                            ? key.getValue()
                                            : entry.getName().getText());
                        case IterationContextNode loop ->
                            bound.add(loop.getName().getText());
                        case FormalParameterNode parameter ->
                            bound.add(parameter.getName().getText());
                        default -> {}
                    }
                }
            }
        }
        return names;
    }
}
