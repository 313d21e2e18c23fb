package org.chancery.engine.rest;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.identity.Duty;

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
public final class RestPolicy {

    /** The users who may call an operation. */
    private enum Who {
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

    private record Offer(Set<String> methods, Pattern path, Who who) {}

    private record Refusal(Pattern path, String reason) {}

    private static final String ID = "[^/]+";
    /** Endpoints that clients probe on startup. Workers get case data only with the tasks they lock. */
    private static final String VERSION = "version|engine";

    private static final String READ = "process-definition|process-instance|execution|task|variable-instance|history"
            + "|deployment|decision-definition|decision-requirements-definition|incident|job"
            + "|job-definition|event-subscription|message|external-task";

    private static final List<Offer> OFFERED = List.of(
            offer("GET", "(" + READ + ")(/.*)?", Who.READERS),
            offer("GET", "(" + VERSION + ")(/.*)?", Who.VERSION_READERS),
            offer(
                    "POST",
                    "(process-instance|execution|task|variable-instance|job|job-definition|external-task)(/count)?",
                    Who.READERS),
            offer("POST", "history/[a-z-]+(/count)?", Who.READERS),
            offer("POST", "process-definition/key/" + ID + "/(start|submit-form)", Who.ANYONE),
            offer("POST", "task/" + ID + "/(claim|unclaim|complete|submit-form)", Who.ANYONE),
            offer("POST", "external-task/fetchAndLock", Who.WORKERS),
            offer("POST", "external-task/" + ID + "/(complete|failure|bpmnError|extendLock|lock)", Who.WORKERS),
            offer("POST", "external-task/" + ID + "/unlock", Who.UNLOCKERS),
            offer("POST", "(message|signal)", Who.WORKERS),
            offer("POST", "decision-definition/key/" + ID + "/evaluate", Who.ANALYSTS),
            offer("POST", "deployment/create", Who.ANALYSTS),
            offer("PUT", "(job|external-task)/" + ID + "/retries", Who.ADMINISTRATORS),
            offer("POST", "job/" + ID + "/execute", Who.ADMINISTRATORS));

    /** Deny rules take precedence over allow rules. The first match gives the reason. */
    private static final List<Refusal> REFUSED = List.of(
            refusal("engine/.+", "rest.named-engine"),
            refusal("(user|group|tenant|authorization|identity)(/.*)?", "rest.identity"),
            refusal("filter(/.*)?", "rest.filter"),
            refusal("(telemetry|metrics|optimize)(/.*)?", "rest.telemetry"),
            refusal("schema(/.*)?", "rest.schema"),
            refusal("history/cleanup(/.*)?", "rest.history"),
            refusal(
                    "history/(.*/)?(delete|delete-async|set-removal-time|set-annotation|clear-annotation)",
                    "rest.history"),
            refusal("(migration|modification)(/.*)?", "rest.surgery"),
            refusal("process-instance/" + ID + "/(modification|modification-async|suspended)", "rest.surgery"),
            refusal("process-definition/" + ID + "/(restart|restart-async|suspended)", "rest.surgery"),
            refusal("process-definition/(?!key/)" + ID + "/(start|submit-form)", "rest.start-by-key"),
            refusal("batch(/.*)?", "rest.batch"),
            refusal(".*-async(-.*)?", "rest.batch"),
            refusal("case-(definition|instance|execution)(/.*)?", "rest.cmmn"),
            refusal("history/case-.*", "rest.cmmn"));

    /** Specific reasons for writes that match no allow or deny rule. */
    private static final List<Refusal> WRITES = List.of(
            refusal(
                    "(process-instance|execution|task|variable-instance)/(" + ID
                            + "/)?(variables|localVariables)(/.*)?",
                    "rest.variables"),
            refusal("task/.+", "rest.task"),
            refusal("history(/.*)?", "rest.history"));

    private static final Pattern DEFINITION = Pattern.compile("(process|decision)-definition/.+");

    private RestPolicy() {}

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
     * @param path see {@link RestAddress#path}; all shards share one policy
     * @return the message code of the rejection, or empty if the request is allowed
     */
    static Optional<String> refusal(Actor actor, String method, String path) {
        Optional<String> refused = reason(REFUSED, path);
        if (refused.isPresent()) {
            return refused;
        }
        Optional<Offer> offer = OFFERED.stream()
                .filter(one -> one.methods().contains(method)
                        && one.path().matcher(path).matches())
                .findFirst();
        if (offer.isPresent()) {
            return may(actor, offer.get().who()) ? Optional.empty() : Optional.of("rest.role");
        }
        if ("DELETE".equals(method)) {
            return Optional.of("rest.delete");
        }
        return reason(WRITES, path).or(() -> Optional.of("rest.not-offered"));
    }

    private static boolean may(Actor actor, Who who) {
        boolean administrator = actor.is(Role.ADMINISTRATOR);
        boolean worker = actor.groups().contains(Duty.workers(actor));
        return switch (who) {
            case ANYONE -> true;
            case READERS -> administrator || actor.is(Role.AUDITOR);
            case VERSION_READERS -> administrator || worker || actor.is(Role.AUDITOR);
            case WORKERS -> worker;
            case UNLOCKERS -> administrator || worker;
            case ANALYSTS -> administrator || actor.is(Role.ANALYST);
            case ADMINISTRATORS -> administrator;
        };
    }

    private static Optional<String> reason(List<Refusal> refusals, String path) {
        return refusals.stream()
                .filter(refusal -> refusal.path().matcher(path).matches())
                .map(Refusal::reason)
                .findFirst();
    }

    private static Offer offer(String method, String path, Who who) {
        return new Offer("GET".equals(method) ? Set.of("GET", "HEAD") : Set.of(method), Pattern.compile(path), who);
    }

    private static Refusal refusal(String path, String reason) {
        return new Refusal(Pattern.compile(path), reason);
    }
}
