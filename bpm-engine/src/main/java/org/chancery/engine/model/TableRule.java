package org.chancery.engine.model;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.Checks.Verdict;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.table.TableCheck;

/** Reports the findings of the {@linkplain TableCheck decision table analysis}. */
enum TableRule implements Rule {
    ERRORS(Verdict::errors),
    WARNINGS(Verdict::warnings);

    private final Function<Verdict, List<Finding>> told;

    TableRule(Function<Verdict, List<Finding>> told) {
        this.told = told;
    }

    @Override
    public Stream<Finding> check(Files files) {
        TableCheck check = new TableCheck();
        return files.decisions().stream().flatMap(file -> told.apply(check.of(file.name(), file.root())).stream());
    }
}
