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

/** Asks what {@link DeploymentGuard} asks, and more. It only reads, so a standby answers too. */
public final class CheckDesk implements Checks {

    /** What is to be looked at, and keeps nothing from being put in force. */
    private static final List<Rule> WARNINGS = List.of(new LatestDecisionRule(), TableRule.WARNINGS);

    private final Transactions transactions;
    private final ModelCheck check;
    private final Consumer<Actor> admission;

    /** Errors for what is put in force through the workbench. A direct deployment is not asked for these. */
    private final List<Rule> ofServices;

    /** @param admission throws for whoever may not ask */
    public CheckDesk(Transactions transactions, ModelCheck check, EngineConfig config, Consumer<Actor> admission) {
        this.transactions = transactions;
        this.check = check;
        this.admission = admission;
        // An engine without a calendar can start no clock: it runs processes, and is no public office.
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
