package org.chancery.console.access;

import com.vaadin.flow.shared.ApplicationConstants;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Logins.Outcome;
import org.chancery.engine.Logins.Use;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseCookie;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.authentication.logout.LogoutHandler;
import org.springframework.security.web.context.DelegatingSecurityContextRepository;
import org.springframework.security.web.context.HttpSessionSecurityContextRepository;
import org.springframework.security.web.context.RequestAttributeSecurityContextRepository;
import org.springframework.security.web.context.SecurityContextRepository;
import org.springframework.security.web.savedrequest.HttpSessionRequestCache;
import org.springframework.security.web.savedrequest.SavedRequest;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Lets a login survive the loss of the node that holds its session. The browser carries a {@link LoginTicket}, and a
 * request with a valid ticket but no session is signed in with a new session. All login methods end here, so the same
 * limits apply to them.
 */
public final class LastingLogin extends OncePerRequestFilter implements LogoutHandler {

    static final String TICKET = "chancery-login";

    /** Signals to page scripts, which cannot read the ticket, that one exists. It grants no access. */
    public static final String SIGN = "chancery-signed-in";

    /** Request types caused by the user, as opposed to heartbeats and the push connection. */
    private static final Set<String> ACTS =
            Set.of(ApplicationConstants.REQUEST_TYPE_UIDL, ApplicationConstants.REQUEST_TYPE_INIT);

    private final LoginTickets tickets;
    private final OpenLogins open;
    private final LoginJournal journal;
    private final Runnable abreast;
    private final SecurityContextRepository sessions = new DelegatingSecurityContextRepository(
            new RequestAttributeSecurityContextRepository(), new HttpSessionSecurityContextRepository());

    /** @param abreast waits until this node has caught up with what the user may have seen on another node */
    LastingLogin(LoginTickets tickets, OpenLogins open, LoginJournal journal, Runnable abreast) {
        this.tickets = tickets;
        this.open = open;
        this.journal = journal;
        this.abreast = abreast;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        String kind = Optional.ofNullable(request.getParameter(ApplicationConstants.REQUEST_TYPE_PARAMETER))
                .orElse("");
        Optional<LoginTicket> held = held(request)
                .filter(ticket -> !tickets.isOver(ticket))
                .filter(ticket -> !ACTS.contains(kind) || !tickets.endedUnheard(ticket));
        Optional<SignedIn> person = held.isEmpty() && SignedIn.find().isPresent() ? leave(request) : SignedIn.find();
        if (person.isPresent() && ACTS.contains(kind)) {
            renew(held.orElseThrow(), person.get(), request, response);
        } else if (person.isEmpty() && asksForPage(request, kind)) {
            shown(request)
                    .flatMap(tickets::openNewest)
                    .ifPresent(ticket ->
                            tickets.account(ticket).ifPresent(account -> enter(ticket, account, request, response)));
        }
        boolean late = Straggler.is(request) && !asksForPage(request, kind);
        chain.doFilter(late ? new Straggler(request, response) : request, response);
    }

    private static Optional<LoginTicket> held(HttpServletRequest request) {
        return Optional.ofNullable(request.getSession(false))
                .map(session -> (LoginTicket) session.getAttribute(TICKET));
    }

    private static Optional<SignedIn> leave(HttpServletRequest request) {
        Optional.ofNullable(request.getSession(false)).ifPresent(OpenLogins::close);
        SecurityContextHolder.clearContext();
        return Optional.empty();
    }

    /**
     * Only page requests start a session. Any other request from an open page gets a session-expired response, so that
     * the page reloads, and files that a proxy may cache are served without cookies.
     */
    private static boolean asksForPage(HttpServletRequest request, String kind) {
        String wanted =
                Optional.ofNullable(request.getHeader(HttpHeaders.ACCEPT)).orElse("");
        return request.getMethod().equals("GET")
                && (kind.equals(ApplicationConstants.REQUEST_TYPE_INIT)
                        || kind.isEmpty() && wanted.contains(MediaType.TEXT_HTML_VALUE));
    }

