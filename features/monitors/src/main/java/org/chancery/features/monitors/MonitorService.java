package org.chancery.features.monitors;

import java.util.List;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.features.alerts.AlertService.Alert;

/**
 * Reads what monitors have found, and backtests drafts. {@link AlertService} has the alerts' states and actions. Users
 * see only the monitors and alerts of their departments, and auditors see all.
 */
public interface MonitorService {

    /** The rule of the alert that a monitor raises if it cannot evaluate something. */
    String FAILED = "monitor-failed";

    int PAGE_SIZE = 200;

    /** Returns whether any monitor reports to the user. */
    @Permission(Permission.Check.OBJECT)
    boolean hasMonitors(Actor actor);

    /** Returns an alert's evidence, oldest first. The first raised it, and each later one joined it. */
    @Permission(Permission.Check.OBJECT)
    List<Evidence> evidence(Actor actor, String alert);

    /**
     * Returns up to {@link #PAGE_SIZE} alerts in any state, by id.
     *
     * @param after the last id of the previous page; empty for the first page
     */
    @Permission(roles = Role.AUDITOR)
    List<AlertSummary> listAlerts(Actor auditor, String after);

    /** Returns whether every posted transfer has been evaluated, and today's daily passes are complete. */
    @Permission(roles = Role.AUDITOR)
    boolean isUpToDate(Actor auditor);

    /** Has the daily passes of the user's departments run again, for example after an import of older transfers. */
    @Permission(
            value = Permission.Check.OBJECT,
            roles = {Role.CLERK, Role.SUPERVISOR})
    @Command("monitors.repeat-daily")
    void repeatDailyPasses(Actor clerk);

    /**
     * Runs a draft's monitors and their active versions over the last year's transfers, today's accounts and the
     * registers' entries. It writes nothing, takes up to a minute, and returns only counts.
     *
     * @throws EngineException.ModelRefused if a monitor of the draft has errors
     * @throws EngineException.NotPermitted if another backtest is running on this node
     */
    @Permission(roles = {Role.ANALYST, Role.ADMINISTRATOR, Role.AUDITOR})
    Backtest backtest(Actor analyst, ModelFiles draft);

    /**
     * One match of a rule. The record of the alert's event has the SHA-256 of its stored JSON.
     *
     * @param definitionId the version of the pack's main process, whose texts describe the rule and the values
     * @param model the SHA-256 of the decision's file
     * @param row the id of the matched row
     * @param book empty if the monitor watches a register
     * @param subject the account, or the key of the entry
     * @param service the service of the alert's case; empty if there is none
     * @param values the inputs and the measures that the row tested, as text; empty text for no value
     * @param transfers the ids of the transfers involved, oldest first
     * @param salt keeps the hash from revealing the subject
     */
    record Evidence(
            String monitor,
            String definitionId,
            int version,
            String decision,
            String model,
            String row,
            String rule,
            String book,
            String subject,
            String service,
            Map<String, String> values,
            List<String> transfers,
            String salt) {}

    /** @param transfers the ids of the transfers in all its evidence */
    record AlertSummary(Alert alert, String monitor, String subject, List<String> transfers) {}

    /** @param complete false if it ran out of time, so that both versions saw only the older transfers */
    record Backtest(List<RuleCount> rules, long evaluated, boolean complete) {}

    /** The numbers of alerts with one rule. An alert is the same in both versions if it has the same accounts. */
    record RuleCount(String rule, int active, int draft, int added, int removed) {}
}
