package org.chancery.console.access;

import jakarta.servlet.http.Cookie;
import java.nio.file.Path;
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
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Logins.Outcome;
import org.chancery.engine.Logins.Report;
import org.chancery.engine.trial.TrialLine;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.LedgerException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockHttpSession;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;

/** Simulates browser requests to two nodes of one group, with a manually set clock. */
abstract class AtTwoNodes {

    static final Duration LIFETIME = Duration.ofMinutes(30);
    static final Duration LONGEST = Duration.ofHours(12);

    @TempDir
    Path data;

    volatile Instant now = Instant.parse("2026-12-18T01:00:00Z");
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
    final Sealed cipher = new Sealed();
    private final Map<String, UnaryOperator<byte[]>> answerers = new ConcurrentHashMap<>();
    final List<String> waited = new ArrayList<>();

    /** An in-memory replacement for encryption with the group key. */
    static final class Sealed implements GroupCipher {
        final Map<String, byte[]> parts = new HashMap<>();
        final Set<String> old = new HashSet<>();

        @Override
        public List<String> generations() {
            return List.of("1");
        }

        @Override
        public List<Renewal> renewals() {
            return List.of();
        }

        @Override
        public byte[] seal(UUID recordId, byte[] plain) {
            byte[] name = UUID.randomUUID().toString().getBytes();
            parts.put(recordId + new String(name), plain);
            return name;
        }

        @Override
        public boolean isNewest(byte[] sealed) {
            return !old.contains(new String(sealed));
        }

        @Override
        public byte[] open(UUID recordId, byte[] sealed) {
            return Optional.ofNullable(parts.get(recordId + new String(sealed)))
                    .orElseThrow(() -> new LedgerException.Unreadable("altered", null));
        }
    }

    /** The connection from one node to the other. */
    private static final class Line extends TrialLine {
        private final CompletableFuture<Void> told;

        Line(String self, Map<String, UnaryOperator<byte[]>> answerers, CompletableFuture<Void> told) {
            super(self, answerers);
            this.told = told;
        }

        @Override
        public byte[] ask(String member, String topic, byte[] question, Duration patience) {
            byte[] answer = super.ask(member, topic, question, patience);
            if (topic.equals("signed-out")) {
                told.complete(null);
            }
            return answer;
        }
    }

    final CompletableFuture<Void> told = new CompletableFuture<>();

    final List<Report> recorded = new ArrayList<>();
    final LoginJournal journal = new LoginJournal(recorded::add, "voter", clock);
    final Map<String, OpenLogins> open = new HashMap<>();
    Guests guests = GuestsTest.guests(GuestsTest.CITIZENS);
    int atOnce;
    final Set<String> removedPasskeys = new HashSet<>();

    LastingLogin node(String name, Accounts accounts, boolean demo) {
        OtherNodes others =
                new OtherNodes(Optional.of(new Line(name, answerers, told)), () -> List.of("voter-1", "voter-2"));
        EndedLogins ended = new EndedLogins(others, this::endIsRecorded, clock, LIFETIME);
        LoginTickets tickets = new LoginTickets(
                cipher, accounts, guests, ended, clock, new LoginTickets.Limits(LIFETIME, LONGEST), demo);
        open.put(name, new OpenLogins(tickets, others, journal, atOnce));
        return new LastingLogin(tickets, open.get(name), journal, () -> waited.add(name));
    }

    private boolean endIsRecorded(LoginTicket ticket) {
        String login = ticket.login().toString();
        return ticket.passkey().filter(removedPasskeys::contains).isPresent()
                || recorded.stream()
                        .flatMap(report -> report.entries().stream())
                        .anyMatch(entry -> entry.login().equals(login) && entry.outcome() != Outcome.SIGNED_IN);
    }

    Accounts accounts(Account... known) {
        Accounts accounts = new Accounts(data.resolve(UUID.randomUUID().toString()));
        accounts.put(List.of(known));
        return accounts;
    }

    static Account liu(String hash, boolean demo) {
        return new Account("liu", hash, "p-liu", Map.of(), "tax", Set.of(Role.CLERK), Set.of("tax"), demo);
    }

    @AfterEach
    void leave() {
        SecurityContextHolder.clearContext();
    }

    /** Sends one request and returns the response. */
    static MockHttpServletResponse ask(
            LastingLogin node, String method, String kind, MockHttpSession session, Cookie... cookies)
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
        return response.getCookie(LastingLogin.TICKET);
    }

    static void signIn(Account account) {
        SignedIn person = new SignedIn(account);
        SecurityContextHolder.getContext()
                .setAuthentication(
                        UsernamePasswordAuthenticationToken.authenticated(person, null, person.getAuthorities()));
    }

    /** Signs in with a password. */
    Cookie signedIn(LastingLogin node, Account account, MockHttpSession session) {
        return signedIn(node, new SignedIn(account), session);
    }

    Cookie signedIn(LastingLogin node, SignedIn person, MockHttpSession session) {
        MockHttpServletRequest request = new MockHttpServletRequest("POST", "/login");
        request.setSession(session);
        MockHttpServletResponse response = new MockHttpServletResponse();
        SecurityRules.afterTheForm(node)
                .onAuthentication(
                        UsernamePasswordAuthenticationToken.authenticated(person, null, List.of()), request, response);
        return ticket(response);
    }

    static Optional<String> whoIsIn(LastingLogin node, Cookie ticket) throws Exception {
        SecurityContextHolder.clearContext();
        ask(node, "GET", "", null, ticket);
        return SignedIn.find().map(SignedIn::getUsername);
    }
}
