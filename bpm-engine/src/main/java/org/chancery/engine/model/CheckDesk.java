package org.chancery.engine.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.chancery.engine.Actor;
import org.chancery.engine.Checks;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.casefile.Transactions;

/** Runs the checks of {@link DeploymentGuard} and additional ones. Read-only, so it also works on a standby. */
public final class CheckDesk implements Checks {

    /** Rules whose findings do not block a release. */
    private static final List<Rule> WARNINGS = List.of(new LatestDecisionRule(), TableRule.WARNINGS);

    private final Transactions transactions;
    private final ModelCheck check;
    private final Consumer<Actor> admission;

    /** Rules that block a release from the workbench. They do not apply to direct deployments. */
    private final List<Rule> ofServices;

    /** @param admission throws if the actor is not authorised */
    public CheckDesk(Transactions transactions, ModelCheck check, EngineConfig config, Consumer<Actor> admission) {
        this.transactions = transactions;
        this.check = check;
        this.admission = admission;
        // Without a calendar there are no legal clocks, so the public service rules do not apply.
        this.ofServices = config.counting().isPresent() ? List.of(new ServiceRule(config.services())) : List.of();
    }

    @Override
    public Verdict of(Actor actor, ModelFiles files) {
        admission.accept(actor);
        return transactions.run(connection -> {
            Examination examination = new Examination(check, files.resources());
            List<Finding> errors = new ArrayList<>(ofTheGuard(examination));
            errors.addAll(examination.findings(ofServices));
            List<Finding> warnings = new ArrayList<>(examination.warnings());
            warnings.addAll(examination.findings(WARNINGS));
            return new Verdict(List.copyOf(errors), List.copyOf(warnings));
        });
    }

    private static List<Finding> ofTheGuard(Examination examination) {
        try {
            return examination.errors();
        } catch (NotPermitted notYet) {
            return List.of(new Finding("", "", notYet.code(), notYet.details()));
        }
    }
}
