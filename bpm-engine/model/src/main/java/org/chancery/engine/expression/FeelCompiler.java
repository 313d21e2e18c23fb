package org.chancery.engine.expression;

import java.util.Collections;
import java.util.Map;
import org.chancery.engine.spi.expression.CompiledDecision;
import org.chancery.engine.spi.expression.CompiledExpression;
import org.chancery.engine.spi.expression.ExpressionCompiler;

/** Gives the SPI its FEEL and DMN parsers. */
public final class FeelCompiler implements ExpressionCompiler {

    @Override
    public CompiledExpression compileExpression(String text) {
        return FeelExpression.parse(text);
    }

    @Override
    public Map<String, CompiledDecision> compileDecisions(byte[] dmn) {
        return Collections.unmodifiableMap(DmnModel.parse(dmn).decisions());
    }
}
