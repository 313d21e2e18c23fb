package org.chancery.console.security;

import jakarta.servlet.http.Cookie;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.InMemoryAccountStore;
import org.chancery.engine.api.account.LoginService.Outcome;
import org.chancery.engine.api.account.LoginService.Report;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.fixtures.FakeClusterMessaging;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.LedgerException;
import org.junit.jupiter.api.AfterEach;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockHttpSession;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;

/** Simulates browser requests to two nodes of one group, with a manually set clock. */
abstract class TwoNodeLoginFixture {

    static final Duration LIFETIME = Duration.ofMinutes(30);
    static final Duration MAX_LIFETIME = Duration.ofHours(12);

    /** The logins whose start the audit has recorded. */
    final Set<UUID> recordedStarts = ConcurrentHashMap.newKeySet();

    volatile Instant now = Instant.parse("2026-12-18T01:00:00Z");
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
    final FakeGroupCipher cipher = new FakeGroupCipher();
    private final Map<String, UnaryOperator<byte[]>> handlers = new ConcurrentHashMap<>();
    final List<String> waited = new ArrayList<>();

    /** An in-memory replacement for encryption with the group key. */
    static final class FakeGroupCipher implements GroupCipher {
        final Map<String, byte[]> parts = new HashMap<>();
        final Set<String> old = new HashSet<>();

        @Override
        public List<String> generations() {
            return List.of("1");
        }

        @Override
        public List<Rotation> rotations() {
            return List.of();
        }

        @Override
        public byte[] encrypt(UUID recordId, byte[] plain) {
            byte[] name = UUID.randomUUID().toString().getBytes();
            parts.put(recordId + new String(name), plain);
            return name;
        }

        @Override
        public boolean usesLatestKey(byte[] ciphertext) {
            return !old.contains(new String(ciphertext));
        }

        @Override
        public byte[] decrypt(UUID recordId, byte[] ciphertext) {
            return Optional.ofNullable(parts.get(recordId + new String(ciphertext)))
                    .orElseThrow(() -> new LedgerException.Unreadable("altered", null));
        }
    }

    /** The connection from one node to the other. */
    private static final class PeerLink extends FakeClusterMessaging {
        private final CompletableFuture<Void> logoutDelivered;

        PeerLink(String self, Map<String, UnaryOperator<byte[]>> handlers, CompletableFuture<Void> logoutDelivered) {
            super(self, handlers);
            this.logoutDelivered = logoutDelivered;
        }

        @Override
        public byte[] request(String member, String topic, byte[] request, Duration timeout) {
            byte[] response = super.request(member, topic, request, timeout);
            if (topic.equals("signed-out")) {
                logoutDelivered.complete(null);
            }
            return response;
        }
    }

    final CompletableFuture<Void> logoutDelivered = new CompletableFuture<>();

    final List<Report> recorded = new ArrayList<>();
    final LoginAuditBuffer journal = new LoginAuditBuffer(recorded::add, "voter", clock);
    final Map<String, LoginSessionRegistry> sessions = new HashMap<>();
    FederatedAccounts federatedAccounts = FederatedAccountsTest.federatedAccounts(FederatedAccountsTest.CITIZENS);
    int maxSessions;
    final Set<String> removedPasskeys = new HashSet<>();

    LoginTicketFilter node(String name, AccountStore accounts, boolean demo) {
        PeerBroadcaster others = new PeerBroadcaster(
                Optional.of(new PeerLink(name, handlers, logoutDelivered)), () -> List.of("voter-1", "voter-2"));
        LoginStatusTracker ended = new LoginStatusTracker(
                others, ticket -> recordedStarts.contains(ticket.login()), this::isEndRecorded, clock, LIFETIME);
        LoginTicketService tickets = new LoginTicketService(
                cipher,
                accounts,
                federatedAccounts,
                ended,
                clock,
                new LoginTicketService.Limits(LIFETIME, MAX_LIFETIME),
                demo);
        sessions.put(name, new LoginSessionRegistry(tickets, others, journal, maxSessions));
        return new LoginTicketFilter(tickets, sessions.get(name), journal, () -> waited.add(name));
    }

    private boolean isEndRecorded(LoginTicket ticket) {
        String login = ticket.login().toString();
        return ticket.passkey().filter(removedPasskeys::contains).isPresent()
                || recorded.stream()
                        .flatMap(report -> report.entries().stream())
                        .anyMatch(entry -> entry.login().equals(login) && entry.outcome() != Outcome.SIGNED_IN);
    }

    InMemoryAccountStore accounts(UserAccount... known) {
        return new InMemoryAccountStore(known);
    }

    static UserAccount liu(String hash) {
        return InMemoryAccountStore.clerk("liu", hash);
    }

    @AfterEach
    void clearSecurityContext() {
        SecurityContextHolder.clearContext();
    }

    /** Sends one request and returns the response. */
    static MockHttpServletResponse send(
            LoginTicketFilter node, String method, String kind, MockHttpSession session, Cookie... cookies)
            throws Exception {
        MockHttpServletRequest request = new MockHttpServletRequest(method, "/inbox");
        request.setCookies(cookies);
        if (session != null) {
            request.setSession(session);
        }
        if (kind.isEmpty()) {
            request.addHeader("Accept", "text/html,*/*;q=0.8");
        } else {
            request.setParameter("v-r", kind);
        }
        MockHttpServletResponse response = new MockHttpServletResponse();
        node.doFilter(request, response, new MockFilterChain());
        return response;
    }

    static Cookie ticket(MockHttpServletResponse response) {
        return response.getCookie(LoginTicketFilter.TICKET);
    }

    static void signIn(UserAccount account) {
        CurrentUser person = new CurrentUser(account);
        SecurityContextHolder.getContext()
                .setAuthentication(
                        UsernamePasswordAuthenticationToken.authenticated(person, null, person.getAuthorities()));
    }

    /** Signs in with a password. */
    Cookie logInAt(LoginTicketFilter node, UserAccount account, MockHttpSession session) {
        return logInAt(node, new CurrentUser(account), session);
    }

    Cookie logInAt(LoginTicketFilter node, CurrentUser person, MockHttpSession session) {
        MockHttpServletRequest request = new MockHttpServletRequest("POST", "/login");
        request.setSession(session);
        MockHttpServletResponse response = new MockHttpServletResponse();
        SecurityConfiguration.formLoginStrategy(node)
                .onAuthentication(
                        UsernamePasswordAuthenticationToken.authenticated(person, null, List.of()), request, response);
        recordedStarts.add(LoginTicket.decrypt(cipher, ticket(response).getValue())
                .orElseThrow()
                .login());
        return ticket(response);
    }

    static Optional<String> authenticatedUser(LoginTicketFilter node, Cookie ticket) throws Exception {
        SecurityContextHolder.clearContext();
        send(node, "GET", "", null, ticket);
        return CurrentUser.find().map(CurrentUser::getUsername);
    }
}
