package org.chancery.engine.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.fixtures.SharedEngine;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.operaton.bpm.engine.ProcessEngineException;
import org.operaton.bpm.engine.impl.scripting.SourceExecutableScript;
import org.operaton.bpm.engine.variable.Variables;

/** Tests that variables, expressions and scripts are also restricted at run time, regardless of the model. */
class RuntimeRestrictionsTest {

    private static SharedEngine fixture;

    @BeforeAll
    static void open() {
        fixture = SharedEngine.borrow();
    }

    @AfterAll
    static void close() {
        fixture.close();
    }

    @Test
    void variablesThatAreNotSmallAndTypedAreRejectedWhicheverWayTheyCome() {
        String number = fixture.submit("variables");
        var runtime = fixture.engine.getRuntimeService();
        String instance = runtime.createProcessInstanceQuery()
                .processInstanceBusinessKey(number)
                .singleResult()
                .getId();
        for (Object value : List.of(
                List.of(new StringBuilder("x")),
                List.of("x".repeat(4_000)),
                new byte[3],
                "x".repeat(4_001),
                Variables.serializedObjectValue("rO0ABQ==")
                        .serializationDataFormat("application/x-java-serialized-object")
                        .objectTypeName("java.util.ArrayList")
                        .create())) {
            assertThatThrownBy(() -> runtime.setVariable(instance, "sly", value))
                    .isInstanceOfAny(ProcessEngineException.class, EngineException.InvalidInput.class);
        }
        runtime.setVariable(instance, "small", "x".repeat(4_000));
    }

    @Test
    void expressionsAndScriptsAreConfinedAtRunTimeToo() {
        var expressions = fixture.configuration.getExpressionManager();
        assertThatThrownBy(() -> expressions.createExpression("${''.getClass()}"))
                .hasMessageContaining("is rejected");
        var scripts = fixture.configuration.getScriptingEnvironment();
        for (String language :
                List.of("groovy", "javascript", "ecmascript", "python", "FEEL-unary-tests", "feel-scala")) {
            assertThatThrownBy(() -> scripts.execute(new SourceExecutableScript(language, "1"), null))
                    .hasMessageContaining("only FEEL is supported");
        }
        assertThat(scripts.execute(new SourceExecutableScript("feel", "1"), null))
                .isNotNull();
        var factory = fixture.configuration.getScriptFactory();
        var computed = expressions.createExpression("${source}");
        assertThatThrownBy(() -> factory.createScriptFromResource("feel", "deployment://a.feel"))
                .hasMessageContaining("must be inline");
        assertThatThrownBy(() -> factory.createScriptFromResource("feel", computed))
                .hasMessageContaining("must be inline");
        assertThatThrownBy(() -> factory.createScriptFromSource("feel", computed))
                .hasMessageContaining("must be inline");
        assertThat(factory.createScriptFromSource("feel", "1 + 1")).isNotNull();
    }
}
