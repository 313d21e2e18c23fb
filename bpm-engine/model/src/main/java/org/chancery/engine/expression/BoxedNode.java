package org.chancery.engine.expression;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.kie.dmn.feel.lang.EvaluationContext;
import org.kie.dmn.feel.lang.ast.ASTNode;
import org.kie.dmn.feel.lang.ast.BaseNode;

/** A step of a DMN file that the library's syntax tree has no node for. */
final class BoxedNode extends BaseNode {

    final Collection<String> boundNames;
    private final List<BaseNode> children;
    private final Function<FeelScope, Object> logic;

    /**
     * @param source names the step in errors
     * @param boundNames the names that the logic defines for its children
     * @param children all nodes that the logic evaluates
     */
    BoxedNode(
            String source, Collection<String> boundNames, List<BaseNode> children, Function<FeelScope, Object> logic) {
        this.boundNames = boundNames;
        this.children = children;
        this.logic = logic;
        setText(source);
    }

    @Override
    public ASTNode[] getChildrenNode() {
        return children.toArray(ASTNode[]::new);
    }

    @Override
    public Object evaluate(EvaluationContext context) {
        FeelScope scope = FeelScope.of(context).newChild();
        return scope.budget.step(getText(), () -> logic.apply(scope));
    }
}
