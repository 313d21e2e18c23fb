package org.chancery.engine;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.testkit.RequiredToolsCondition;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Marks tests whose result may depend on the database product. They run on H2 in their own tier, and again on
 * PostgreSQL in the {@code postgres} suite.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("database")
@ExtendWith(EachDatabase.ServerCondition.class)
public @interface EachDatabase {

    /** Tag of a method that does not apply to PostgreSQL. */
    String H2_ONLY = "h2-only";

    /** Tag of a class that the fast tier runs on PostgreSQL too. */
    String BOTH_IN_FAST_TIER = "database-fast";

    /** Requires a PostgreSQL server in the run that uses one. */
    final class ServerCondition implements ExecutionCondition {

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return DatabaseFixture.POSTGRES
                    ? RequiredToolsCondition.evaluate(context, Tool.POSTGRESQL)
                    : ConditionEvaluationResult.enabled("H2 is embedded");
        }
    }
}
