package org.chancery.console.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.chancery.engine.api.EngineException;
import org.junit.jupiter.api.Test;

class ErrorViewTest {

    @Test
    void statusSaysWhetherComingBackHelps() {
        assertThat(ErrorView.httpStatus(new EngineException.NotPermitted("task.own-case", Map.of())))
                .isEqualTo(403);
        assertThat(ErrorView.httpStatus(new EngineException.NotFound("case", "1")))
                .isEqualTo(404);
        assertThat(ErrorView.httpStatus(new EngineException.Failed("x", null))).isEqualTo(500);
        assertThat(ErrorView.httpStatus(new EngineException.NoQuorum(null))).isEqualTo(503);
    }
}
