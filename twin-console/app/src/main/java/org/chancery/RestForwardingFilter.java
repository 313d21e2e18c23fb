package org.chancery;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.console.security.ReadConsistencyFilter;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.AtMostOnceService;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.identity.RequestTraceContext;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.node.EngineRestEndpoint;
import org.chancery.engine.rest.BufferedBodyRequest;
import org.chancery.engine.rest.RestCommandHandler;
import org.chancery.http.ForwardedActorFilter;
import tools.jackson.databind.json.JsonMapper;

/**
 * Forwards Operaton REST calls from a standby to the leader of the shard in the URL. Reads are served locally, as are
 * process starts and task commands, which the engine forwards itself.
 *
 * <p>The request travels over the cluster connections, and the leader repeats it against its own endpoint as the
 * actor that the standby authenticated. It therefore passes the same checks, and credentials never leave the standby.
 */
final class RestForwardingFilter implements Filter {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Paths that a parser could resolve to a place outside the engine's servlet. */
    private static final Pattern AMBIGUOUS_PATH = Pattern.compile("\\.\\.|//|[;\\\\]");

    /** Headers that describe the content and the expected response. */
    private static final List<String> REQUEST_HEADERS = List.of(
            "Content-Type",
            "Accept",
            "Accept-Language",
            "Idempotency-Key",
            RestCommandHandler.PRINCIPAL_HEADER,
            TraceFilter.PARENT,
            ReadConsistencyFilter.AFTER_HEADER);

    private static final List<String> RESPONSE_HEADERS =
            List.of("Content-Type", "Retry-After", "Location", TraceFilter.LEAF, ReadConsistencyFilter.SHOWS_HEADER);
    private static final JsonMapper JSON = JsonMapper.shared();

    private final ShardRegistry shards;

    /** Executes REST writes on a shard's leader. Bodies are bytes, so that encoding cannot change their numbers. */
    public interface RestWriteService extends AtMostOnceService {
        @Permission(Permission.Check.NODE)
        @Command(value = "engine-rest.write", abandonOnLeaderChange = true)
        Optional<ForwardedResponse> write(Actor actor, ForwardedRequest request);
    }

    /** @param site the scheme, host, port and context path that the caller used */
    public record ForwardedRequest(
            String method, String site, String address, Map<String, String> headers, byte[] body) {}

    public record ForwardedResponse(int status, Map<String, String> headers, byte[] body) {}

    private record LocalRestWriter(Engine shard, LocalConsoleClient localClient, ForwardedActorFilter actors)
            implements RestWriteService {
        @Override
        public Optional<ForwardedResponse> write(Actor actor, ForwardedRequest request) {
            return isWritable()
                    ? Optional.of(actors.withTicket(actor, ticket -> execute(localClient, request, ticket)))
                    : Optional.empty();
        }

        @Override
        public boolean isWritable() {
            EngineAvailability availability = shard.availability();
            return availability == EngineAvailability.OPEN || availability == EngineAvailability.NO_SUBJECT_KEYS;
        }

        @Override
        public boolean shouldForward() {
            // Each organisation of a shared ledger executes its own calls.
            return !shard.ledger().memberScope().isShared()
                    && switch (shard.availability()) {
                        case STANDBY, NO_QUORUM, CATCHING_UP -> true;
                        case OPEN, NO_SUBJECT_KEYS, DISK_FULL, NO_DATABASE, DIVERGED -> false;
                    };
        }
    }

    RestForwardingFilter(ShardRegistry shards) {
        this.shards = shards;
    }

    /** Adds the service that the filter calls to all of an engine's shards. */
    static void registerService(Engine engine, LocalConsoleClient localClient, ForwardedActorFilter actors) {
        engine.register(RestWriteService.class, shard -> new LocalRestWriter(shard, localClient, actors));
    }