    private void renew(LoginTicket last, SignedIn person, HttpServletRequest request, HttpServletResponse response) {
        LoginTicket next = tickets.renewed(last);
        if (last.active().plus(LoginTickets.RENEWAL).isBefore(next.active())) {
            hand(next, person, request, response);
        }
    }

    /**
     * Starts a login for a newly authenticated user whose session id has been changed. Does not block.
     *
     * @param use the passkey use, if any
     */
    void begin(SignedIn person, Optional<Use> use, HttpServletRequest request, HttpServletResponse response) {
        endShown(request);
        LoginTicket ticket = tickets.issue(person, use.map(Use::passkey));
        journal.came(person, ClientNetwork.of(request), ticket.login(), use);
        hand(ticket, person, request, response);
        makeRoom(ticket, person);
    }

    /** Starts a login for methods other than the form: also creates a session and redirects to the saved URL. */
    void admit(SignedIn person, Optional<Use> use, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        String wanted = Optional.ofNullable(new HttpSessionRequestCache().getRequest(request, response))
                .map(SavedRequest::getRedirectUrl)
                .orElse(request.getContextPath() + "/");
        freshSession(person, request, response);
        begin(person, use, request, response);
        response.sendRedirect(wanted);
    }

    private void enter(LoginTicket ticket, Account account, HttpServletRequest request, HttpServletResponse response) {
        SignedIn person = new SignedIn(account, ticket.way());
        freshSession(person, request, response);
        hand(tickets.renewed(ticket), person, request, response);
        makeRoom(ticket, person);
        abreast.run();
    }

    private void freshSession(SignedIn person, HttpServletRequest request, HttpServletResponse response) {
        HttpSession stranger = request.getSession(false);
        if (stranger != null) {
            stranger.invalidate(); // prevents session fixation
        }
        SecurityContext context = SecurityContextHolder.createEmptyContext();
        context.setAuthentication(
                UsernamePasswordAuthenticationToken.authenticated(person, null, person.getAuthorities()));
        SecurityContextHolder.setContext(context);
        sessions.saveContext(context, request, response);
    }

    /** Runs asynchronously, so that the request does not wait for an unreachable node. */
    private void makeRoom(LoginTicket ticket, SignedIn person) {
        Thread.startVirtualThread(() -> open.makeRoom(person.account().personId(), ticket.login()));
    }

    private void hand(LoginTicket ticket, SignedIn person, HttpServletRequest request, HttpServletResponse response) {
        HttpSession session = request.getSession(true);
        session.setAttribute(TICKET, ticket);
        open.hold(ticket, person.account().personId(), ClientNetwork.of(request), session);
        // like the session cookie, it expires when the browser closes
        add(response, cookie(TICKET, tickets.sealed(ticket), request).httpOnly(true));
        add(response, cookie(SIGN, "yes", request).maxAge(tickets.limits().idle()));
    }

    @Override
    public void logout(HttpServletRequest request, HttpServletResponse response, Authentication person) {
        endShown(request);
        add(response, cookie(TICKET, "", request).httpOnly(true).maxAge(0));
        add(response, cookie(SIGN, "", request).maxAge(0));
    }

    /** Ends this browser's previous login. */
    private void endShown(HttpServletRequest request) {
        shown(request)
                .flatMap(tickets::open)
                .filter(ticket -> !tickets.isOver(ticket))
                .ifPresent(ticket -> {
                    String person = tickets.named(ticket).map(Account::personId).orElse("");
                    open.end(OpenLogins.Open.of(ticket, person, ClientNetwork.of(request)), Outcome.SIGNED_OUT);
                });
    }

    private static Optional<String> shown(HttpServletRequest request) {
        return Optional.ofNullable(request.getCookies()).stream()
                .flatMap(Arrays::stream)
                .filter(cookie -> cookie.getName().equals(TICKET))
                .map(Cookie::getValue)
                .findFirst();
    }

    private static ResponseCookie.ResponseCookieBuilder cookie(String name, String value, HttpServletRequest request) {
        return ResponseCookie.from(name, value).path("/").sameSite("Lax").secure(request.isSecure());
    }

    private static void add(HttpServletResponse response, ResponseCookie.ResponseCookieBuilder cookie) {
        response.addHeader(HttpHeaders.SET_COOKIE, cookie.build().toString());
    }
}
