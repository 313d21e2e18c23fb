package org.chancery.http;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.chancery.console.account.CurrentUser;
import org.chancery.engine.api.Actor;

/**
 * Identifies the caller of a forwarded request, which the leader repeats against its own endpoint. The request carries
 * a random ticket that is valid once, and only in this process.
 */
public final class ForwardedActorFilter implements Filter {

    public static final String HEADER = "Chancery-Forwarded";

    private static final String ACTOR = ForwardedActorFilter.class.getName();

    private final Map<String, Actor> tickets = new ConcurrentHashMap<>();

    /** Passes a ticket for the actor to the call. The ticket expires when the call returns. */
    public <T> T withTicket(Actor actor, Function<String, T> call) {
        String ticket = UUID.randomUUID().toString();
        tickets.put(ticket, actor);
        try {
            return call.apply(ticket);
        } finally {
            tickets.remove(ticket);
        }
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        Optional.ofNullable(((HttpServletRequest) request).getHeader(HEADER))
                .map(tickets::remove)
                .ifPresent(actor -> request.setAttribute(ACTOR, actor));
        chain.doFilter(request, response);
    }

    public static boolean isForwarded(ServletRequest request) {
        return request.getAttribute(ACTOR) != null;
    }

    /** Returns the caller that this node or the forwarding node authenticated; empty for an anonymous request. */
    public static Optional<Actor> findActor(ServletRequest request) {
        return Optional.ofNullable((Actor) request.getAttribute(ACTOR))
                .or(() -> CurrentUser.find().map(user -> CurrentUser.actor()));
    }
}