    @Override
    public void doFilter(ServletRequest incoming, ServletResponse outgoing, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) incoming;
        String path = Objects.toString(request.getPathInfo(), "");
        String shard = EngineRestEndpoint.shardForPath(path);
        boolean local =
                request.getMethod().equals("GET") || EngineRestEndpoint.isForwardedToLeader(request.getMethod(), path);
        Optional<RestWriteService> service = local ? Optional.empty() : findService(shard);
        if (service.filter(RestWriteService::shouldForward).isEmpty()) {
            chain.doFilter(incoming, outgoing); // the engine handles it, or reports why it cannot write
            return;
        }
        ForwardedRequest call = toForwardedRequest(request);
        Optional<ForwardedResponse> reply;
        try {
            reply = service.get().write(ForwardedActorFilter.findActor(request).orElseThrow(), call);
        } catch (EngineException.UnknownOutcome e) {
            reply = Optional.of(unknownOutcome(e.getCause().getMessage()));
        }
        if (reply.isEmpty()) { // this node has become the leader, or there is none
            chain.doFilter(new BufferedBodyRequest(request, call.body(), request.getContentLength()), outgoing);
            return;
        }
        HttpServletResponse response = (HttpServletResponse) outgoing;
        response.setStatus(reply.get().status());
        reply.get().headers().forEach(response::setHeader);
        response.getOutputStream().write(reply.get().body());
    }

    private Optional<RestWriteService> findService(String name) {
        return shards.all().stream()
                .filter(shard -> shard.name().equals(name))
                .findFirst()
                .flatMap(ShardRegistry.Shard::engine)
                .map(engine -> engine.service(RestWriteService.class));
    }

    private static ForwardedRequest toForwardedRequest(HttpServletRequest request) throws IOException {
        Map<String, String> headers = REQUEST_HEADERS.stream()
                .filter(name -> request.getHeader(name) != null)
                .collect(Collectors.toMap(name -> name, request::getHeader));
        RequestTraceContext.current()
                .ifPresent(trace -> headers.put(TraceFilter.PARENT, TraceFilter.formatHeader(trace)));
        String query = request.getQueryString() == null ? "" : "?" + request.getQueryString();
        String path = request.getRequestURI().substring(request.getContextPath().length());
        StringBuffer url = request.getRequestURL();
        return new ForwardedRequest(
                request.getMethod(),
                url.substring(0, url.length() - path.length()),
                path + query,
                headers,
                request.getInputStream().readAllBytes()); // bounded by RequestBodyFilter
    }

    /** The leader may have executed the request before it failed. */
    private static ForwardedResponse unknownOutcome(String reason) {
        Map<String, Object> body = Map.of(
                "type", "UnknownOutcome",
                "reason", "unknown-outcome",
                "message",
                        "The leader did not respond. It is not known whether the call took effect: check before you"
                                + " repeat it, or repeat it with the same Idempotency-Key. (" + reason + ")");
        return error(504, body);
    }

    private static ForwardedResponse error(int status, Map<String, Object> body) {
        return new ForwardedResponse(status, Map.of("Content-Type", "application/json"), JSON.writeValueAsBytes(body));
    }

    private static boolean isEngineAddress(String address) {
        try {
            return address.startsWith("/engine-rest/")
                    && !AMBIGUOUS_PATH.matcher(new URI(address).getPath()).find();
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /** Executes a forwarded request on the leader. The sender chooses neither the host, the servlet nor other headers. */
    private static ForwardedResponse execute(LocalConsoleClient localClient, ForwardedRequest call, String ticket) {
        if (!isEngineAddress(call.address())) {
            return error(
                    400,
                    Map.of(
                            "type",
                            "Refused",
                            "reason",
                            "rest.address",
                            "message",
                            "The address is not a plain path below /engine-rest. Nothing was changed."));
        }
        HttpRequest.Builder request = HttpRequest.newBuilder(localClient.resolve(call.address()))
                .timeout(TIMEOUT)
                .header(ForwardedActorFilter.HEADER, ticket)
                .method(call.method(), HttpRequest.BodyPublishers.ofByteArray(call.body()));
        REQUEST_HEADERS.stream()
                .filter(call.headers()::containsKey)
                .forEach(name -> request.header(name, call.headers().get(name)));
        try {
            HttpResponse<byte[]> response =
                    localClient.client().send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
            Map<String, String> headers = RESPONSE_HEADERS.stream()
                    .filter(name -> response.headers().firstValue(name).isPresent())
                    .collect(Collectors.toMap(
                            name -> name,
                            name -> response.headers().firstValue(name).orElseThrow()));
            boolean json = headers.getOrDefault("Content-Type", "").startsWith("application/json");
            return new ForwardedResponse(
                    response.statusCode(),
                    headers,
                    json ? rewriteLinks(response.body(), localClient, call) : response.body());
        } catch (IOException e) {
            throw new IllegalStateException("this node's own endpoint did not respond", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Rewrites links from this node's internal URL to the URL that the caller used. */
    private static byte[] rewriteLinks(byte[] json, LocalConsoleClient localClient, ForwardedRequest call) {
        String link = "\"href\":\"";
        return new String(json, StandardCharsets.UTF_8)
                .replace(link + localClient.resolve("/"), link + call.site() + "/")
                .getBytes(StandardCharsets.UTF_8);
    }
}
