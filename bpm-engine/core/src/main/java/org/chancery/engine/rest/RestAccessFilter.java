package org.chancery.engine.rest;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.deployment.ReleaseOnlyDeploymentGuard;
import org.operaton.bpm.engine.IdentityService;

/**
 * Guards Operaton's resources. It rejects anonymous requests, unsupported operations and Java objects, delegates user
 * commands to the services, and restricts workers. The security layer must wrap the chain in
 * {@link ActorContext#runAs}.
 */
final class RestAccessFilter implements Filter {

    /** Maximum size of a deployment request body. */
    private static final int MAX_DEPLOYMENT_BYTES = 8 * 1024 * 1024;

    private final RestShardRegistry shards;
    private final RestCommandHandler commands;
    private final Consumer<Actor> onDeploymentRejected;

    RestAccessFilter(RestShardRegistry shards, RestCommandHandler commands, Consumer<Actor> onDeploymentRejected) {
        this.onDeploymentRejected = onDeploymentRejected;
        this.shards = shards;
        this.commands = commands;
    }

    @Override
    public void doFilter(ServletRequest incoming, ServletResponse outgoing, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) incoming;
        HttpServletResponse response = (HttpServletResponse) outgoing;
        Optional<Actor> actor = ActorContext.current();
        if (actor.isEmpty()) {
            reject(request, response, 401, "rest.no-actor", Map.of());
            return;
        }
        Optional<String> path = unambiguousPath(request);
        if (path.isEmpty()) {
            reject(request, response, 400, "rest.address", Map.of());
            return;
        }
        RestPath restPath = RestPath.parse(path.get());
        Optional<String> reason = shards.names().contains(restPath.shard())
                ? RestAccessPolicy.findRejection(actor.get(), request.getMethod(), restPath.path())
                : Optional.of("rest.named-engine");
        if (RestAccessPolicy.changesModels(request.getMethod(), restPath.path())) {
            reason = reason.or(this::directDeploymentRejection);
            reason.ifPresent(code -> onDeploymentRejected.accept(actor.get()));
        }
        if (reason.isPresent()) {
            reject(request, response, 403, reason.get(), Map.of());
            return;
        }
        try {
            IdentityService identity = shards.get(restPath.shard()).engine().getIdentityService();
            identity.setAuthentication(
                    actor.get().personId(), List.copyOf(actor.get().groups()));
            try {
                dispatch(actor.get(), restPath, request, response, chain);
            } finally {
                identity.clearAuthentication();
            }
        } catch (RestRequestBody.InvalidBodyException e) {
            reject(request, response, e.status(), e.getMessage(), Map.of("max", RestRequestBody.MAX_BYTES));
        } catch (RuntimeException e) {
            EngineException error = RestExceptionMapper.findEngineException(e)
                    .orElseGet(() -> new EngineException.Failed("REST " + path.get(), e));
            RestErrorResponse.of(error, request.getLocale()).write(response);
        }
    }

    /** The engine would also reject it, but only after parsing, where the attempt cannot be recorded. */
    private Optional<String> directDeploymentRejection() {
        return Optional.of(ReleaseOnlyDeploymentGuard.ERROR_CODE)
                .filter(code -> ReleaseOnlyDeploymentGuard.isInstalledIn(
                        shards.get(ShardRegistry.MAIN).engine()));
    }

    private void dispatch(
            Actor actor, RestPath restPath, HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException, RestRequestBody.InvalidBodyException {
        if ("deployment/create".equals(restPath.path())) {
            if (request.getContentLengthLong() < 0 || request.getContentLengthLong() > MAX_DEPLOYMENT_BYTES) {
                reject(request, response, 413, "rest.too-large", Map.of("max", MAX_DEPLOYMENT_BYTES));
            } else {
                byte[] deployment = request.getInputStream().readAllBytes();
                DeploymentUploadValidator.validate(request, deployment);
                chain.doFilter(new BufferedBodyRequest(request, deployment), response);
            }
            return;
        }
        if (!"POST".equals(request.getMethod()) && !"PUT".equals(request.getMethod())) {
            chain.doFilter(request, response);
            return;
        }
        RestRequestBody body = RestRequestBody.read(request);
        if (body.containsJavaObjects()) {
            reject(request, response, 403, "rest.java-objects", Map.of());
        } else if (body.setsReservedVariable()) {
            reject(request, response, 403, "rest.variables", Map.of());
        } else if (body.containsNullElement()) {
            reject(request, response, 400, "rest.null-element", Map.of());
        } else if (!commands.tryHandle(actor, restPath, request, body, response)) {
            RestShard shard = shards.get(restPath.shard());
            new WorkerRequestSanitizer(shard.engine(), shard.files()).sanitize(actor, restPath.path(), body);
            chain.doFilter(new BufferedBodyRequest(request, body.toBytes()), response);
        }
    }

    /** Returns the path below the servlet; empty if different parsers could interpret it differently. */
    private static Optional<String> unambiguousPath(HttpServletRequest request) {
        String raw = request.getRequestURI();
        boolean unambiguous = !raw.contains(";")
                && !raw.contains("//")
                && !raw.contains("..")
                && !raw.contains("\\")
                && !raw.toLowerCase(Locale.ROOT).matches(".*%(2f|2e|5c|3b|00|25).*");
        String path = request.getPathInfo();
        return unambiguous && path != null && path.length() > 1
                ? Optional.of(path.substring(1).replaceFirst("/$", ""))
                : Optional.empty();
    }

    private static void reject(
            HttpServletRequest request,
            HttpServletResponse response,
            int status,
            String reason,
            Map<String, Object> details)
            throws IOException {
        RestErrorResponse.rejected(status, reason, details, request.getLocale()).write(response);
    }
}
