package org.chancery.engine.rest;

import static org.chancery.engine.api.json.JsonCodec.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.identity.RequestTraceContext;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.persistence.CaseHistoryService;
import org.operaton.bpm.engine.ManagementService;

/**
 * Handles the REST commands that must behave as in the console: submitting an application, and claiming, releasing and
 * completing a task. They call the services and respond in Operaton's format. Also handles job commands, to preserve
 * their rejection reasons.
 */
public final class RestCommandHandler {

    /** The request header with the id of the company or person for whom the caller applies. */
    public static final String PRINCIPAL_HEADER = "Chancery-Principal";

    private static final Pattern START = Pattern.compile("process-definition/key/([^/]+)/(?:start|submit-form)");
    private static final Pattern JOB = Pattern.compile("job/([^/]+)/(execute|retries)");
    private static final Pattern TASK = Pattern.compile("task/([^/]+)/(claim|unclaim|complete|submit-form)");

    private final CaseService cases;
    private final RestShardRegistry shards;

    RestCommandHandler(CaseService cases, RestShardRegistry shards) {
        this.cases = cases;
        this.shards = shards;
    }

    /** Returns whether the request is delegated to the services. */
    public static boolean isServiceCall(String method, RestPath restPath) {
        return "POST".equals(method)
                && (START.matcher(restPath.path()).matches()
                        || TASK.matcher(restPath.path()).matches());
    }

    /** @return whether the request was handled and a response written */
    boolean tryHandle(
            Actor actor,
            RestPath restPath,
            HttpServletRequest request,
            RestRequestBody body,
            HttpServletResponse response)
            throws IOException {
        String path = restPath.path();
        RestShard shard = shards.get(restPath.shard());
        Matcher job = JOB.matcher(path);
        if (job.matches()) {
            handleJob(shard.engine().getManagementService(), job.group(1), job.group(2), body);
            response.setStatus(HttpServletResponse.SC_NO_CONTENT);
            return true;
        }
        if (!"POST".equals(request.getMethod())) {
            return false;
        }
        Matcher start = START.matcher(path);
        if (start.matches()) {
            handleStart(actor, restPath.shard(), start.group(1), request, body, response);
            return true;
        }
        Matcher task = TASK.matcher(path);
        if (task.matches()) {
            handleTask(shard.tasks(), actor, task.group(1), task.group(2), body);
            response.setStatus(HttpServletResponse.SC_NO_CONTENT);
            return true;
        }
        return false;
    }

    private void handleStart(
            Actor actor,
            String requestedShard,
            String service,
            HttpServletRequest request,
            RestRequestBody body,
            HttpServletResponse response)
            throws IOException {
        if (body.text("businessKey").isPresent()) {
            throw new NotPermitted("rest.business-key", Map.of());
        }
        rejectUnknownMembers(body, "variables");
        String key = Optional.ofNullable(request.getHeader("Idempotency-Key"))
                .orElseGet(() -> UUID.randomUUID().toString());
        String principal = request.getHeader(PRINCIPAL_HEADER);
        String number = principal == null
                ? cases.start(actor, service, body.variables(), key)
                : cases.startForPrincipal(actor, principal, service, body.variables(), key);
        String shard = shards.shardOfCase(number); // the jurisdiction's shard, which may not be the requested one
        // For a repeated or forwarded submission, no commit on this thread has set the leaf header.
        if (!shard.equals(requestedShard) || !response.containsHeader(RequestTraceContext.LEAF_HEADER)) {
            String ledger = shard.equals(ShardRegistry.MAIN) ? "" : shard + "=";
            cases.auditTrail(actor, number).stream()
                    .findFirst()
                    .ifPresent(submission ->
                            response.setHeader(RequestTraceContext.LEAF_HEADER, ledger + submission.leaf()));
        }
        var instance = new CaseHistoryService(shards.get(shard).engine()).rootProcess(number);
        String self = request.getRequestURL().toString().replaceFirst("(/engine/[a-z0-9]+)?/process-definition/.*", "")
                + (shard.equals(ShardRegistry.MAIN) ? "" : "/engine/" + shard)
                + "/process-instance/" + instance.id();
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("links", List.of(Map.of("method", "GET", "href", self, "rel", "self")));
        result.put("id", instance.id());
        result.put("definitionId", instance.definitionId());
        result.put("definitionKey", instance.definitionKey());
        result.put("businessKey", number);
        result.put("caseInstanceId", null);
        result.put("ended", instance.ended());
        result.put("suspended", false);
        result.put("tenantId", null);
        response.setContentType("application/json");
        response.setCharacterEncoding("UTF-8");
        response.getOutputStream().write(JSON.writeValueAsString(result).getBytes(StandardCharsets.UTF_8));
    }

    private static void handleTask(
            UserTaskService tasks, Actor actor, String taskId, String action, RestRequestBody body) {
        switch (action) {
            case "claim" -> {
                JsonNode user = body.json().path("userId");
                if (RestRequestBody.isSet(user) && !actor.personId().equals(user.asText())) {
                    throw new NotPermitted("rest.other-user", Map.of());
                }
                rejectUnknownMembers(body, "userId");
                tasks.claim(actor, taskId);
            }
            case "unclaim" -> {
                rejectUnknownMembers(body);
                tasks.release(actor, taskId);
            }
            default -> {
                rejectUnknownMembers(body, "variables");
                tasks.complete(actor, taskId, body.variables());
            }
        }
    }

    /** Rejects members that would be ignored, so that the client does not assume they took effect. */
    private static void rejectUnknownMembers(RestRequestBody body, String... known) {
        body.findUnknownMember(Set.of(known)).ifPresent(member -> {
            throw new NotPermitted("rest.member", Map.of("member", member));
        });
    }

    /** Operaton's own resource loses the reason for a rejection. */
    private static void handleJob(ManagementService jobs, String jobId, String action, RestRequestBody body) {
        if (jobs.createJobQuery().jobId(jobId).count() == 0) {
            throw new EngineException.NotFound("job", jobId);
        }
        if ("execute".equals(action)) {
            rejectUnknownMembers(body);
            jobs.executeJob(jobId);
        } else {
            rejectUnknownMembers(body, "retries");
            JsonNode retries = body.json().path("retries");
            if (!retries.isInt() || retries.intValue() < 0) {
                throw new InvalidInput("retries", "field.number", Map.of());
            }
            jobs.setJobRetries(jobId, retries.intValue());
        }
    }
}
