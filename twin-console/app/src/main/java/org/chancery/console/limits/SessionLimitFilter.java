package org.chancery.console.limits;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import jakarta.servlet.http.HttpSessionEvent;
import jakarta.servlet.http.HttpSessionListener;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.chancery.console.security.ApiAuthenticationEntryPoint;
import org.chancery.console.security.ClientNetwork;
import org.chancery.console.security.LoginSessionRegistry;
import org.chancery.console.shell.MessageBundles;
import org.chancery.http.HttpLimitProperties;
import org.chancery.http.RequestBodyFilter;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.web.context.HttpSessionSecurityContextRepository;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Keeps the estimated heap of all sessions within two budgets, one for anonymous and one for signed-in users. Beyond a
 * budget, the network or account that uses the most loses its least recently used session. A signed-in user's page then
 * reloads, and the login ticket starts a new session.
 */
@Component
@Order(-150) // around the security filters, which create sessions too
final class SessionLimitFilter extends OncePerRequestFilter implements HttpSessionListener {

    /** The session attribute that supplies the number of open pages. */
    static final String PAGES = "chancery-pages";

    private static final int SESSION_HEAP = 32 << 10;

    /** Smaller input is covered by a page's estimate. A session is assumed to retain all larger input. */
    private static final int ORDINARY_INPUT_HEAP = 32 << 10;

    private final Budget anonymous;
    private final Budget signedIn;
    private final MessageBundles texts;

    SessionLimitFilter(HttpLimitProperties limits, MessageBundles texts) {
        this.texts = texts;
        anonymous = new Budget(limits.memory().toBytes() / 12, 128 << 10);
        signedIn = new Budget(limits.memory().toBytes() / 6, 512 << 10);
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        HttpSession initial = request.getSession(false);
        try {
            chain.doFilter(request, response);
        } catch (ServletException | IllegalStateException e) {
            if (initial == null || initial == request.getSession(false) || response.isCommitted()) {
                throw e;
            }
            // Vaadin fails if the session is closed during a request
            response.reset();
            response.setHeader(HttpHeaders.RETRY_AFTER, "1");
            ApiAuthenticationEntryPoint.reject(request, response, texts, 503, "session-ended");
        } finally {
            HttpSession session = request.getSession(false);
            if (session != null) {
                record(request, session).forEach(LoginSessionRegistry::close);
            }
        }
    }

    /** Returns the sessions to close. */
    private List<HttpSession> record(HttpServletRequest request, HttpSession session) {
        String headers = Collections.list(request.getHeaderNames()).stream()
                .distinct()
                .flatMap(name -> Collections.list(request.getHeaders(name)).stream())
                .collect(Collectors.joining(",", request.getRequestURI() + request.getQueryString(), ""));
        long heap = RequestBodyFilter.parsedHeap(request)
                + RequestBodyFilter.estimateHeap(headers.getBytes(StandardCharsets.UTF_8));
        long input = heap > ORDINARY_INPUT_HEAP ? heap : 0;
        try {
            int pages = session.getAttribute(PAGES) instanceof IntSupplier count ? count.getAsInt() : 0;
            if (session.getAttribute(HttpSessionSecurityContextRepository.SPRING_SECURITY_CONTEXT_KEY)
                            instanceof SecurityContext context
                    && context.getAuthentication() instanceof Authentication user) {
                return signedIn.update(session, user.getName(), pages, input + anonymous.remove(session));
            }
            return anonymous.update(session, ClientNetwork.of(request.getRemoteAddr()), pages, input);
        } catch (IllegalStateException closedMeanwhile) {
            return List.of();
        }
    }

    @Override
    public void sessionDestroyed(HttpSessionEvent event) {
        anonymous.remove(event.getSession());
        signedIn.remove(event.getSession());
    }

    private record Usage(HttpSession session, String owner, long input, long heap) {}

    private static final class Budget {

        private final long pageHeap;

        /** Least recently used first. */
        private final Map<HttpSession, Usage> sessions = new LinkedHashMap<>();

        private final Map<String, Long> heapByOwner = new HashMap<>();
        private long free;

        Budget(long heap, long pageHeap) {
            this.free = heap;
            this.pageHeap = pageHeap;
        }

        /** Returns the evicted sessions. */
        synchronized List<HttpSession> update(HttpSession session, String owner, int pages, long newInput) {
            long input = remove(session) + newInput;
            long heap = SESSION_HEAP + pages * pageHeap + input;
            sessions.put(session, new Usage(session, owner, input, heap));
            heapByOwner.merge(owner, heap, Long::sum);
            free -= heap;
            List<HttpSession> evicted = new ArrayList<>();
            while (free < 0) {
                evicted.add(
                        Collections.max(sessions.values(), Comparator.comparing(usage -> heapByOwner.get(usage.owner)))
                                .session);
                remove(evicted.getLast());
            }
            return evicted;
        }

        /** Returns the heap of the input that the session has received. */
        synchronized long remove(HttpSession session) {
            Usage usage = sessions.remove(session);
            if (usage == null) {
                return 0;
            }
            free += usage.heap;
            heapByOwner.compute(usage.owner, (owner, held) -> held == usage.heap ? null : held - usage.heap);
            return usage.input;
        }
    }
}
