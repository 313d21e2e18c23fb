package org.chancery.engine.model;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.ModelCheckService.Result;
import org.chancery.engine.dmnanalysis.DecisionTableChecker;

/** Reports the findings of the {@linkplain DecisionTableChecker decision table analysis}. */
enum DecisionTableRule implements ModelRule {
    ERRORS(Result::errors),
    WARNINGS(Result::warnings);

    private final Function<Result, List<Finding>> selector;

    DecisionTableRule(Function<Result, List<Finding>> selector) {
        this.selector = selector;
    }

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        DecisionTableChecker check = new DecisionTableChecker();
        return files.decisions().stream()
                .flatMap(file -> selector.apply(check.check(file.name(), file.root())).stream());
    }
}
