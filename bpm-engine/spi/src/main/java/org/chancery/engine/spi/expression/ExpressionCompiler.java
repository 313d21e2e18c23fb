package org.chancery.engine.spi.expression;

import java.util.Map;
import java.util.ServiceLoader;

/** Parses FEEL and DMN for the static methods of this package. Only the engine implements and calls it. */
public interface ExpressionCompiler {

    ExpressionCompiler INSTANCE = ServiceLoader.load(
                    ExpressionCompiler.class, ExpressionCompiler.class.getClassLoader())
            .findFirst()
            .orElseThrow();

    CompiledExpression compileExpression(String text);

    Map<String, CompiledDecision> compileDecisions(byte[] dmn);
}
