package org.chancery.engine.rest;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.organisation.TaskAssignment;

/**
 * Defines which operations of Operaton's REST API are available, and to whom. Everything else is denied, including
 * operations added by newer Operaton versions.
 *
 * <table>
 * <caption>Deliberately rejected with status 403</caption>
 *   <tr><th>request</th><th>reason</th></tr>
 *   <tr><td>any deployment, unless the operator allows direct deployments</td><td>a release needs two people</td></tr>
 *   <tr><td>deployments with scripts or class names</td><td>models may call only registered handlers</td></tr>
 *   <tr><td>users, groups, tenants, authorizations</td><td>accounts are managed outside the engine</td></tr>
 *   <tr><td>filters</td><td>they can contain expressions</td></tr>
 *   <tr><td>telemetry, metrics, schema log</td><td>disabled; the ledger controls the schema</td></tr>
 *   <tr><td>history cleanup; any deletion</td><td>history is part of the ledger's state</td></tr>
 *   <tr><td>modification, migration, restart, variable writes</td><td>they would bypass task authorisation</td></tr>
 *   <tr><td>delegation, BPMN errors of user tasks, identity links</td><td>they would bypass task
 *       authorisation</td></tr>
 *   <tr><td>Java objects, files and bytes as variables</td><td>variables must be small and typed</td></tr>
 *   <tr><td>executing, rescheduling or setting the retries of a timer before it is due</td><td>deadlines cannot be
 *       brought forward</td></tr>
 *   <tr><td>claiming for another user; members that would be ignored: {@code withVariablesInReturn}, start
 *       instructions, skipping listeners, a due date with retries</td><td>the client must not assume that they took
 *       effect</td></tr>
 *   <tr><td>topics, messages and signals whose name is not the worker's organisation code, alone or followed by
 *       {@code -}; administrators do not count as workers</td><td>as with clerks, tasks belong to one
 *       organisation</td></tr>
 *   <tr><td>topics that start with {@code twin-}</td><td>only the twin may report city data</td></tr>
 *   <tr><td>for workers: variables not listed in {@code workerInputs}; fetching by variable values; task
 *       lists</td><td>a worker reads only the data that its task needs</td></tr>
 *   <tr><td>worker variables not listed in {@code workerResults}, undeclared error codes, variables on messages and
 *       signals, {@code variablesInResultEnabled}</td><td>they would bypass the model</td></tr>
 *   <tr><td>free text from workers: {@code errorMessage} and {@code errorDetails} are dropped</td><td>it may quote
 *       personal data and would survive erasure</td></tr>
 *   <tr><td>{@code deployment-activation-time}, and any other deployment part that is neither a file nor
 *       documented</td><td>a model is active from its deployment</td></tr>
 *   <tr><td>batches, CMMN, engines other than shards</td><td>not supported</td></tr>
 * </table>
 */
public final class RestAccessPolicy {

    /** The users who may call an operation. */
    private enum Audience {
        /** Any authenticated user; the engine authorises the command. */
        ANYONE,
        READERS,
        VERSION_READERS,
        WORKERS,
        /** Workers, and administrators who release the lock of a failed worker. */
        UNLOCKERS,
        ANALYSTS,
        ADMINISTRATORS
    }

    private record AllowRule(Set<String> methods, Pattern path, Audience audience) {}

    private record DenyRule(Pattern path, String reason) {}

    private static final String ID = "[^/]+";
    /** Endpoints that clients probe on startup. Workers get case data only with the tasks they lock. */
    private static final String VERSION = "version|engine";

    private static final String READ = "process-definition|process-instance|execution|task|variable-instance|history"
            + "|deployment|decision-definition|decision-requirements-definition|incident|job"
            + "|job-definition|event-subscription|message|external-task";

    private static final List<AllowRule> ALLOWED = List.of(
            allow("GET", "(" + READ + ")(/.*)?", Audience.READERS),
            allow("GET", "(" + VERSION + ")(/.*)?", Audience.VERSION_READERS),
            allow(
                    "POST",
                    "(process-instance|execution|task|variable-instance|job|job-definition|external-task)(/count)?",
                    Audience.READERS),
            allow("POST", "history/[a-z-]+(/count)?", Audience.READERS),
            allow("POST", "process-definition/key/" + ID + "/(start|submit-form)", Audience.ANYONE),
            allow("POST", "task/" + ID + "/(claim|unclaim|complete|submit-form)", Audience.ANYONE),
            allow("POST", "external-task/fetchAndLock", Audience.WORKERS),
            allow("POST", "external-task/" + ID + "/(complete|failure|bpmnError|extendLock|lock)", Audience.WORKERS),
            allow("POST", "external-task/" + ID + "/unlock", Audience.UNLOCKERS),
            allow("POST", "(message|signal)", Audience.WORKERS),
            allow("POST", "decision-definition/key/" + ID + "/evaluate", Audience.ANALYSTS),
            allow("POST", "deployment/create", Audience.ANALYSTS),
            allow("PUT", "(job|external-task)/" + ID + "/retries", Audience.ADMINISTRATORS),
            allow("POST", "job/" + ID + "/execute", Audience.ADMINISTRATORS));

