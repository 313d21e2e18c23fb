package org.chancery;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.chancery.console.access.ShownEntries;
import org.chancery.engine.EngineRest;
import org.chancery.engine.Shards;
import org.chancery.engine.identity.Trace;
import org.chancery.ledger.Members;
import tools.jackson.databind.json.JsonMapper;

/**
 * Forwards Operaton REST calls from a standby to the leader of the shard in the URL. Reads are served locally, as are
 * process starts and task commands, which the engine forwards itself.
 *
 * <p>The request travels over the cluster connections, and the leader repeats it against its own endpoint with the
 * caller's credentials. It therefore passes the same checks, and no password crosses the network in plaintext.
 */
final class RestRelay implements Filter {

    private static final String TOPIC = "engine-rest";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Interval for rechecking leadership while waiting, since a stopped or partitioned leader never responds. */
    private static final Duration SILENCE = Duration.ofSeconds(2);

    private static final int MAX_BYTES = 8 * 1024 * 1024;

    /** Headers that identify the caller and describe the content and the expected response. */
    private static final List<String> PASSED_ON = List.of(
            "Authorization", "Content-Type", "Accept", "Accept-Language", "Idempotency-Key", ShownEntries.AFTER);

    private static final List<String> PASSED_BACK =
            List.of("Content-Type", "Retry-After", "Location", TraceFilter.LEAF, ShownEntries.SHOWS);
    private static final JsonMapper JSON = new JsonMapper();

    private final ShardLeaders leaders;
    private final Members members;

    /** @param site the scheme, host and port that the caller used */
    private record Call(
            String method, String site, String address, String client, Map<String, String> headers, byte[] body) {}

    private record Reply(int status, Map<String, String> headers, byte[] body) {}

    /** @param members the main ledger's messaging, which carries the requests of all shards */
    RestRelay(Shards shards, Members members, OwnConsole own) {
        this.leaders = new ShardLeaders(shards, members);
        this.members = members;
        members.answer(TOPIC, call -> JSON.writeValueAsBytes(made(own, JSON.readValue(call, Call.class))));
    }

    @Override
    public void doFilter(ServletRequest incoming, ServletResponse outgoing, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) incoming;
        String path = Objects.toString(request.getPathInfo(), "");
        String shard = EngineRest.shardAt(path);
        boolean here = request.getMethod().equals("GET")
                || EngineRest.findsLeader(request.getMethod(), path)
                || request.getContentLengthLong() > MAX_BYTES;
        Optional<String> leader = here ? Optional.empty() : leaders.awaitOther(shard);
        if (leader.isEmpty()) {
            chain.doFilter(incoming, outgoing); // the engine rejects oversized requests, or reports why it cannot write
            return;
        }
        Reply reply = reply(shard, leader.get(), call(request));
        HttpServletResponse response = (HttpServletResponse) outgoing;
        response.setStatus(reply.status());
        reply.headers().forEach(response::setHeader);
        response.getOutputStream().write(reply.body());
    }

    private static Call call(HttpServletRequest request) throws IOException {
        Map<String, String> headers = PASSED_ON.stream()
                .filter(name -> request.getHeader(name) != null)
                .collect(Collectors.toMap(name -> name, request::getHeader));
        Trace.current().ifPresent(trace -> headers.put(TraceFilter.PARENT, TraceFilter.header(trace)));
        String query = request.getQueryString() == null ? "" : "?" + request.getQueryString();
        StringBuffer url = request.getRequestURL();
        return new Call(
                request.getMethod(),
                url.substring(0, url.length() - request.getRequestURI().length()),
                request.getRequestURI() + query,
                request.getRemoteAddr(),
                headers,
                request.getInputStream().readNBytes(MAX_BYTES));
    }

    private Reply reply(String shard, String leader, Call call) {
        Future<byte[]> answer = CompletableFuture.supplyAsync(
                () -> members.ask(leader, TOPIC, JSON.writeValueAsBytes(call), PATIENCE), Thread::startVirtualThread);
        while (true) {
            boolean leads = leaders.named(shard).filter(leader::equals).isPresent();
            try {
                return JSON.readValue(answer.get(SILENCE.toMillis(), TimeUnit.MILLISECONDS), Reply.class);
            } catch (TimeoutException silent) {
                if (!leads) {
                    return lost(leader + " is no longer the leader");
                }
            } catch (ExecutionException failed) {
                return lost(failed.getCause().getMessage());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return lost("this node is stopping");
            }
        }
    }

    /** The leader may have executed the request before it failed. */
    private static Reply lost(String why) {
        Map<String, Object> body = Map.of(
                "type", "UnknownOutcome",
                "reason", "unknown-outcome",
                "message",
                        "The leader did not respond. It is not known whether the call took effect: check before you"
                                + " repeat it, or repeat it with the same Idempotency-Key. (" + why + ")");
        return new Reply(504, Map.of("Content-Type", "application/json"), JSON.writeValueAsBytes(body));
    }

    /** Executes a forwarded request on the leader. */
    private static Reply made(OwnConsole own, Call call) {
        HttpRequest.Builder request = HttpRequest.newBuilder(own.at(call.address()))
                .timeout(PATIENCE)
                .header("X-Forwarded-For", call.client())
                .method(call.method(), HttpRequest.BodyPublishers.ofByteArray(call.body()));
        call.headers().forEach(request::header);
        try {
            HttpResponse<byte[]> response = own.client().send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
            Map<String, String> headers = PASSED_BACK.stream()
                    .filter(name -> response.headers().firstValue(name).isPresent())
                    .collect(Collectors.toMap(
                            name -> name,
                            name -> response.headers().firstValue(name).orElseThrow()));
            boolean json = headers.getOrDefault("Content-Type", "").startsWith("application/json");
            return new Reply(
                    response.statusCode(), headers, json ? relinked(response.body(), own, call) : response.body());
        } catch (IOException e) {
            throw new IllegalStateException("this node's own endpoint did not respond", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Rewrites links from this node's internal URL to the URL that the caller used. */
    private static byte[] relinked(byte[] json, OwnConsole own, Call call) {
        String link = "\"href\":\"";
        return new String(json, StandardCharsets.UTF_8)
                .replace(link + own.at("/"), link + call.site() + "/")
                .getBytes(StandardCharsets.UTF_8);
    }
}
