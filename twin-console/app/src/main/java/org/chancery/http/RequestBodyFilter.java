package org.chancery.http;

import static org.chancery.console.security.ApiAuthenticationEntryPoint.reject;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.web.OpenEndpoints;
import org.chancery.engine.api.Actor;
import org.chancery.engine.rest.BufferedBodyRequest;
import org.springframework.http.HttpHeaders;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Reads each request body into memory, within a size limit, a minimum speed and a budget for all requests in progress.
 * Runs after authentication, because the limit depends on the caller. Endpoints may have lower limits.
 */
public final class RequestBodyFilter extends OncePerRequestFilter {

    private static final int ANONYMOUS_BYTES = 64 << 10;
    private static final int SIGNED_IN_BYTES = 1 << 20;
    private static final int FILE_BYTES = OpenEndpoints.MAX_FILE_BYTES;

    private static final Duration GRACE_PERIOD = Duration.ofSeconds(20);
    private static final int MIN_BYTES_PER_SECOND = 10_000;

    /** Heap per request that the number of threads bounds, so that small requests pass when the budget is used up. */
    private static final int UNCOUNTED_HEAP = 128 << 10;

    private static final int HEAP_PER_BYTE = 4;
    private static final int HEAP_PER_VALUE = 64;
    private static final String HEAP = RequestBodyFilter.class.getName() + ".heap";

    private final long share;
    private final ResourceQuota budget;
    private final MessageBundles texts;
    private final Set<String> openFilePaths;

    /**
     * @param heap the budget; each account may use a third, as may all anonymous callers together
     * @param openFilePaths the paths to which anyone may send a file
     */
    RequestBodyFilter(long heap, MessageBundles texts, Set<String> openFilePaths) {
        this.share = Math.max(heap / 3, (long) FILE_BYTES * HEAP_PER_BYTE);
        this.budget = new ResourceQuota(Math.max(heap, share), share);
        this.texts = texts;
        this.openFilePaths = openFilePaths;
    }

    /** Returns the estimated heap of the request's parsed body; 0 for a file or a rejected body. */
    public static long parsedHeap(HttpServletRequest request) {
        return request.getAttribute(HEAP) instanceof Long heap ? heap : 0;
    }

    /** Estimates the heap of parsed JSON, URLs or headers, where a few bytes can become several objects. */
    public static long estimateHeap(byte[] text) {
        long values = IntStream.range(0, text.length)
                .filter(i -> "{[,;&/\\".indexOf(text[i]) >= 0)
                .count();
        return (long) text.length * HEAP_PER_BYTE + values * HEAP_PER_VALUE;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return request.getContentLengthLong() <= 0
                && request.getHeader(HttpHeaders.TRANSFER_ENCODING) == null
                && request.getProtocol().startsWith("HTTP/1");
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Optional<Actor> actor = ForwardedActorFilter.findActor(request);
        String path = request.getServletPath() + Objects.toString(request.getPathInfo(), "");
        boolean file = openFilePaths.contains(path) || actor.isPresent() && isFile(request, path, actor.get());
        int limit = file ? FILE_BYTES : actor.isPresent() ? SIGNED_IN_BYTES : ANONYMOUS_BYTES;
        try (Reservation reservation =
                new Reservation(actor.map(Actor::personId).orElse(""))) {
            byte[] body = read(request, limit, reservation);
            long heap = file ? (long) body.length * HEAP_PER_BYTE : estimateHeap(body);
            reservation.growTo(heap);
            require(
                    !"uidl".equals(request.getParameter("v-r")) || UidlRequestValidator.isValid(body),
                    400,
                    "malformed");
            request.setAttribute(HEAP, file ? 0 : heap);
            chain.doFilter(new BufferedBodyRequest(request, body, request.getContentLength()), response);
        } catch (RejectedBodyException e) {
            if (e.status == HttpServletResponse.SC_SERVICE_UNAVAILABLE) {
                response.setHeader(HttpHeaders.RETRY_AFTER, "5");
            }
            reject(request, response, texts, e.status, e.getMessage(), String.valueOf(limit >> 10));
        }
    }

    /** Files are uploads, deployments, and the models that the workbench's editors send as events. */
    private static boolean isFile(HttpServletRequest request, String path, Actor actor) {
        boolean upload = path.startsWith("/VAADIN/dynamic/resource/") && request.getParameter("v-r") == null;
        boolean model = path.equals("/") || path.equals("/engine-rest/deployment/create");
        return upload || model && actor.hasAnyRole(Actor.Role.ANALYST, Actor.Role.ADMINISTRATOR);
    }

    private static byte[] read(HttpServletRequest request, int limit, Reservation reservation)
            throws RejectedBodyException {
        require(request.getContentLengthLong() <= limit, 413, "too-large");
        long graceEnd = System.nanoTime() + GRACE_PERIOD.toNanos();
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        byte[] chunk = new byte[8192];
        try {
            InputStream in = request.getInputStream();
            for (int length = in.read(chunk); length >= 0; length = in.read(chunk)) {
                long size = body.size() + length;
                require(size <= limit, 413, "too-large");
                require(
                        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - graceEnd) <= size / MIN_BYTES_PER_SECOND,
                        408,
                        "incomplete");
                reservation.growTo(2 * size); // the buffer doubles when it grows
                body.write(chunk, 0, length);
            }
        } catch (IOException e) {
            throw new RejectedBodyException(400, "incomplete");
        }
        return body.toByteArray();
    }

    private static void require(boolean condition, int status, String code) throws RejectedBodyException {
        if (!condition) {
            throw new RejectedBodyException(status, code);
        }
    }

    /** One request's part of the budget. */
    private final class Reservation implements AutoCloseable {

        private final String owner;
        private long held;

        Reservation(String owner) {
            this.owner = owner;
        }

        void growTo(long heap) throws RejectedBodyException {
            require(heap <= share, 413, "too-large");
            long more = heap - UNCOUNTED_HEAP - held;
            if (more > 0) {
                require(budget.tryAcquire(owner, more), 503, "overloaded");
                held += more;
            }
        }

        @Override
        public void close() {
            budget.release(owner, held);
        }
    }

    private static final class RejectedBodyException extends Exception {

        private final int status;

        RejectedBodyException(int status, String code) {
            super(code, null, false, false);
            this.status = status;
        }
    }
}
