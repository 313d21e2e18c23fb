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
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.engine.Shards;
import org.chancery.engine.enactment.OnlyEnacted;
import org.chancery.engine.identity.Acting;
import org.operaton.bpm.engine.IdentityService;

/**
 * Guards Operaton's resources. It rejects anonymous requests, unsupported operations and Java objects, delegates user
 * commands to the services, and restricts workers. The security layer must wrap the chain in {@link Acting#as}.
 */
final class RestFilter implements Filter {

    /** Maximum size of a deployment request body. */
    private static final int MAX_DEPLOYMENT_BYTES = 8 * 1024 * 1024;

    private final RestShards shards;
    private final RestActs acts;
    private final Consumer<Actor> refusedDeployment;

    RestFilter(RestShards shards, RestActs acts, Consumer<Actor> refusedDeployment) {
        this.refusedDeployment = refusedDeployment;
        this.shards = shards;
        this.acts = acts;
    }

    @Override
    public void doFilter(ServletRequest incoming, ServletResponse outgoing, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) incoming;
        HttpServletResponse response = (HttpServletResponse) outgoing;
        Optional<Actor> actor = Acting.current();
        if (actor.isEmpty()) {
            refuse(request, response, 401, "rest.no-actor", Map.of());
            return;
        }
        Optional<String> path = path(request);
        if (path.isEmpty()) {
            refuse(request, response, 400, "rest.address", Map.of());
            return;
        }
        RestAddress address = RestAddress.of(path.get());
        Optional<String> reason = shards.names().contains(address.shard())
                ? RestPolicy.refusal(actor.get(), request.getMethod(), address.path())
                : Optional.of("rest.named-engine");
        if (RestPolicy.changesModels(request.getMethod(), address.path())) {
            reason = reason.or(this::onlyEnacted);
            reason.ifPresent(refused -> refusedDeployment.accept(actor.get()));
        }
        if (reason.isPresent()) {
            refuse(request, response, 403, reason.get(), Map.of());
            return;
        }
        try {
            IdentityService identity = shards.named(address.shard()).engine().getIdentityService();
            identity.setAuthentication(
                    actor.get().personId(), List.copyOf(actor.get().groups()));
            try {
                pass(actor.get(), address, request, response, chain);
            } finally {
                identity.clearAuthentication();
            }
        } catch (RestBody.Unreadable e) {
            refuse(request, response, e.status(), e.getMessage(), Map.of("max", RestBody.MAX_BYTES));
        } catch (RuntimeException e) {
            EngineException refusal =
                    RestRefusals.refusal(e).orElseGet(() -> new EngineException.Failed("REST " + path.get(), e));
            RestAnswer.of(refusal, request.getLocale()).write(response);
        }
    }

    /** The engine would also reject it, but only after parsing, where the attempt cannot be recorded. */
    private Optional<String> onlyEnacted() {
        return Optional.of(OnlyEnacted.REFUSAL)
                .filter(code -> OnlyEnacted.guards(shards.named(Shards.MAIN).engine()));
    }

    private void pass(
            Actor actor,
            RestAddress address,
            HttpServletRequest request,
            HttpServletResponse response,
            FilterChain chain)
            throws IOException, ServletException, RestBody.Unreadable {
        if ("deployment/create".equals(address.path())) {
            if (request.getContentLengthLong() < 0 || request.getContentLengthLong() > MAX_DEPLOYMENT_BYTES) {
                refuse(request, response, 413, "rest.too-large", Map.of("max", MAX_DEPLOYMENT_BYTES));
            } else {
                byte[] deployment = request.getInputStream().readAllBytes();
                RestUpload.confine(request, deployment);
                chain.doFilter(new ReadRequest(request, deployment), response);
            }
            return;
        }
        if (!"POST".equals(request.getMethod()) && !"PUT".equals(request.getMethod())) {
            chain.doFilter(request, response);
            return;
        }
        RestBody body = RestBody.read(request);
        if (body.holdsJavaObjects()) {
            refuse(request, response, 403, "rest.java-objects", Map.of());
        } else if (body.setsReserved()) {
            refuse(request, response, 403, "rest.variables", Map.of());
        } else if (!acts.answered(actor, address, request, body, response)) {
            RestShard shard = shards.named(address.shard());
            new RestWorkers(shard.engine(), shard.files()).confine(actor, address.path(), body);
            chain.doFilter(new ReadRequest(request, body.bytes()), response);
        }
    }

    /** Returns the path below the servlet; empty if different parsers could interpret it differently. */
    private static Optional<String> path(HttpServletRequest request) {
        String raw = request.getRequestURI();
        boolean plain = !raw.contains(";")
                && !raw.contains("//")
                && !raw.contains("..")
                && !raw.contains("\\")
                && !raw.toLowerCase(Locale.ROOT).matches(".*%(2f|2e|5c|3b|00|25).*");
        String path = request.getPathInfo();
        return plain && path != null && path.length() > 1
                ? Optional.of(path.substring(1).replaceFirst("/$", ""))
                : Optional.empty();
    }

    private static void refuse(
            HttpServletRequest request,
            HttpServletResponse response,
            int status,
            String reason,
            Map<String, Object> details)
            throws IOException {
        RestAnswer.refused(status, reason, details, request.getLocale()).write(response);
    }
}