    /** Deny rules take precedence over allow rules. The first match gives the reason. */
    private static final List<DenyRule> DENIED = List.of(
            deny("engine/.+", "rest.named-engine"),
            deny("(user|group|tenant|authorization|identity)(/.*)?", "rest.identity"),
            deny("filter(/.*)?", "rest.filter"),
            deny("(telemetry|metrics|optimize)(/.*)?", "rest.telemetry"),
            deny("schema(/.*)?", "rest.schema"),
            deny("history/cleanup(/.*)?", "rest.history"),
            deny(
                    "history/(.*/)?(delete|delete-async|set-removal-time|set-annotation|clear-annotation)",
                    "rest.history"),
            deny("(migration|modification)(/.*)?", "rest.modification"),
            deny("process-instance/" + ID + "/(modification|modification-async|suspended)", "rest.modification"),
            deny("process-definition/" + ID + "/(restart|restart-async|suspended)", "rest.modification"),
            deny("process-definition/(?!key/)" + ID + "/(start|submit-form)", "rest.start-by-key"),
            deny("batch(/.*)?", "rest.batch"),
            deny(".*-async(-.*)?", "rest.batch"),
            deny("case-(definition|instance|execution)(/.*)?", "rest.cmmn"),
            deny("history/case-.*", "rest.cmmn"));

    /** Specific reasons for writes that match no allow or deny rule. */
    private static final List<DenyRule> DENIED_WRITES = List.of(
            deny(
                    "(process-instance|execution|task|variable-instance)/(" + ID
                            + "/)?(variables|localVariables)(/.*)?",
                    "rest.variables"),
            deny("task/.+", "rest.task"),
            deny("history(/.*)?", "rest.history"));

    private static final Pattern DEFINITION = Pattern.compile("(process|decision)-definition/.+");

    private RestAccessPolicy() {}

    /** Returns whether a request would create, change or delete a deployment, whether allowed or not. */
    static boolean changesModels(String method, String path) {
        return switch (method) {
            case "POST" -> path.startsWith("deployment/");
            case "PUT", "DELETE" ->
                path.startsWith("deployment/") || DEFINITION.matcher(path).matches();
            default -> false;
        };
    }

    /**
     * @param path see {@link RestPath#path}; all shards share one policy
     * @return the message code of the rejection, or empty if the request is allowed
     */
    static Optional<String> findRejection(Actor actor, String method, String path) {
        Optional<String> denied = findReason(DENIED, path);
        if (denied.isPresent()) {
            return denied;
        }
        Optional<AllowRule> allowed = ALLOWED.stream()
                .filter(one -> one.methods().contains(method)
                        && one.path().matcher(path).matches())
                .findFirst();
        if (allowed.isPresent()) {
            return isAuthorized(actor, allowed.get().audience()) ? Optional.empty() : Optional.of("rest.role");
        }
        if ("DELETE".equals(method)) {
            return Optional.of("rest.delete");
        }
        return findReason(DENIED_WRITES, path).or(() -> Optional.of("rest.not-offered"));
    }

    private static boolean isAuthorized(Actor actor, Audience audience) {
        boolean administrator = actor.hasRole(Role.ADMINISTRATOR);
        boolean worker = actor.groups().contains(TaskAssignment.workerGroup(actor));
        return switch (audience) {
            case ANYONE -> true;
            case READERS -> administrator || actor.hasRole(Role.AUDITOR);
            case VERSION_READERS -> administrator || worker || actor.hasRole(Role.AUDITOR);
            case WORKERS -> worker;
            case UNLOCKERS -> administrator || worker;
            case ANALYSTS -> administrator || actor.hasRole(Role.ANALYST);
            case ADMINISTRATORS -> administrator;
        };
    }

    private static Optional<String> findReason(List<DenyRule> rules, String path) {
        return rules.stream()
                .filter(rule -> rule.path().matcher(path).matches())
                .map(DenyRule::reason)
                .findFirst();
    }

    private static AllowRule allow(String method, String path, Audience audience) {
        return new AllowRule(
                "GET".equals(method) ? Set.of("GET", "HEAD") : Set.of(method), Pattern.compile(path), audience);
    }

    private static DenyRule deny(String path, String reason) {
        return new DenyRule(Pattern.compile(path), reason);
    }
}
